package dev.quorate.model.spec;

import java.util.Optional;
import java.util.regex.Pattern;

/** A Kerberos principal in the form {@code primary/host@REALM}, with an optional host. */
public record KerberosPrincipal(String primary, Optional<String> host, String realm) {
  private static final String PART = "([^/@\\s\"\\\\{}*\\p{Cntrl}]+)";
  private static final Pattern FORMAT = Pattern.compile(PART + "(?:/" + PART + ")?@" + PART);

  /** Returns empty if the text is not a principal with a realm. */
  public static Optional<KerberosPrincipal> parse(String text) {
    var parts = FORMAT.matcher(text == null ? "" : text.strip());
    return parts.matches()
        ? Optional.of(
            new KerberosPrincipal(
                parts.group(1), Optional.ofNullable(parts.group(2)), parts.group(3)))
        : Optional.empty();
  }

  public KerberosPrincipal withHost(String name) {
    return new KerberosPrincipal(primary, Optional.of(name), realm);
  }

  String withoutRealm() {
    return primary + host.map(name -> "/" + name).orElse("");
  }

  @Override
  public String toString() {
    return withoutRealm() + "@" + realm;
  }
}
