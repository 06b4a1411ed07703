package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.backup.task.ArchiveCoverage;
import dev.quorate.model.kubernetes.ConditionValue.ConditionStatus;
import dev.quorate.testing.Yaml;
import java.time.Instant;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests the status of a schedule whose log pod cannot determine the restorable times. */
class RestorableTimesTest {
  private static final Instant NOW = Instant.parse("2026-01-02T00:00:00Z");

  private static ZookeeperBackupSchedule schedule(String status, String reason) {
    return Yaml.parse(
        ZookeeperBackupSchedule.class,
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackupSchedule
        metadata: {name: nightly}
        spec: {continuous: true}
        status:
          restorable: [{from: "2026-01-01T01:00:00Z"}]
          conditions: [{type: LogContinuous, status: "%s", reason: %s, message: earlier}]
        """,
        status,
        reason);
  }

  @Test
  void failureOfThePodMakesTheConditionUnknownAndEndsTheOpenRange() {
    var schedule = schedule("True", "LogContinuous");
    var line = "12:00 WARN " + ArchiveCoverage.unknown(NOW, "access denied").toLogMessage();

    var times = RestorableTimes.of(schedule, ArchiveCoverage.parse(line), Optional.empty());

    assertThat(times.condition().orElseThrow().status()).isEqualTo(ConditionStatus.UNKNOWN);
    assertThat(times.condition().orElseThrow().message()).contains("access denied");
    assertThat(Instant.parse(times.ranges().getFirst().to())).isBefore(NOW);
    assertThat(times.findNewGap(schedule)).isEmpty();
  }

  @Test
  void conditionStaysUnknownWithoutAReport() {
    var schedule = schedule("Unknown", "RestorableTimesUnknown");

    var times = RestorableTimes.of(schedule, Optional.empty(), Optional.of(NOW));

    assertThat(times.condition().orElseThrow().status()).isEqualTo(ConditionStatus.UNKNOWN);
  }
}
