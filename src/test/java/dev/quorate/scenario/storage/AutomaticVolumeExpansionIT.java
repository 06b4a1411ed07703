package dev.quorate.scenario.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.RunningCluster;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Tests automatic volume expansion on tmpfs volumes, which have a real size limit and can be
 * expanded. Requires root.
 */
@Tag("storage")
class AutomaticVolumeExpansionIT {
  private static final List<String> PVCS = List.of("data-zk-0", "data-zk-1", "data-zk-2");
  private static final byte[] LARGE_VALUE = new byte[100_000];
  private static final int WRITES = 6000;

  private RunningCluster cluster;

  @Test
  void volumesExpandWhenFullAndBeforeTheyFillUp(TestReporter reporter) throws Exception {
    try (var running = RunningCluster.withOperator("growing-volumes");
        var driver = new TmpfsVolumeDriver(running, PVCS, "512Mi")) {
      cluster = running;
      cluster
          .user()
          .apply(
              """
              apiVersion: zookeeper.quorate.dev/v1beta1
              kind: ZookeeperCluster
              metadata: {name: zk, namespace: default}
              spec:
                jvm: {heap: 512Mi, options: ["-XX:TieredStopAtLevel=1"]}
                storage: {data: {size: 512Mi, maxSize: 16Gi}}
              """);
      cluster.user().awaitReady("zk");

      assertRecoveryFromFullVolumes(driver, reporter);
      assertNoRestartAtFullWriteSpeed(driver, reporter);
    }
  }

  /**
   * Files that ZooKeeper does not count use all the free disk space, so there is no advance
   * warning.
   */
  @SuppressWarnings("try")
  private void assertRecoveryFromFullVolumes(TmpfsVolumeDriver driver, TestReporter reporter)
      throws Exception {
    var liveMembers = cluster.liveMembers("zk");
    try (var client = liveMembers.connect()) {
      client.setData("/", LARGE_VALUE, -1);
      driver.fill();
      client.setData("/", LARGE_VALUE, -1, (_, _, _, _) -> {}, null);
      var start = Instant.now();
      cluster.await(() -> assertThat(driver.sizes()).containsOnly("1Gi"));
      cluster.await("members that serve", liveMembers::areAllVotersSynced);
      cluster.user().awaitReady("zk");
      reporter.publishEntry(
          "full to the last byte", "Ready after %d s".formatted(secondsSince(start)));
    }
  }

  @SuppressWarnings("try")
  private void assertNoRestartAtFullWriteSpeed(TmpfsVolumeDriver driver, TestReporter reporter)
      throws Exception {
    var liveMembers = cluster.liveMembers("zk");
    var before = liveMembers.takeFingerprint();
    try (var client = liveMembers.connect()) {
      assertThat(client.exists("/", false).getVersion())
          .as("the write before the volumes were full")
          .isPositive();
      var start = Instant.now();
      for (int i = 0; i < WRITES; i++) {
        client.setData("/", LARGE_VALUE, -1);
      }
      reporter.publishEntry(
          "at full speed",
          "%d MB in %d s; %s"
              .formatted(
                  (long) WRITES * LARGE_VALUE.length / 1_000_000,
                  secondsSince(start),
                  driver.sizes()));
    }
    assertThat(liveMembers.takeFingerprint()).as("nobody has stopped").isEqualTo(before);
  }

  private static long secondsSince(Instant start) {
    return Duration.between(start, Instant.now()).toSeconds();
  }
}
