package dev.quorate.model;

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
    KerberosPrincipal principal, String secret, Names names, List<AuthToLocalRule> rules) {
  /** How much of a client's principal identifies the client in ACLs. */
  public enum Names {
    SHORT("Short"),
    WITHOUT_REALM("WithoutRealm"),
    FULL("Full");

    private final String text;

    Names(String text) {
      this.text = text;
    }

    String text() {
      return text;
    }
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
