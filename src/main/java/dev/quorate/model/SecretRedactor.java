package dev.quorate.model;

import java.util.List;
import java.util.regex.Pattern;

/**
 * Masks anything in a text that looks like a secret: values of keys with names such as "password",
 * ZooKeeper digests ({@code user:hash}), credentials in URLs and headers, and private keys. A user
 * who may read a status or a support bundle is not necessarily allowed to read logs.
 */
public final class SecretRedactor {
  private static final String MASK = "***";
  private static final String SECRET_WORDS =
      "password|passwd|passphrase|secret|digest|token|(?:api|access|license)[-_.]?key|_(?:pass|pwd)\\b";

  private static final List<Pattern> SECRET_PATTERNS =
      List.of(
          Pattern.compile(
              "(?s)(-----BEGIN [A-Z ]*PRIVATE KEY-----).*?(?=-----END [A-Z ]*PRIVATE KEY-----|\\z)"),
          // A quoted value may have spaces. In JAAS, user_NAME="..." is a password.
          Pattern.compile(
              "(?i)((?:\\buser_|" + SECRET_WORDS + ")[\\w.@-]* *= *\\\\?\")[^\"\\n]+?(?=\\\\?\")"),
          Pattern.compile(
              "(?i)((?:"
                  + SECRET_WORDS
                  + ")\\w*\\\\?[\"']?[ \\t]*[=:][ \\t]*\\\\?[\"']?)"
                  + "(?!\\*{3}|true\\b|false\\b|null\\b)[^\\s,;\"'\\\\]+"),
          Pattern.compile("(\\b\\w[\\w.@-]*:)[A-Za-z0-9+/]{27}="),
          Pattern.compile("(://[^\\s:/@]+:)[^\\s@/]+(?=@)"),
          Pattern.compile("(?i)(\\bbearer[ \\t]+)(?!\\*{3})[\\w.~+/-]{16,}=*"),
          Pattern.compile(
              "(?i)(\\bauthorization\\W{1,4}(?:basic|bearer)?[ \\t]*)(?!\\*{3})[^\\s,;\"']{6,}"));

  private static final Pattern SECRET_NAME =
      Pattern.compile("(?i)(?!.*(?:name|path|file)$).*(?:credential|" + SECRET_WORDS + ").*");

  private SecretRedactor() {}

  public static String redact(String text) {
    String redacted = text;
    for (var pattern : SECRET_PATTERNS) {
      redacted = pattern.matcher(redacted).replaceAll("$1" + MASK);
    }
    return redacted;
  }

  /**
   * Masks the whole value if the name suggests a secret. Otherwise masks only the secrets inside
   * the value.
   */
  public static String redactValue(String name, String value) {
    return SECRET_NAME.matcher(name).matches() ? MASK : redact(value);
  }
}
