package dev.quorate.zookeeper.fourletter;

import dev.quorate.model.quorum.QuorumConfig;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * The parsed response to {@code conf} from a serving member: the configuration in effect.
 *
 * @param serverId 0 for a standalone server
 * @param tickTime milliseconds
 * @param settings everything that the server prints, by its zoo.cfg key or a similar name
 * @param membership the dynamic configuration that this server has committed; empty if it is not
 *     part of a quorum (standalone or read-only)
 */
public record ConfReport(
    int serverId,
    int clientPort,
    int tickTime,
    String dataDir,
    String dataLogDir,
    Map<String, String> settings,
    Optional<QuorumConfig> membership) {
  /** The key of the total size of the snapshots, in bytes. */
  public static final String DATA_SIZE = "dataDirSize";

  /** The key of the total size of the transaction logs, in bytes. */
  public static final String LOG_SIZE = "dataLogSize";

  private static final String MEMBERSHIP_HEADER = "\nmembership: \n";

  /** The lowest config version after an election: versions are zxids, and there is no epoch 0. */
  private static final long FIRST_EPOCH_ZXID = 1L << 32;

  public ConfReport {
    settings = Map.copyOf(settings);
  }

  /** Returns a numeric setting; empty if it is missing or not a number. */
  public static OptionalDouble number(Map<String, String> settings, String key) {
    var text = settings.getOrDefault(key, "");
    boolean isNumber =
        !text.isEmpty() && text.length() < 19 && text.chars().allMatch(Character::isDigit);
    return isNumber ? OptionalDouble.of(Double.parseDouble(text)) : OptionalDouble.empty();
  }

  /** Parses a response to {@code conf}. */
  public static ParsedResponse<ConfReport> read(FourLetterResponse response) {
    return ParsedResponse.of(response, ConfReport::parse);
  }

  private static ConfReport parse(String text) throws ResponseParseException {
    int end = text.indexOf(MEMBERSHIP_HEADER);
    var responseFields = ResponseFields.parse(end < 0 ? text : text.substring(0, end + 1), "=");
    return new ConfReport(
        responseFields.getInt("serverId"),
        responseFields.getInt("clientPort"),
        responseFields.getInt("tickTime"),
        responseFields.getString("dataDir"),
        responseFields.getString("dataLogDir"),
        responseFields.values(),
        end < 0
            ? Optional.empty()
            : Optional.of(membership(text.substring(end + MEMBERSHIP_HEADER.length()))));
  }

  private static QuorumConfig membership(String text) throws ResponseParseException {
    var config =
        QuorumConfig.parse(text)
            .orElseThrow(() -> ResponseParseException.quoting("invalid membership", text));
    // The response ends with the version and no line break, so only a value that is too small shows
    // that it was truncated.
    if (config.version() != 0 && Long.compareUnsigned(config.version(), FIRST_EPOCH_ZXID) < 0) {
      throw ResponseParseException.quoting("the config version is truncated", config.versionHex());
    }
    return config;
  }
}
