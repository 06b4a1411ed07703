package dev.quorate.zookeeper.fourletter;

/**
 * Thrown when a four-letter word response cannot be parsed. The message is written for the user.
 */
public final class ResponseParseException extends Exception {
  private static final int MAX_QUOTE_LENGTH = 60;

  ResponseParseException(String reason) {
    super(reason, null, false, false);
  }

  /**
   * Returns an exception with the reason and the start of the invalid text, without control
   * characters.
   */
  static ResponseParseException quoting(String reason, String text) {
    var printable = text.replaceAll("[^\\x20-\\x7e]", "?");
    var quote =
        printable.length() <= MAX_QUOTE_LENGTH
            ? printable
            : printable.substring(0, MAX_QUOTE_LENGTH) + "…";
    return new ResponseParseException(reason + ": '" + quote + "'");
  }
}
