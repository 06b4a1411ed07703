package dev.quorate.zookeeper.fourletter;

import dev.quorate.model.quorum.ServerMode;

/**
 * The parsed response to {@code srvr} from a serving member.
 *
 * @param version the ZooKeeper version, without the source revision
 * @param zxid the last processed transaction; after an election, it shows the new epoch only once a
 *     write has been committed
 * @param latency the request latency since the server started or its statistics were reset
 * @param received the packets received
 * @param sent the packets sent
 * @param connections the client connections, including the one of this command
 * @param outstanding the queued requests
 */
public record SrvrReport(
    String version,
    ServerMode mode,
    long zxid,
    Latency latency,
    long received,
    long sent,
    long connections,
    long outstanding,
    long nodeCount) {

  private static final String READ_ONLY_NOTICE =
      "\nREAD-ONLY mode; serving only read-only clients\n";

  /** Request latencies in milliseconds. */
  public record Latency(double min, double average, double max) {

    private static Latency of(String text) throws ResponseParseException {
      var parts = text.split("/", -1);
      if (parts.length != 3) {
        throw ResponseParseException.quoting("invalid min/avg/max latency", text);
      }
      return new Latency(
          ResponseFields.parseDouble("minimum latency", parts[0]),
          ResponseFields.parseDouble("average latency", parts[1]),
          ResponseFields.parseDouble("maximum latency", parts[2]));
    }
  }

  /** Returns the number of connections, excluding the one of this command. */
  public long clientConnections() {
    return Math.max(0, connections - 1);
  }

  /** Parses a response to {@code srvr}. */
  public static ParsedResponse<SrvrReport> read(FourLetterResponse response) {
    return ParsedResponse.of(response, SrvrReport::parse);
  }

  private static SrvrReport parse(String text) throws ResponseParseException {
    var responseFields = ResponseFields.parse(text.replace(READ_ONLY_NOTICE, "\n"), ": ");
    return new SrvrReport(
        ServerVersionParser.parse(responseFields.getString("Zookeeper version")),
        parseMode(responseFields.getString("Mode")),
        zxid(responseFields.getString("Zxid")),
        Latency.of(responseFields.getString("Latency min/avg/max")),
        responseFields.getLong("Received"),
        responseFields.getLong("Sent"),
        responseFields.getLong("Connections"),
        responseFields.getLong("Outstanding"),
        responseFields.getLong("Node count"));
  }

  private static long zxid(String text) throws ResponseParseException {
    if (!text.startsWith("0x")) {
      throw ResponseParseException.quoting("invalid zxid", text);
    }
    return ResponseFields.parseHex("Zxid", text.substring(2));
  }

  private static ServerMode parseMode(String text) throws ResponseParseException {
    return switch (text) {
      case "leader" -> ServerMode.LEADER;
      case "follower" -> ServerMode.FOLLOWER;
      case "observer" -> ServerMode.OBSERVER;
      case "standalone" -> ServerMode.STANDALONE;
      case "read-only" -> ServerMode.READ_ONLY;
      default -> throw ResponseParseException.quoting("unknown mode", text);
    };
  }
}
