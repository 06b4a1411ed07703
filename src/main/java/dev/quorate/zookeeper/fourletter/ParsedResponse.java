package dev.quorate.zookeeper.fourletter;

/**
 * The result of parsing a member's four-letter word response. A report is either complete or
 * absent: a truncated or garbled response is never reported in part.
 */
public sealed interface ParsedResponse<T> {

  /** The member is serving, and this is its report. */
  record Report<T>(T value) implements ParsedResponse<T> {}

  /**
   * The process is running but not part of a quorum: it is electing, syncing, or waiting for other
   * members.
   */
  record NotServing<T>() implements ParsedResponse<T> {}

  /**
   * There was a response, but not one that a ZooKeeper server sends.
   *
   * @param reason a message for the user that quotes the first invalid text
   */
  record Unreadable<T>(String reason) implements ParsedResponse<T> {}

  /** There was no response to parse. */
  record Unanswered<T>(FourLetterResponse.Failed failure) implements ParsedResponse<T> {}

  /** Returns whether there was no response, for this cause. */
  default boolean failedWith(FourLetterResponse.Cause cause) {
    return this instanceof Unanswered<T>(var failure) && failure.cause() == cause;
  }

  /** Parses the text of a response into a report, and throws if the text is not one. */
  @FunctionalInterface
  interface Parser<T> {
    T parse(String text) throws ResponseParseException;
  }

  /** Parses a response with the parser of its command. */
  static <T> ParsedResponse<T> of(FourLetterResponse response, Parser<T> parser) {
    return switch (response) {
      case FourLetterResponse.Failed failed -> new Unanswered<>(failed);
      case FourLetterResponse.Text(var text) when isNotServingMessage(text) -> new NotServing<>();
      case FourLetterResponse.Text(var text) -> parse(text, parser);
    };
  }

  private static boolean isNotServingMessage(String text) {
    return text.strip().equals("This ZooKeeper instance is not currently serving requests");
  }

  private static <T> ParsedResponse<T> parse(String text, Parser<T> parser) {
    try {
      return new Report<>(parser.parse(text));
    } catch (ResponseParseException e) {
      return new Unreadable<>(e.getMessage());
    }
  }
}
