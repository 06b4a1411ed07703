package dev.quorate.model.spec;

import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * One Kerberos auth_to_local rule, such as {@code RULE:[2:$1@$0](.*@CORP.COM)s/@.*}{@code //}. The
 * operator evaluates it as members do, to find the ACL name of a principal. ZooKeeper's own class
 * keeps one set of rules for the whole JVM.
 */
public record AuthToLocalRule(String text) {
  public static final String DEFAULT = "DEFAULT";

  private static final Pattern SYNTAX =
      Pattern.compile(
          "RULE:\\[(?<parts>[12]):(?<format>(?:[^\\]$]|\\$[012])*)](?:\\((?<filter>[^)]*)\\))?"
              + "(?:s/(?<from>[^/]*)/(?<to>[^/]*)/(?<all>g)?)?");

  /** Returns empty if members could not use the rule. */
  public static Optional<AuthToLocalRule> parse(String text) {
    var rule = SYNTAX.matcher(text);
    if (!rule.matches()
        || (rule.group("parts").equals("1") && rule.group("format").contains("$2"))) {
      return Optional.empty();
    }
    try {
      var _ = Pattern.compile(Objects.requireNonNullElse(rule.group("filter"), ""));
      // The empty alternative always matches, so that the replacement is checked too.
      var _ =
          ""
              .replaceFirst(
                  Objects.requireNonNullElse(rule.group("from"), "") + "|",
                  Objects.requireNonNullElse(rule.group("to"), ""));
      return Optional.of(new AuthToLocalRule(text));
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      return Optional.empty();
    }
  }

  /** Returns empty if the rule does not apply to the principal. */
  Optional<String> apply(KerberosPrincipal client) {
    var rule = SYNTAX.matcher(text);
    if (!rule.matches() || client.host().isPresent() != rule.group("parts").equals("2")) {
      return Optional.empty();
    }
    var name =
        rule.group("format")
            .replace("$0", client.realm())
            .replace("$2", client.host().orElse(""))
            .replace("$1", client.primary());
    if (rule.group("filter") != null && !name.matches(rule.group("filter"))) {
      return Optional.empty();
    }
    if (rule.group("from") == null) {
      return Optional.of(name);
    }
    return Optional.of(
        rule.group("all") == null
            ? name.replaceFirst(rule.group("from"), rule.group("to"))
            : name.replaceAll(rule.group("from"), rule.group("to")));
  }
}
