package dev.quorate.zookeeper.fourletter;

import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The parsed response to {@code mntr} from a serving member. It supports the default and the
 * Prometheus metrics provider. They name summaries differently, and the Prometheus provider prints
 * all numbers as decimals and adds labels to keys.
 */
public final class MntrReport {
  private static final String PREFIX = "zk_";
  private static final String LABEL_END = "\"}";

  private static final Set<String> KNOWN_KEYS =
      Stream.concat(
              Stream.of("version", "server_state", "peer_state"),
              Arrays.stream(MntrGauge.values()).flatMap(metric -> metric.keys().stream()))
          .map(PREFIX::concat)
          .collect(Collectors.toUnmodifiableSet());

  private final String version;
  private final Map<String, String> fields;

  private MntrReport(String version, Map<String, String> fields) {
    this.version = version;
    this.fields = fields;
  }

  /** Parses a response to {@code mntr}. */
  public static ParsedResponse<MntrReport> read(FourLetterResponse response) {
    return ParsedResponse.of(response, MntrReport::parse);
  }

  private static MntrReport parse(String text) throws ResponseParseException {
    var responseFields = ResponseFields.parse(text, "\t", KNOWN_KEYS::contains);
    for (var key : responseFields.values().keySet()) {
      if (!key.startsWith(PREFIX)) {
        throw ResponseParseException.quoting("unexpected key in the mntr response", key);
      }
    }
    requireNumericMetrics(responseFields.values());
    var version = ServerVersionParser.parse(responseFields.getString(PREFIX + "version"));
    responseFields.getString(PREFIX + "server_state");
    return new MntrReport(version, responseFields.values());
  }

  private static OptionalDouble parseNumber(String value) {
    try {
      return OptionalDouble.of(Double.parseDouble(value));
    } catch (NumberFormatException e) {
      return OptionalDouble.empty();
    }
  }

  // A metric with a non-numeric value must not be mistaken for a missing one.
  private static void requireNumericMetrics(Map<String, String> fields)
      throws ResponseParseException {
    for (var metric : MntrGauge.values()) {
      for (var key : metric.keys()) {
        var value = fields.get(PREFIX + key);
        if (value != null && parseNumber(value).isEmpty()) {
          throw ResponseParseException.quoting(key + " is not a number", value);
        }
      }
    }
  }

  /** Returns the ZooKeeper version, without the source revision. */
  public String version() {
    return version;
  }

  /**
   * Returns the server state, for example {@code leader}. The values are the same as in {@code
   * srvr}.
   */
  public String serverState() {
    return fields.get(PREFIX + "server_state");
  }

  /**
   * Returns the state and phase, for example {@code following - broadcast}; empty if the server is
   * not part of a quorum (standalone or read-only).
   */
  public Optional<String> peerState() {
    return Optional.ofNullable(fields.get(PREFIX + "peer_state"));
  }

  /** Returns a metric; empty if the server does not currently report it or has no value for it. */
  public OptionalDouble value(MntrGauge metric) {
    return metric.keys().stream()
        .map(this::value)
        .filter(OptionalDouble::isPresent)
        .findFirst()
        .orElse(OptionalDouble.empty());
  }

  /** Returns a metric as an integer. */
  public OptionalLong count(MntrGauge metric) {
    var value = value(metric);
    return value.isPresent() ? OptionalLong.of((long) value.getAsDouble()) : OptionalLong.empty();
  }

  /**
   * Returns any metric by its key without {@code zk_}, including labels: {@code
   * readlatency{quantile="0.5"}}.
   */
  public OptionalDouble value(String key) {
    var value = fields.get(PREFIX + key);
    var number = value == null ? OptionalDouble.empty() : parseNumber(value);
    return number.isPresent() && Double.isNaN(number.getAsDouble())
        ? OptionalDouble.empty()
        : number;
  }

  /**
   * Returns the values of a keyed metric, such as {@code quota_count_usage_per_namespace}, by key.
   * Non-numeric values are omitted.
   */
  public Map<String, Double> valuesByKey(String metricName) {
    var labelPrefix = PREFIX + metricName + "{key=\"";
    var nameSuffix = "_" + metricName;
    Map<String, Double> values = new TreeMap<>();
    fields.forEach((key, value) -> {
      boolean isLabel = key.startsWith(labelPrefix);
      int from = (isLabel ? labelPrefix : PREFIX).length();
      var end = isLabel ? LABEL_END : nameSuffix;
      int to = key.length() - end.length();
      if (from < to && key.endsWith(end)) {
        parseNumber(value).ifPresent(number -> values.put(key.substring(from, to), number));
      }
    });
    return values;
  }

  /**
   * Returns the number of observations of a summary, such as {@code fsynctime}, since the server
   * started.
   */
  public OptionalDouble count(String summary) {
    return firstPresent("cnt_" + summary, summary + "_count");
  }

  /** Returns the sum of all observations of a summary. */
  public OptionalDouble sum(String summary) {
    return firstPresent("sum_" + summary, summary + "_sum");
  }

  /** Returns the average of a summary; empty if it has no observations. */
  public OptionalDouble average(String summary) {
    var count = count(summary);
    var sum = sum(summary);
    return count.orElse(0) > 0 && sum.isPresent()
        ? OptionalDouble.of(sum.getAsDouble() / count.getAsDouble())
        : OptionalDouble.empty();
  }

  private OptionalDouble firstPresent(String one, String other) {
    var value = value(one);
    return value.isPresent() ? value : value(other);
  }

  @Override
  public String toString() {
    return "mntr of a " + serverState() + " " + version + " with " + fields.size() + " fields";
  }
}
