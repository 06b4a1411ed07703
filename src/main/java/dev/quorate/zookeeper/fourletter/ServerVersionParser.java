package dev.quorate.zookeeper.fourletter;

import java.util.regex.Pattern;

/**
 * Parses the version line {@code 3.9.5-<revision>, built on <date>}, which both {@code srvr} and
 * {@code mntr} contain.
 */
final class ServerVersionParser {
  private static final Pattern BUILD =
      Pattern.compile("(\\d{1,4}\\.\\d{1,4}\\.\\d{1,4}\\S*)-[^-\\s]*, built on .+");

  private ServerVersionParser() {}

  /** Returns the version without the source revision: {@code 3.9.5}, or {@code 3.10.0-SNAPSHOT}. */
  static String parse(String text) throws ResponseParseException {
    var build = BUILD.matcher(text);
    if (!build.matches()) {
      throw ResponseParseException.quoting("invalid ZooKeeper version", text);
    }
    return build.group(1);
  }
}
