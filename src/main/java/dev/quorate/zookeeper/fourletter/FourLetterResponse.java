package dev.quorate.zookeeper.fourletter;

/**
 * The raw result of a four-letter word command: the member's response text, or why there is none.
 */
public sealed interface FourLetterResponse {

  /**
   * The member answered and closed the connection normally.
   *
   * @param text the complete, non-empty response, with its line breaks unchanged
   */
  record Text(String text) implements FourLetterResponse {}

  /**
   * There is no usable response.
   *
   * @param message names the member and the failure. It is identical for identical failures,
   *     because it becomes part of the status
   */
  record Failed(Cause cause, String message) implements FourLetterResponse {}

  /** Why there is no response. */
  enum Cause {
    /** The host name does not resolve, or not yet. */
    UNKNOWN_HOST,
    /** The host is reachable, but nothing listens on the port. */
    REFUSED,
    /** The network reports no route to the address. */
    UNREACHABLE,
    /**
     * The connection was neither accepted nor refused in time: the address is gone, packets are
     * dropped, or the machine is frozen.
     */
    CONNECT_TIMEOUT,
    /**
     * The connection was accepted, but the response was not complete in time: the server is loading
     * its database, suspended, or slow.
     */
    READ_TIMEOUT,
    /** The server reset the connection. The partial response is discarded. */
    RESET,
    /** The server closed the connection without sending anything. */
    NO_ANSWER,
    /** The response is longer than that of any four-letter word command. */
    TOO_LONG,
    /** The response is not UTF-8 text: the port belongs to another service, or expects TLS. */
    NOT_TEXT,
    /** The command is not in the member's {@code 4lw.commands.whitelist}. */
    NOT_ALLOWED,
    /** The calling thread was interrupted; its interrupt flag is set. */
    INTERRUPTED,
    /** Any other I/O error. */
    IO_ERROR
  }
}
