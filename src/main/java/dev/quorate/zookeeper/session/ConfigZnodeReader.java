package dev.quorate.zookeeper.session;

import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import org.apache.zookeeper.ZooDefs;

/**
 * Reads the dynamic configuration from the {@code /zookeeper/config} znode as an ordinary client,
 * for servers that do not answer {@code conf}. Opening the session is a write, so a result also
 * proves that a quorum commits.
 */
public final class ConfigZnodeReader {
  private ConfigZnodeReader() {}

  /** Reads and parses the configuration. Returns within twice the timeout. */
  public static ParsedResponse<QuorumConfig> read(String host, int port, Duration timeout) {
    return switch (readText(host, port, timeout)) {
      case ParsedResponse.Report<String>(String text) -> parse(text);
      case ParsedResponse.Unreadable<String>(String reason) ->
          new ParsedResponse.Unreadable<>(reason);
      case ParsedResponse.NotServing<String> _ -> new ParsedResponse.NotServing<>();
      case ParsedResponse.Unanswered<String>(var failure) ->
          new ParsedResponse.Unanswered<>(failure);
    };
  }

  private static ParsedResponse<QuorumConfig> parse(String text) {
    return QuorumConfig.parse(text)
        .<ParsedResponse<QuorumConfig>>map(ParsedResponse.Report::new)
        .orElseGet(() ->
            AnonymousSession.unreadable(
                ZooDefs.CONFIG_NODE,
                "it is not a valid server list with IDs up to " + MemberId.MAX_VALUE));
  }

  /** Reads the content of the znode, which may also have the lines of a hierarchical quorum. */
  public static ParsedResponse<String> readText(String host, int port, Duration timeout) {
    return AnonymousSession.read(
        host,
        port,
        timeout,
        ZooDefs.CONFIG_NODE,
        client -> new String(client.getConfig(false, null), StandardCharsets.UTF_8));
  }
}
