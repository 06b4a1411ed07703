package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EffectiveSettings;
import dev.quorate.scenario.EnsembleTestBase;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Sets, changes, reverts and removes settings of every kind. After each rolling restart, every
 * member must report the desired values itself.
 */
@Tag("roll")
class SettingsIT extends EnsembleTestBase {

  /**
   * One setting each for timing, connections, disk and slow-disk logging, one without the {@code
   * zookeeper.} prefix, and one JVM option.
   */
  private static final String INITIAL =
      """
      config:
          syncLimit: "7"
          maxClientCnxns: "70"
          snapCount: "5000"
          fsync.warningthresholdms: "4000"
          jute.maxbuffer: "2000000"
        jvm: {heap: 96Mi, options: ["-XX:MaxMetaspaceSize=128m"]}
        logging: {format: JSON}\
      """;

  private static final String CHANGED =
      INITIAL
          .replace("\"7\"", "\"8\"")
          .replace("\"70\"", "\"80\"")
          .replace("5000", "6000")
          .replace("4000", "4500")
          .replace("2000000", "3000000")
          .replace("128m", "160m")
          .replace("JSON", "Text");

  private static final String REMOVED = "jvm: {heap: 96Mi}";

  private static final Map<String, String> EXPECTED_INITIAL =
      Map.of(
          "syncLimit", "7",
          "maxClientCnxns", "70",
          "zookeeper.snapCount", "5000",
          "zookeeper.fsync.warningthresholdms", "4000",
          "jute.maxbuffer", "2000000",
          "-XX:MaxMetaspaceSize", "128m",
          "log", "JSON");

  private static final Map<String, String> EXPECTED_CHANGED =
      Map.of(
          "syncLimit", "8",
          "maxClientCnxns", "80",
          "zookeeper.snapCount", "6000",
          "zookeeper.fsync.warningthresholdms", "4500",
          "jute.maxbuffer", "3000000",
          "-XX:MaxMetaspaceSize", "160m",
          "log", "Text");

  private static final Map<String, String> EXPECTED_REMOVED =
      Map.of("syncLimit", "5", "maxClientCnxns", "0", "log", "Text");

  @BeforeAll
  void startEnsembleWithSettings() {
    startEnsemble("settings", manifest(INITIAL));
  }

  private static String manifest(String settings) {
    return threeVoters(settings).replaceFirst("  jvm: \\{heap: 96Mi}\n", "");
  }

  @Test
  @Order(1)
  void initialSettingsAreInEffect() {
    assertEveryMemberHas(EXPECTED_INITIAL);
  }

  @Test
  @Order(2)
  void settingsChangedInOneEditNeedOneRollingRestart() {
    long epoch = liveMembers.epoch();
    applyAndAwaitReady(manifest(CHANGED));

    assertEveryMemberHas(EXPECTED_CHANGED);
    assertThat(liveMembers.epoch()).isEqualTo(epoch + 1);
    cluster.await(() -> {
      var history = user.status(ZK).orElseThrow().configurationHistory();
      assertThat(history).hasSize(2);
      assertThat(history.getFirst().changed())
          .containsExactly(
              "logback.xml",
              "pod.spec.containers[zookeeper].env[SERVER_JVMFLAGS].value",
              "zoo.cfg:fsync.warningthresholdms",
              "zoo.cfg:maxClientCnxns",
              "zoo.cfg:snapCount",
              "zoo.cfg:syncLimit");
    });
  }

  @Test
  @Order(3)
  void settingsCanBeRestoredWhileTheirRemovalRollsOut() {
    var before = liveMembers.uids();
    user.apply(manifest(REMOVED));
    cluster.await("a member was restarted", () -> !liveMembers.uids().equals(before));
    applyAndAwaitReady(manifest(INITIAL));

    assertEveryMemberHas(EXPECTED_INITIAL);
    cluster.await(
        () -> assertThat(user.status(ZK).orElseThrow().configurationHistory()).hasSize(4));
  }

  @Test
  @Order(4)
  void removedSettingsRevertToDefaults() {
    applyAndAwaitReady(manifest(REMOVED));

    assertEveryMemberHas(EXPECTED_REMOVED);
  }

  private void assertEveryMemberHas(Map<String, String> expected) {
    var pods = liveMembers.pods();
    assertThat(pods).hasSize(3);
    for (String pod : pods) {
      cluster.await(() -> {
        var effective =
            new EffectiveSettings(cluster.local(), liveMembers.addresses().get(pod), pod);
        var actual = new TreeMap<String, String>();
        EXPECTED_INITIAL
            .keySet()
            .forEach(key -> effective.get(key).ifPresent(v -> actual.put(key, v)));
        assertThat(actual).as(pod).isEqualTo(new TreeMap<>(expected));
      });
    }
  }
}
