package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperBackupScheduleSpec;
import dev.quorate.api.ZookeeperBackupStatus;
import dev.quorate.model.kubernetes.ConditionValue;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduledBackupsTest {
  private static final Instant CREATED_AT = Instant.parse("2026-12-01T12:00:00Z");

  private static ZookeeperBackupScheduleSpec spec(String schedule, String zone) {
    return new ZookeeperBackupScheduleSpec(
        null, schedule, zone, null, null, null, null, null, null);
  }

  private static ScheduledBackups state(ZookeeperBackup... backups) {
    return new ScheduledBackups(
        "nightly", CronSpecParser.parse(spec("0 1 * * *", null)), CREATED_AT, List.of(backups));
  }

  private static ZookeeperBackup backup(String created, String reason) {
    var backup = new ZookeeperBackup();
    backup.setMetadata(new ObjectMetaBuilder().withCreationTimestamp(created).build());
    var ready = new Condition("Ready", "False", reason, "why", created, 1L);
    backup.setStatus(
        new ZookeeperBackupStatus(1L, created, null, null, null, null, List.of(ready)));
    return backup;
  }

  private static ZookeeperBackup completedBackup(String created, String taken) {
    var backup = backup(created, "BackupCompleted");
    var conditions = backup.getStatus().conditions();
    backup.setStatus(new ZookeeperBackupStatus(1L, taken, null, null, null, null, conditions));
    return backup;
  }

  @ParameterizedTest
  @CsvSource({"2027-12-02T01:00:00Z", "2026-12-02T00:57:00Z"})
  void wrongNodeClockDoesNotAffectTheSchedule(String taken) {
    var first = completedBackup("2026-12-02T01:00:03Z", taken);
    assertThat(state(first).nextBackupName(Instant.parse("2026-12-02T01:20:00Z"))).isEmpty();
    assertThat(state(first).nextBackupName(Instant.parse("2026-12-03T01:00:00Z")))
        .contains("nightly-20261203-0100");
    assertThat(state(first).isOverdue(Instant.parse("2026-12-05T01:00:00Z"))).isTrue();

    var second = backup("2026-12-03T01:00:03Z", "BackupCompleted");
    assertThat(state(first, second).latestSuccessful()).contains(second);
  }

  @Test
  void firstBackupIsDueAtTheNextScheduledTime() {
    assertThat(state().nextBackupName(Instant.parse("2026-12-02T00:59:59Z"))).isEmpty();
    assertThat(state().nextBackupName(Instant.parse("2026-12-02T01:00:00Z")))
        .contains("nightly-20261202-0100");
  }

  @Test
  void successfulBackupDoesNotDelayTheNextRun() {
    var late = backup("2026-12-02T00:55:00Z", "BackupCompleted");

    assertThat(state(late).nextBackupName(Instant.parse("2026-12-02T01:00:00Z")))
        .contains("nightly-20261202-0100");
  }

  /** The operator was down for three nights. */
  @Test
  void missedBackupsAreCaughtUpOnce() {
    var last = backup("2026-12-02T01:00:00Z", "BackupCompleted");
    var now = Instant.parse("2026-12-05T09:00:00Z");
    assertThat(state(last).nextBackupName(now)).contains("nightly-20261205-0100");
    assertThat(state(last).isOverdue(now)).isTrue();

    var catchUp = backup("2026-12-05T09:00:01Z", "BackupCompleted");
    assertThat(state(last, catchUp).nextBackupName(now.plusSeconds(60))).isEmpty();
    assertThat(state(last, catchUp).isOverdue(now)).isFalse();
  }

  @Test
  void failedBackupIsRetriedButNotWhileAnotherIsRunning() {
    var failed = backup("2026-12-02T01:00:00Z", "BackupFailed");
    assertThat(state(failed).nextBackupName(Instant.parse("2026-12-02T01:09:00Z"))).isEmpty();
    assertThat(state(failed).nextBackupName(Instant.parse("2026-12-02T01:10:00Z")))
        .contains("nightly-20261202-0110");
    var running = backup("2026-12-02T01:10:00Z", "BackupRunning");
    assertThat(state(failed, running).nextBackupName(Instant.parse("2026-12-04T01:10:00Z")))
        .isEmpty();
    assertThat(state(failed).latestFailureMessage()).contains("why");
    assertThat(state(failed).hasLatestFailed()).isTrue();
    assertThat(state(failed, running).hasLatestFailed()).isFalse();
  }

  /** 02:30 does not exist in one night, and occurs twice in another. */
  @ParameterizedTest
  @CsvSource({
    "2026-03-28T12:00:00Z, 2026-03-29T01:30:00Z, 2026-03-30T00:30:00Z",
    "2026-10-24T12:00:00Z, 2026-10-25T00:30:00Z, 2026-10-26T01:30:00Z"
  })
  void nightlyBackupRunsOnceAcrossDaylightSavingChanges(String from, String first, String second) {
    var cron = CronSpecParser.parse(spec("30 2 * * *", "Europe/Berlin"));
    var next = cron.nextExecution(Instant.parse(from)).orElseThrow();
    assertThat(next).isEqualTo(first);
    assertThat(cron.nextExecution(next)).contains(Instant.parse(second));
  }

  /** This also holds during the repeated hour. */
  @Test
  void repeatedLocalTimeFiresOnlyOnce() {
    var nightly = CronSpecParser.parse(spec("30 2 * * *", "Europe/Berlin"));
    var hourly = CronSpecParser.parse(spec("@hourly", "Europe/Berlin"));
    var first = Instant.parse("2026-10-25T00:30:00Z");
    for (var now = first; now.isBefore(first.plusSeconds(10_800)); now = now.plusSeconds(60)) {
      assertThat(nightly.lastExecution(now)).contains(first);
      assertThat(nightly.nextExecution(now)).contains(Instant.parse("2026-10-26T01:30:00Z"));
      assertThat(hourly.lastExecution(now)).contains(now.truncatedTo(ChronoUnit.HOURS));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      value = {
        "0 1 * * *; ; ",
        " 0  1 * * * ; UTC; ",
        "0 1 * * *; europe/berlin ; ",
        "*/10 * * * *; ; ",
        "@daily; ; ",
        " @Weekly ; ; ",
        "0 1 ? * *; ; ",
        "@fortnightly; ; for every day at 01:00",
        "*/5 * * * *; ; the minimum interval is 10 minutes",
        "0,5 1 * * *; ; the minimum interval is 10 minutes",
        "0 1 30 2 *; ; that date does not exist",
        "every night; ; for every day at 01:00",
        "0 1 * * *; Berlin; Europe/Berlin"
      })
  void invalidOrTooFrequentSchedulesAreRejected(
      String schedule, String zone, String expectedError) {
    var found = CronSpecParser.validate(spec(schedule, zone)).map(ConditionValue::message);
    if (expectedError == null) {
      assertThat(found).isEmpty();
    } else {
      assertThat(found.orElseThrow()).contains(expectedError);
    }
  }

  @ParameterizedTest
  @CsvSource({"49, -20261202-0100", "50, -202612020100"})
  void backupNameOfTheLongestScheduleNameIsValid(int length, String suffix) {
    var name = "a".repeat(length);
    var state = new ScheduledBackups(name, state().cron(), CREATED_AT, List.of());

    assertThat(state.nextBackupName(Instant.parse("2026-12-02T01:00:00Z")).orElseThrow())
        .isEqualTo(name + suffix)
        .hasSize(63);
  }
}
