package dev.quorate.carryover;

import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.zookeeper.ConfReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Converts the zoo.cfg settings of a source to {@code spec.config}. Each setting that differs from
 * the members' defaults is either carried over or listed. Keys that Quorate does not accept are
 * listed without their values, which may be passwords.
 */
public final class ConfigCarryOver {
  /** The values that members have unless {@code spec.config} sets the key. */
  private static final Map<String, String> MEMBER_DEFAULTS =
      Map.ofEntries(
          Map.entry("tickTime", "2000"),
          Map.entry("initLimit", "10"),
          Map.entry("syncLimit", "5"),
          Map.entry("maxClientCnxns", "0"),
          Map.entry("maxCnxns", "0"),
          // "kubectl zk adopt prepare" sets this value on the source. Members choose between it and
          // 100, depending on their CPU limit.
          Map.entry("leaderConnectDelayDuringRetryMs", "200"),
          Map.entry("leader.maxTimeToWaitForEpoch", "2000"),
          Map.entry("clientPortListenBacklog", "-1"),
          Map.entry("autopurge.purgeInterval", "1"),
          Map.entry("autopurge.snapRetainCount", "3"),
          Map.entry("snapCount", "100000"),
          Map.entry("commitLogCount", "500"),
          Map.entry("globalOutstandingLimit", "1000"),
          Map.entry("jute.maxbuffer", "1048575"),
          Map.entry("extendedTypesEnabled", "false"),
          Map.entry("quorumListenOnAllIPs", "false"),
          Map.entry("readonlymode.enabled", "false"),
          Map.entry("forceSync", "yes"),
          Map.entry("leaderServes", "yes"),
          Map.entry("serverCnxnFactory", "org.apache.zookeeper.server.NIOServerCnxnFactory"));

  /** ZooKeeper's defaults, which charts repeat. Members use smaller values on small volumes. */
  private static final Map<String, String> DISK_DEFAULTS =
      Map.of("preAllocSize", "65536", "snapSizeLimitInKb", "4194304");

  /** These are carried over by other fields of the manifest. */
  private static final Predicate<String> LAYOUT =
      Pattern.compile(
              "(server|group|weight)\\.\\d+|data(Log)?Dir|clientPort|dynamicConfigFile|(reconfig|standalone)Enabled")
          .asMatchPredicate();

  private static final Predicate<String> LOGGING =
      Pattern.compile("log\\..*|root\\.logger|jmx\\.log4j\\.disable").asMatchPredicate();
  private static final List<String> ALWAYS_ALLOWED_COMMANDS =
      List.of("conf", "hash", "isro", "mntr", "ruok", "srvr");

  private final ServerSettings settings;
  private final ConfigKeys keys;
  private final SortedMap<String, String> config = new TreeMap<>();
  private final Map<String, List<String>> settingsByReason = new LinkedHashMap<>();

  private ConfigCarryOver(ServerSettings settings, ConfigKeys keys) {
    this.settings = settings;
    this.keys = keys;
  }

  /** Returns {@code spec.config}, and adds the other settings to {@code notCarriedOver}. */
  public static SortedMap<String, String> of(
      ServerSettings settings, ConfigKeys keys, List<String> notCarriedOver) {
    var carryOver = new ConfigCarryOver(settings, keys);
    settings.config().forEach(carryOver::add);
    carryOver.settingsByReason.forEach(
        (reason, names) -> notCarriedOver.add(String.join(", ", names) + ": " + reason));
    return carryOver.config;
  }

  private void add(String key, String value) {
    if (LAYOUT.test(key) || value.isEmpty() || isDefault(key, value)) {
      return;
    }
    if (key.equals(ServerSettings.WHITELIST)) {
      addCommands();
    } else if (hasSaferDefault(key, value)) {
      list(
          key + "=" + value,
          "members have a safer default; set the key in spec.config if you need this value");
    } else {
      findReasonToOmit(key)
          .ifPresentOrElse(reason -> list(key, reason), () -> config.put(key, value));
    }
  }

  private boolean isDefault(String key, String value) {
    long tickTime = (long) ConfReport.number(settings.config(), "tickTime").orElse(2000);
    return switch (key) {
      case "minSessionTimeout" -> value.equals("-1") || value.equals(Long.toString(2 * tickTime));
      case "maxSessionTimeout" -> value.equals("-1") || value.equals(Long.toString(20 * tickTime));
      case "secureClientPort" -> !settings.isEnabled(key);
      default -> value.equals(MEMBER_DEFAULTS.getOrDefault(key, DISK_DEFAULTS.get(key)));
    };
  }

  private boolean hasSaferDefault(String key, String value) {
    return switch (key) {
      case "initLimit", "syncLimit" ->
          ConfReport.number(settings.config(), key).orElse(0)
              < Integer.parseInt(MEMBER_DEFAULTS.get(key));
      case "autopurge.purgeInterval" -> value.equals("0");
      case "maxClientCnxns" -> value.equals("60");
      default -> false;
    };
  }

  private Optional<String> findReasonToOmit(String key) {
    if (LOGGING.test(key)) {
      return Optional.of("members log to the console; use spec.logging");
    }
    if (keys.findForbidden(key).isPresent()) {
      return Optional.of("the operator manages these settings");
    }
    if (keys.misnamed().containsKey(key)) {
      return Optional.of(
          "ZooKeeper ignores this name; the key that works is " + keys.misnamed().get(key));
    }
    return Optional.of("not a setting of the supported ZooKeeper versions")
        .filter(_ -> !keys.isKnown(key));
  }

  private void addCommands() {
    var allowed = keys.wordLists().get(ServerSettings.WHITELIST);
    var words = settings.whitelist();
    var additional =
        allowed.stream()
            .filter(word ->
                (words.contains(word) || words.contains("*"))
                    && !ALWAYS_ALLOWED_COMMANDS.contains(word))
            .toList();
    if (!additional.isEmpty()) {
      config.put(ServerSettings.WHITELIST, String.join(", ", additional));
    }
    words.stream()
        .filter(word -> !allowed.contains(word))
        .forEach(word ->
            list(
                "four-letter word " + word,
                "members allow only the commands that are cheap and change nothing"));
  }

  private void list(String setting, String reason) {
    settingsByReason.computeIfAbsent(reason, _ -> new ArrayList<>()).add(setting);
  }
}
