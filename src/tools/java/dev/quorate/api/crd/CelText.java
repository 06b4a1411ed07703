package dev.quorate.api.crd;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The same rule in fewer characters, so that people can write it for reading. */
final class CelText {
  private static final String TEXT =
      "\\br'[^']*'|\\br\"[^\"]*\"|'(?:[^'\\\\]|\\\\.)*+'|\"(?:[^\"\\\\]|\\\\.)*+\"";

  /** A text, or a blank that does not part two words. */
  private static final Pattern BLANK = Pattern.compile("(" + TEXT + ")|(?<!\\w) | (?!\\w)");

  private CelText() {}

  static String tight(String rule) {
    var shorter =
        rule.replace("oldSelf.hasValue() && self == oldSelf.value()", "self in [?oldSelf]");
    return BLANK
        .matcher(shorter)
        .replaceAll(found -> found.group(1) == null ? "" : Matcher.quoteReplacement(found.group()));
  }
}
