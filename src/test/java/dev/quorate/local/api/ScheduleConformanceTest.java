package dev.quorate.local.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.apiserver.SharedControlPlane;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests the CRD's validation of {@code spec.schedule}: schedules that a CronJob accepts pass, and
 * mistakes are reported.
 */
@ResourceLock(SharedControlPlane.LOCK)
class ScheduleConformanceTest {
  private static final String CRD_NAME = "zookeeperbackupschedules.zookeeper.quorate.dev";
  private static final String SCHEDULES_PATH =
      "/apis/zookeeper.quorate.dev/v1beta1/namespaces/@/zookeeperbackupschedules";

  @RegisterExtension static final ApiUnderTest api = new ApiUnderTest();

  @BeforeAll
  static void applyCrd() throws IOException {
    var response =
        api.apply(
            "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/%s?force=true"
                .formatted(CRD_NAME),
            "schedules",
            Files.readString(Path.of("crds", CRD_NAME + ".yaml")));
    assertThat(response.status()).as("%s", response.body()).isIn(200, 201);
    Eventually.passes(() ->
        assertThat(api.get(SCHEDULES_PATH.replace("/@/", "/default/")).status()).isEqualTo(200));
  }

  private static ApiUnderTest.Response createSchedule(String schedule) {
    return api.create(
        SCHEDULES_PATH,
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperBackupSchedule
        metadata: {name: nightly}
        spec: {clusterRef: {name: zk}, schedule: "%s", storage: {claimName: backups}}
        """
            .formatted(schedule));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "0 1 * * *",
        " 59 23 31 12 7 ",
        "*/15 0-23/2 1,15 jan-Dec MON-FRI",
        "5/15 00 ? * ?"
      })
  void scheduleThatACronJobAcceptsIsAccepted(String schedule) {
    var response = createSchedule(schedule);
    assertThat(response.status()).as(response.message()).isEqualTo(201);
  }

  @ParameterizedTest
  @CsvSource({
    "60 1 * * *, the minute must be 0 to 59",
    "0 24 * * *, the hour must be 0 to 23",
    "0 1 0 * *, the day of the month must be 1 to 31",
    "0 1 * 13 *, the month must be 1 to 12 or JAN to DEC",
    "0 1 * * Sunday, the day of the week must be 0 to 7 or SUN to SAT",
    "at one, must be a cron expression with five fields"
  })
  void invalidScheduleIsRejectedWithASpecificMessage(String schedule, String message) {
    var response = createSchedule(schedule);
    assertThat(response.status()).isEqualTo(422);
    assertThat(response.message()).contains(message);
  }
}
