package dev.quorate.migration.carryover;

import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.zookeeper.fourletter.ConfReport;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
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
  /**
   * Charts repeat the usual defaults of these keys. Members may use smaller files on small volumes.
   */
  private static final Set<String> REPEATED_DEFAULTS =
      Set.of(
          "tickTime",
          "initLimit",
          "syncLimit",
          "maxClientCnxns",
          "maxCnxns",
          "leader.maxTimeToWaitForEpoch",
          "clientPortListenBacklog",
          "autopurge.purgeInterval",
          "autopurge.snapRetainCount",
          "snapCount",
          "commitLogCount",
          "globalOutstandingLimit",
          "jute.maxbuffer",
          "extendedTypesEnabled",
          "quorumListenOnAllIPs",
          "readonlymode.enabled",
          "forceSync",
          "leaderServes",
          "serverCnxnFactory",
          "preAllocSize",
          "snapSizeLimitInKb");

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
      // "kubectl zk adopt prepare" sets this value on the source. Members choose between it and
      // 100, depending on their CPU limit.
      case "leaderConnectDelayDuringRetryMs" -> value.equals("200");
      default -> REPEATED_DEFAULTS.contains(key) && keys.defaultsOf(key).indexOf(value) == 0;
    };
  }

  private boolean hasSaferDefault(String key, String value) {
    return switch (key) {
      case "initLimit", "syncLimit" ->
          ConfReport.number(settings.config(), key).orElse(0)
              < Integer.parseInt(keys.defaultsOf(key).getFirst());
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
