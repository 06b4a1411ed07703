package dev.quorate.ensemble.diagnosis.sample;

import java.util.Comparator;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A client request that exceeded {@code jute.maxbuffer}. No metric counts these requests, so they
 * are read from the member's log.
 *
 * @param client the client's IP address
 */
public record RejectedRequest(long bytes, String client) {
  /** The name of the rule that reports these requests. */
  public static final String RULE = "OversizeData";

  /**
   * The server reads the first four bytes of any protocol as a length. Text, TLS and the PROXY
   * protocol all yield more than this.
   */
  private static final long MAX_PLAUSIBLE_BYTES = 128L << 20;

  private static final String CLIENT = "[^/\\s]*/(?<client>[^\\s\"]+):\\d+";
  private static final String BYTES = "(?<bytes>\\d{1,10})";

  /** The exception follows on the next line or, in a JSON log, in the next field. */
  private static final String ERROR = "(?:\\R|\",\"exception\":\")java.io.IOException: Len error";

  /** A connection without a session has the ID 0x0. */
  private static final Pattern NIO =
      Pattern.compile(
          "Close of session 0x[1-9a-f]\\w*%s. A message from %s with advertised length of %s"
              .formatted(ERROR, CLIENT, BYTES));

  private static final Pattern NETTY =
      Pattern.compile("Closing connection to %s%s %s".formatted(CLIENT, ERROR, BYTES));

  static Optional<RejectedRequest> findLargest(String log) {
    return Stream.of(NIO, NETTY)
        .flatMap(pattern -> pattern.matcher(log).results())
        .map(match ->
            new RejectedRequest(Long.parseLong(match.group("bytes")), match.group("client")))
        .filter(request -> request.bytes() < MAX_PLAUSIBLE_BYTES)
        .max(Comparator.comparingLong(RejectedRequest::bytes));
  }

  public String describe() {
    return "rejected a request of %d bytes from %s".formatted(bytes, client);
  }
}
