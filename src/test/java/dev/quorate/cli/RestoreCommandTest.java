package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that {@code restore --backup} reports predictable rejections in advance, and then the
 * result of the trial.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RestoreCommandTest {
  /** The API server stamps schedules with the real time, and the command runs a day later. */
  private final Instant start = Instant.now().truncatedTo(ChronoUnit.SECONDS);

  private ApiServerFixture served;
  private KubernetesClient client;
  private CliRunner cliRunner;

  @BeforeAll
  void startApiServer(@TempDir Path folder) throws IOException {
    served = new ApiServerFixture().withCrds();
    client = served.client();
    cliRunner =
        CliRunner.using(
            served.kubeconfig(folder),
            Clock.offset(Clock.systemUTC(), Duration.ofDays(1)),
            (_, _, _, _) -> {
              throw new AssertionError("no member is asked");
            });
  }

  @AfterAll
  void closeServer() {
    served.close();
  }

  private Instant hoursAfterStart(int hours) {
    return start.plus(Duration.ofHours(hours));
  }

  private void putWithStatus(String kind, String name, String spec, String status) {
    var yaml =
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: %s
        metadata: {name: %s, namespace: default}
        spec: %s
        status: %s
        """
            .formatted(kind, name, spec, status);
    HasMetadata existing = client.resource(yaml).get();
    HasMetadata desired = client.resource(yaml).item();
    desired.setMetadata(
        (existing == null ? client.resource(yaml).create() : existing).getMetadata());
    client.resource(desired).updateStatus();
  }

  /**
   * Creates a cluster, and a backup of the same name that was taken five hours before the start.
   */
  private void createClusterWithBackup(String name, String until, String backupSize) {
    putWithStatus(
        "ZookeeperCluster",
        name,
        "{storage: {data: {size: 1Gi}}, restoreFrom: {%s storage: {claimName: backups}}}"
            .formatted(until.isEmpty() ? "" : "until: '%s',".formatted(until)),
        "{}");
    putWithStatus(
        "ZookeeperBackup",
        name,
        "{clusterRef: {name: %s}, storage: {claimName: backups}}".formatted(name),
        "{taken: '%s', znodes: 10, size: %s}".formatted(hoursAfterStart(-5), backupSize));
  }

  private void createSchedule(String cluster, String pvcName, String reason, Instant since) {
    putWithStatus(
        "ZookeeperBackupSchedule",
        cluster + "-" + pvcName,
        "{clusterRef: {name: %s}, schedule: '0 1 * * *', continuous: true, storage: {claimName: %s}}"
            .formatted(cluster, pvcName),
        "{conditions: [{type: LogStored, status: '%s', reason: %s, message: '', lastTransitionTime: '%s'}]}"
            .formatted(reason.equals("LogStored") ? "True" : "False", reason, since));
  }

  private Resource<ZookeeperCluster> resource(String name) {
    return client.resources(ZookeeperCluster.class).inNamespace("default").withName(name);
  }

  private Map<String, String> annotations(String name) {
    return Objects.requireNonNullElse(
        resource(name).get().getMetadata().getAnnotations(), Map.of());
  }

  private CliRunner.Output restore(String name, String... options) {
    var arguments = new ArrayList<>(List.of("restore", name, "--backup", name));
    arguments.addAll(List.of(options));
    return cliRunner.run(arguments.toArray(String[]::new));
  }

  /** Runs the command with --yes, and answers its request as the operator would. */
  private CliRunner.Output restoreWithOperatorReply(String name, String reason, String message) {
    try (var thread = Executors.newVirtualThreadPerTaskExecutor()) {
      var command =
          CompletableFuture.supplyAsync(() -> restore(name, "--yes", "--timeout=1m"), thread);
      Eventually.holds("the request", () -> annotations(name).containsKey(Labels.RESTORE));
      writeStatus(name, reason, message);
      return command.join();
    }
  }

  /** The second word of the message is the subject. */
  private void writeStatus(String name, String reason, String message) {
    putWithStatus(
        "ZookeeperCluster",
        name,
        client.getKubernetesSerialization().asJson(resource(name).get().getSpec()),
        "{observedGeneration: %d, blocked: [{reason: %s, message: '%s', subject: %s}], conditions: [{type: Ready, status: 'False', reason: %2$s, message: '%3$s', lastTransitionTime: '%s'}]}"
            .formatted(
                resource(name).get().getMetadata().getGeneration(),
                reason,
                message,
                message.split(" ", 3)[1],
                start));
  }

  @Test
  void targetTimeNeedsALogArchiveInTheSameStorage() {
    createClusterWithBackup("unlogged", hoursAfterStart(1).toString(), "1Mi");
    createSchedule("unlogged", "elsewhere", "LogStored", start);

    var preview = restore("unlogged");

    assertThat(preview.exitCode()).isEqualTo(ExitCode.PROBLEMS);
    assertThat(preview.out()).contains("does not cover", "no ZookeeperBackupSchedule");
    assertThat(annotations("unlogged")).isEmpty();

    createSchedule("unlogged", "backups", "LogStored", start);
    assertThat(restore("unlogged").exitCode()).isZero();
  }

  @Test
  void targetTimeOutsideTheLogArchiveIsReported() {
    createClusterWithBackup("early", hoursAfterStart(-1).toString(), "1Mi");
    createSchedule("early", "backups", "LogStored", start);
    createClusterWithBackup("late", hoursAfterStart(3).toString(), "1Mi");
    createSchedule("late", "backups", "LogNotStored", hoursAfterStart(2));

    assertThat(restore("early").out()).contains("cannot start before");
    assertThat(restore("late").out())
        .contains("has stored no transactions since " + hoursAfterStart(2));
    assertThat(restore("late", "--yes", "--no-wait").exitCode()).as("the request remains").isZero();

    createSchedule("late", "backups", "LogNotStored", hoursAfterStart(4));
    assertThat(restore("late").exitCode()).isZero();
  }

  @Test
  void latestIsAcceptedWithAWarningAfterArchivingHasStopped() {
    createClusterWithBackup("latest", "Latest", "1Mi");
    createSchedule("latest", "backups", "LogNotStored", hoursAfterStart(2));

    var preview = restore("latest");

    assertThat(preview.exitCode()).as(preview.out()).isZero();
    assertThat(preview.out())
        .contains("WARNING", "is replayed")
        .doesNotContain("All later writes are lost");
  }

  @Test
  void backupThatIsNewerThanTheTargetOrTooLargeIsReported() {
    createClusterWithBackup("newer", hoursAfterStart(-6).toString(), "1Mi");
    createClusterWithBackup("large", "", "2Gi");

    assertThat(restore("newer", "--yes").exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(annotations("newer")).isEmpty();
    var large = restore("large");
    assertThat(large.exitCode()).isEqualTo(ExitCode.PROBLEMS);
    assertThat(large.out()).contains("2Gi", "increase spec.storage.data.size");
  }

  @Test
  void rejectedRequestIsWithdrawnAndPutsNoEarlierRequestBack() {
    createClusterWithBackup("rejected", "", "1Mi");
    resource("rejected")
        .edit(zk -> {
          zk.getMetadata().setAnnotations(Map.of(Labels.RECOVER_FROM, "rejected-1"));
          return zk;
        });

    var result =
        restoreWithOperatorReply("rejected", "BackupUnreadable", "backup rejected has a wrong key");

    assertThat(result.exitCode()).isEqualTo(ExitCode.PROBLEMS);
    assertThat(result.err()).contains("wrong key", "withdrawn");
    assertThat(annotations("rejected")).isEmpty();
  }

  @Test
  void rejectionCountsOnlyWhileItsRequestExists() {
    createClusterWithBackup("retried", "", "1Mi");
    writeStatus("retried", "BackupUnreadable", "backup retried has a wrong key");

    assertThat(restore("retried", "--yes", "--no-wait").exitCode()).isZero();
    assertThat(restore("retried").out()).contains("expected to reject", "wrong key");
  }

  @ParameterizedTest
  @CsvSource({
    "unreadable, BackupUnreadable, unreadable, false",
    "too-large, BackupTooLarge, too-large, false",
    "invalid, InvalidSpec, metadata.annotations.zookeeper.quorate.dev/restore, false",
    "remaining, BackupUnreadable, remaining, true"
  })
  void rejectionOfAnEarlierRequestDoesNotRejectTheNewOne(
      String name, String reason, String subject, boolean isRequested) {
    createClusterWithBackup(name, "", "1Mi");
    if (isRequested) {
      assertThat(restore(name, "--yes", "--no-wait").exitCode()).isZero();
    }
    writeStatus(name, reason, "the %s was rejected".formatted(subject));
    var out = new StringWriter();
    var writer = new PrintWriter(out, true);
    try (var thread = Executors.newVirtualThreadPerTaskExecutor()) {
      var command =
          CompletableFuture.supplyAsync(
              () ->
                  cliRunner.execute(
                      writer, writer, "restore", name, "--backup", name, "--yes", "--timeout=1m"),
              thread);
      Eventually.holds("the wait", () -> command.isDone() || out.toString().contains("Waiting"));
      assertThat(command).as(out.toString()).isNotDone();
      assertThat(annotations(name)).isEmpty();

      writeStatus(name, "QuorumAvailable", "no request");
      Eventually.holds("the request", () -> annotations(name).containsKey(Labels.RESTORE));
      writeStatus(name, "Recovering", "members stop");

      assertThat(command.join()).as(out.toString()).isZero();
    }
  }

  /** The operator would report the exit of that pod as the result of the new trial. */
  @Test
  void nothingIsRequestedWhileTheTrialPodOfAWithdrawnRequestExists() {
    createClusterWithBackup("leftover", "", "1Mi");
    client
        .resource(
            """
            apiVersion: v1
            kind: Pod
            metadata:
              name: leftover-restore-trial
              namespace: default
              labels: {app.kubernetes.io/managed-by: quorate, zookeeper.quorate.dev/cluster: leftover}
            spec: {containers: [{name: restore-trial, image: quorate}]}
            """)
        .create();

    var result = restore("leftover", "--yes", "--timeout=0s");

    assertThat(result.exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(result.err()).contains("Nothing was requested", "leftover-restore-trial");
    assertThat(annotations("leftover")).isEmpty();
  }

  @Test
  void passedTrialEndsTheWait() {
    createClusterWithBackup("passed", "", "1Mi");

    var result = restoreWithOperatorReply("passed", "Recovering", "every voter ends");

    assertThat(result.exitCode()).as(result.err()).isZero();
    assertThat(annotations("passed")).containsKey(Labels.RESTORE);
  }

  @Test
  void timeoutWithdrawsTheRequestAndIgnoresTheRejectionOfAnotherBackup() {
    createClusterWithBackup("slow", "", "1Mi");
    writeStatus("slow", "BackupUnreadable", "backup slow-2 has a wrong key");

    assertThat(restore("slow", "--yes", "--timeout", "soon").err()).contains("--timeout", "10m");
    assertThat(annotations("slow")).isEmpty();
    var result = restore("slow", "--yes", "--timeout", "0s");

    assertThat(result.exitCode()).isEqualTo(ExitCode.PROBLEMS);
    assertThat(result.err()).contains("has not started", "withdrawn").doesNotContain("wrong key");
    assertThat(annotations("slow")).isEmpty();
  }

  @Test
  void previewPromisesNoTrialForAStoppedEnsemble() {
    createClusterWithBackup("stopped", "", "2Gi");
    assertThat(restore("stopped").out())
        .contains("A trial pod first checks", "run the trial anyway");

    resource("stopped")
        .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"stopped\":true}}");

    assertThat(restore("stopped").out())
        .contains("No trial pod checks the backup", "The restore is expected to fail")
        .doesNotContain("A trial pod", "The trial pod", "run the trial");
    assertThat(restore("stopped", "--yes", "--wait").exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(annotations("stopped")).isEmpty();
  }

  @Test
  void previewDoesNotPromiseToKeepEphemeralData() {
    putWithStatus(
        "ZookeeperCluster",
        "scratch",
        "{storage: {type: Ephemeral, acknowledgeDataLoss: true}, restoreFrom: {storage: {claimName: backups}}}",
        "{}");
    createClusterWithBackup("scratch", "", "1Mi");

    assertThat(restore("scratch").out())
        .contains("even if you cancel", "kubectl zk backup scratch")
        .doesNotContain("at least a week");
  }
}
