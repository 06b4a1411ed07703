package dev.quorate.ensemble.desired;

import static java.util.stream.Collectors.partitioningBy;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.SystemProperties;
import dev.quorate.ensemble.validation.context.ConfigKeys;
import dev.quorate.ensemble.validation.context.ConfigKeys.Bounds;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Eventually;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Checks the allowed range of each zoo.cfg key against real servers. With the lowest and with the
 * highest values, each of three servers can lead while the others follow and serve a client. All
 * keys are set together, so that two small ensembles are enough.
 */
@Tag("versions")
class ConfigBoundsIT {
  private static final ConfigKeys KEYS = ValidationTables.fromClasspath().configKeys();

  /** Combines the longest tick with the smallest tick counts. The next test does the opposite. */
  @Test
  void ensembleServesWithTheLowestAllowedValues() throws Exception {
    var values = values(Bounds::min, "false");
    values.put("tickTime", highest("tickTime"));
    assertServes(ZooKeeperDistribution.oldest(), values);
  }

  @Test
  void ensembleServesWithTheHighestAllowedValues() throws Exception {
    var values = values(Bounds::max, "true");
    values.put("tickTime", KEYS.integers().get("tickTime").min().toString());
    // The limits in milliseconds must fit into 32 bits.
    values.put("initLimit", "21474836");
    values.put("syncLimit", "21474836");
    values.put("connectToLearnerMasterLimit", "21474836");
    // With these weights, one session would use all tokens, and a refill would take days.
    values.put("connection_throttle_weight_enabled", "false");
    // Every write waits this long.
    values.put("flushDelay", "1000");
    assertServes(ZooKeeperDistribution.newest(), values);
  }

  private static String highest(String key) {
    return KEYS.integers().get(key).max().toString();
  }

  private static SortedMap<String, String> values(Function<Bounds, Long> bound, String flag) {
    var values = new TreeMap<String, String>();
    KEYS.integers().forEach((key, bounds) -> values.put(key, bound.apply(bounds).toString()));
    KEYS.booleans().forEach(key -> values.put(key, flag));
    // The servers share the addresses of one machine.
    values.put("quorumListenOnAllIPs", "false");
    // In read-only mode, a server responds before it has a leader.
    values.put("readonlymode.enabled", "false");
    return values;
  }

  private static void assertServes(ZooKeeperDistribution release, Map<String, String> values)
      throws Exception {
    var lines =
        values.entrySet().stream()
            .collect(
                partitioningBy(entry -> SystemProperties.isUnprefixedProperty(entry.getKey())));
    var zooCfg = lines.get(false).stream().map(e -> e.getKey() + "=" + e.getValue());
    var jvm = lines.get(true).stream().map(e -> "-D" + e.getKey() + "=" + e.getValue());
    var options = Stream.concat(Stream.of("-Xmx614m"), jvm).toArray(String[]::new);
    try (var ensemble = BareEnsemble.of(release, 3, 0, zooCfg.toArray(String[]::new))) {
      ensemble.start(options);
      for (var server : ensemble.servers()) {
        Eventually.passes(() -> assertServes(server));
      }
      assertLeads(ensemble, options, 1, 2, 3);
      assertLeads(ensemble, options, 2, 3, 1);
      assertLeads(ensemble, options, 3, 1, 2);
    }
  }

  /**
   * Forces a leader: the server that has a write that the only other running server lacks wins the
   * election.
   */
  private static void assertLeads(
      BareEnsemble ensemble, String[] options, int leader, int helper, int late) {
    ensemble.server(late).kill();
    Eventually.passes(() -> assertServes(ensemble.server(leader)));
    ensemble.server(helper).kill();
    ensemble.server(late).start(options);
    ensemble.awaitSrvrContains(ensemble.server(leader), "Mode: leader");
    Eventually.passes(() -> assertServes(ensemble.server(late)));
    ensemble.server(helper).start(options);
    Eventually.passes(() -> assertServes(ensemble.server(helper)));
  }

  private static void assertServes(ZooKeeperProcess server) throws Exception {
    var client = new ZooKeeper(server.host() + ":" + BareEnsemble.CLIENT_PORT, 30_000, _ -> {});
    try {
      var path = "/written-" + UUID.randomUUID();
      client.create(path, new byte[100], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
      assertThat(client.getData(path, false, null)).hasSize(100);
    } finally {
      client.close();
    }
  }
}
