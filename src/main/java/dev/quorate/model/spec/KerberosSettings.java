package dev.quorate.model.spec;

import dev.quorate.api.KerberosNames;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The validated Kerberos settings of an ensemble.
 *
 * @param secret the name of the user's Secret with the keytab and krb5.conf
 * @param rules the auth_to_local rules that precede the default rule
 */
public record KerberosSettings(
    KerberosPrincipal principal, String secret, KerberosNames names, List<AuthToLocalRule> rules) {
  /** Returns {@link #names} as the spec writes it. Pods record this text in an annotation. */
  String namesKeyword() {
    return switch (names) {
      case SHORT -> "Short";
      case WITHOUT_REALM -> "WithoutRealm";
      case FULL -> "Full";
    };
  }

  public KerberosSettings {
    rules = List.copyOf(rules);
  }

  /** Returns the value of ZooKeeper's {@code security.auth_to_local}. */
  public String rulesText() {
    return rules.stream().map(rule -> rule.text() + " ").collect(Collectors.joining())
        + AuthToLocalRule.DEFAULT;
  }

  /**
   * Returns the name by which members know a client. They keep the whole principal if no rule
   * applies to it.
   */
  public String aclNameOf(KerberosPrincipal client) {
    return rules.stream()
        .flatMap(rule -> rule.apply(client).stream())
        .findFirst()
        .or(() ->
            Optional.of(client.primary()).filter(_ -> client.realm().equals(principal.realm())))
        .filter(primary -> !primary.contains("/") && !primary.contains("@"))
        .map(primary -> shorten(new KerberosPrincipal(primary, client.host(), client.realm())))
        .orElseGet(client::toString);
  }

  private String shorten(KerberosPrincipal client) {
    return switch (names) {
      case SHORT -> client.primary();
      case WITHOUT_REALM -> client.withoutRealm();
      case FULL -> client.toString();
    };
  }
}
