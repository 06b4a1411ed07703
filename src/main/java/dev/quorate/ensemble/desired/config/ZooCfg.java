package dev.quorate.ensemble.desired.config;

import dev.quorate.ensemble.desired.object.PropertiesText;
import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.RecordLimit;
import dev.quorate.model.spec.StorageSettings;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Renders the static part of zoo.cfg. In order of precedence, the value of a key comes from:
 *
 * <ol>
 *   <li>the settings that the operator manages,
 *   <li>the user's {@code spec.config},
 *   <li>the operator's defaults, some of which depend on the ZooKeeper version.
 * </ol>
 *
 * The start script adds what depends on the pod: directories, addresses, the server list and the
 * superuser's digest. ZooKeeper turns an unknown key into the system property {@code
 * zookeeper.<key>}, so nearly every option can be set here; the rest are JVM options ({@link
 * SystemProperties}).
 */
public final class ZooCfg {
  private static final String WHITELIST_KEY = "4lw.commands.whitelist";

  /** The four-letter word commands that the operator needs. All are cheap and read-only. */
  private static final String REQUIRED_COMMANDS = "conf, hash, isro, mntr, ruok, srvr";

  /**
   * Preallocates 16 MiB per log file and takes a snapshot after 100 MiB of log, instead of 64 MiB
   * and 4 GiB.
   */
  public static final Map<String, String> SMALL_VOLUME_DEFAULTS =
      Map.of("preAllocSize", "16384", "snapSizeLimitInKb", "102400");

  private static final BigDecimal SMALL_VOLUME_BYTES = new Quantity("4Gi").getNumericalAmount();

  private static final ZooKeeperVersion V3_9 = new ZooKeeperVersion(3, 9, 0);

  private ZooCfg() {}

  /** Returns the operator's defaults, overridden by {@code spec.config}. */
  public static SortedMap<String, String> userSettingsWithDefaults(Ensemble ensemble) {
    var keys = new TreeMap<String, String>();
    keys.putAll(recordLimitDefaults(ensemble));
    keys.putAll(monitoringDefaults());
    keys.putAll(timingDefaults(ensemble));
    keys.putAll(connectionDefaults());
    keys.putAll(diskDefaults(ensemble));
    keys.putAll(versionDefaults(ensemble));
    keys.putAll(ensemble.config());
    return keys;
  }

  /** Returns the desired length of a tick. */
  public static Duration tickTime(Ensemble ensemble) {
    return Duration.ofMillis(Long.parseLong(userSettingsWithDefaults(ensemble).get("tickTime")));
  }

  /** Returns the desired time that a member has to connect to the leader and to sync with it. */
  public static Duration initLimit(Ensemble ensemble) {
    return tickTime(ensemble)
        .multipliedBy(Long.parseLong(userSettingsWithDefaults(ensemble).get("initLimit")));
  }

  static String of(Ensemble ensemble, Security security) {
    var keys = effectiveSettings(ensemble, security);
    // ZooKeeper counts a log's padding toward this limit, and could snapshot after every write.
    RecordLimit.parseNumber(keys, "snapSizeLimitInKb")
        .map(limit -> limit / 4)
        .filter(
            max -> max > 0 && max < RecordLimit.parseNumber(keys, "preAllocSize").orElse(65536L))
        .ifPresent(max -> keys.put("preAllocSize", Long.toString(Math.max(max, 64))));
    return PropertiesText.render(keys);
  }

  static SortedMap<String, String> effectiveSettings(Ensemble ensemble, Security security) {
    var keys = userSettingsWithDefaults(ensemble);
    keys.keySet().removeIf(SystemProperties::isUnprefixedProperty);
    keys.remove(AdminServerAddress.CONFIG_KEY); // Each pod gets the AdminServer address separately.
    keys.putAll(managedSettings());
    keys.putAll(TlsConfig.of(ensemble, security));
    keys.putAll(AuthConfig.of(ensemble, security));
    mergeCommandWhitelist(ensemble, keys);
    return keys;
  }

  /** Returns the keys that users cannot set, with their values. */
  public static SortedMap<String, String> managedSettings() {
    var keys = new TreeMap<String, String>();
    keys.putAll(dataSafetySettings());
    keys.putAll(reconfigSettings());
    keys.putAll(monitoringSettings());
    return keys;
  }

  private static Map<String, String> recordLimitDefaults(Ensemble ensemble) {
    // With ZooKeeper's default, followers cannot read the transaction that closes a session with
    // many ephemeral znodes.
    return Map.of(
        RecordLimit.EXTRA_KEY, Long.toString(RecordLimit.ofMember(ensemble.config()).extra()));
  }

  /**
   * Returns the keys that protect acknowledged writes and the operator's superuser account. Some
   * values are ZooKeeper's defaults but are written anyway, because zoo.cfg overrides the same
   * property on the command line.
   */
  private static Map<String, String> dataSafetySettings() {
    return Map.ofEntries(
        // A voter whose disk was wiped must not vote with an empty database.
        Map.entry("db.autocreate", "false"),
        // A write must be on disk before it is acknowledged.
        Map.entry("forceSync", "yes"),
        // Transaction logs without a snapshot indicate a damaged volume, not a new one.
        Map.entry("snapshot.trust.empty", "false"),
        // Without ACL checks, any client could rewrite the dynamic configuration and all data.
        Map.entry("skipACL", "no"),
        // The superuser's digest uses this algorithm, and existing ACLs would stop matching if it
        // changed.
        Map.entry("DigestAuthenticationProvider.digestAlg", "SHA1"),
        Map.entry("DigestAuthenticationProvider.enabled", "true"));
  }

  /**
   * Returns the keys that enable dynamic reconfiguration, so that the membership can change while
   * the ensemble runs.
   */
  private static Map<String, String> reconfigSettings() {
    return Map.of(
        // A single server in standalone mode can never be scaled up.
        "standaloneEnabled", "false",
        // The leader's value applies, so all members must have the same one.
        "reconfigEnabled", "true",
        // 0 retries indefinitely, because the member's own DNS name may not resolve yet.
        "electionPortBindRetry", "0");
  }

  /**
   * Adds the user's four-letter word commands to the required ones. They are sorted, so that the
   * result does not depend on the user's order (invariant I12).
   */
  private static void mergeCommandWhitelist(Ensemble ensemble, Map<String, String> keys) {
    String userCommands = ensemble.config().getOrDefault(WHITELIST_KEY, REQUIRED_COMMANDS);
    keys.put(
        WHITELIST_KEY,
        Stream.of(REQUIRED_COMMANDS, userCommands)
            .flatMap(words -> Stream.of(words.split(",", -1)))
            .map(String::strip)
            .distinct()
            .sorted()
            .collect(Collectors.joining(", ")));
  }

  /**
   * Returns the keys that let probes, the operator and monitoring tools query a member: four-letter
   * word commands, the AdminServer and Prometheus metrics.
   */
  private static Map<String, String> monitoringSettings() {
    return Map.of(
        WHITELIST_KEY,
        REQUIRED_COMMANDS,
        // The default is true before ZooKeeper 3.10 and false from 3.10 on, so it is set
        // explicitly.
        "admin.enableServer",
        "true",
        "admin.serverPort",
        Integer.toString(ServerPort.ADMIN),
        "metricsProvider.className",
        "org.apache.zookeeper.metrics.prometheus.PrometheusMetricsProvider",
        "metricsProvider.httpPort",
        Integer.toString(ServerPort.METRICS));
  }

  private static Map<String, String> monitoringDefaults() {
    return Map.of(
        "metricsProvider.exportJvmInfo", "true",
        // Log and count long JVM pauses, which look like network problems to other members and
        // clients.
        "jvm.pause.monitor", "true");
  }

  /**
   * Returns the defaults for timeouts between members, tuned for fast leader elections. The limits
   * are in ticks; the other values are in milliseconds.
   */
  private static Map<String, String> timingDefaults(Ensemble ensemble) {
    return Map.of(
        "tickTime", "2000",
        // Must be long enough to transfer a snapshot.
        "initLimit", "10",
        "syncLimit", "5",
        // Defaults to initLimit, so a large initLimit for large data would also slow down
        // elections.
        "connectToLearnerMasterLimit", "5",
        // A member that has not yet noticed the loss of the leader drops the votes of others. They
        // are resent after this many milliseconds.
        "fastleader.minNotificationInterval", "50",
        // A follower tries five times to connect to the leader, and the first attempt is usually
        // too early. A long delay prolongs every election, but a throttled leader needs it.
        "leaderConnectDelayDuringRetryMs", isLimitedToLessThanOneCpu(ensemble) ? "200" : "100",
        // If the new leader is slower than these attempts, both start a new election after this
        // many milliseconds. Otherwise they would wait for initLimit, and no client could write.
        "leader.maxTimeToWaitForEpoch", "2000");
  }

  private static boolean isLimitedToLessThanOneCpu(Ensemble ensemble) {
    var limit = ensemble.pod().resources().getLimits().get("cpu");
    return limit != null && limit.getNumericalAmount().compareTo(BigDecimal.ONE) < 0;
  }

  /**
   * Returns the defaults for client and member connections. The number of connections stays
   * unlimited, although ZooKeeper warns about that at startup, because a full server would also
   * reject probes and the operator.
   */
  private static Map<String, String> connectionDefaults() {
    return Map.of(
        // This limit applies per source address, and all clients behind NAT share one address.
        "maxClientCnxns", "0",
        // Networks drop idle connections silently.
        "tcpKeepAlive", "true",
        "clientTcpKeepAlive", "true");
  }

  /**
   * Returns the defaults that keep snapshots and transaction logs from filling a member's volume.
   */
  private static Map<String, String> diskDefaults(Ensemble ensemble) {
    var keys = new TreeMap<String, String>();
    // ZooKeeper disables purging by default. The interval is in hours.
    keys.put("autopurge.purgeInterval", "1");
    keys.put("autopurge.snapRetainCount", "3");
    if (isSmall(ensemble.storage())) {
      keys.putAll(SMALL_VOLUME_DEFAULTS);
    }
    return keys;
  }

  private static boolean isSmall(StorageSettings storageSettings) {
    return switch (storageSettings) {
      case StorageSettings.Ephemeral _ -> true;
      case StorageSettings.Persistent(var data, var log, _) ->
          isSmall(new Quantity(log.orElse(data).size()));
    };
  }

  /** Whether transaction logs on a volume of this size need {@link #SMALL_VOLUME_DEFAULTS}. */
  public static boolean isSmall(Quantity size) {
    return size.getNumericalAmount().compareTo(SMALL_VOLUME_BYTES) < 0;
  }

  /** Returns the defaults for keys that exist only from a certain ZooKeeper version on. */
  private static Map<String, String> versionDefaults(Ensemble ensemble) {
    // Both AdminServer commands accept any digest user while the ACL of / is world:anyone, which is
    // the default. They exist since ZooKeeper 3.9.
    return ensemble.version().compareTo(V3_9) >= 0
        ? Map.of("admin.snapshot.enabled", "false", "admin.restore.enabled", "false")
        : Map.of();
  }
}
