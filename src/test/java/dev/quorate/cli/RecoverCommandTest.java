package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.ensemble.state.health.MemberExitCode;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which member {@code recover} chooses if no member's container is running. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class RecoverCommandTest {
  private final ApiServerFixture served = new ApiServerFixture();
  private CliRunner cli;

  @BeforeAll
  void installCrds(@TempDir Path folder) throws IOException {
    cli = CliRunner.using(served.withCrds().kubeconfig(folder));
  }

  @AfterAll
  void closeServer() {
    served.close();
  }

  /** Creates an ensemble in which only one voter has a pod, whose server keeps exiting. */
  private void createEnsemble(String name, int replicas, int ordinal, String exitMessage) {
    var client = served.client();
    client
        .resource(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: ZookeeperCluster
            metadata: {name: %s, namespace: default}
            spec: {replicas: %d, storage: {data: {size: 1Gi}}}
            """
                .formatted(name, replicas))
        .create();
    var pod =
        Yaml.parse(
            Pod.class,
            """
            metadata:
              name: %s-%s
              namespace: default
              labels: {app.kubernetes.io/managed-by: quorate, zookeeper.quorate.dev/cluster: %s, zookeeper.quorate.dev/role: voter}
            spec: {containers: [{name: zookeeper, image: zookeeper}]}
            status:
              containerStatuses:
                - name: zookeeper
                  state: {waiting: {reason: CrashLoopBackOff}}
                  lastState: {terminated: {exitCode: %s, message: %s}}
            """,
            name,
            ordinal,
            name,
            MemberExitCode.NOBODY_TO_JOIN.code(),
            exitMessage);
    pod.setMetadata(client.resource(pod).create().getMetadata());
    client.resource(pod).updateStatus();
  }

  @Test
  void onlyMemberIsChosenWithoutReadingItsData() {
    createEnsemble("single", 1, 0, "the volume is damaged");

    assertThat(cli.run("recover", "single").out()).contains("from the data of single-0");
  }

  @Test
  void previewDoesNotPromiseToCloseSessionsWithoutTheSyncGuard() {
    createEnsemble("unguarded", 1, 0, "the volume is damaged");
    assertThat(cli.run("recover", "unguarded").out()).contains("sessions are closed");

    var resource =
        served
            .client()
            .resources(ZookeeperCluster.class)
            .inNamespace("default")
            .withName("unguarded")
            .get();
    resource.setStatus(
        Yaml.parse(
            ZookeeperClusterStatus.class,
            "problems: [{rule: SyncGuardInactive, member: unguarded-0}]"));
    served.client().resource(resource).updateStatus();

    assertThat(cli.run("recover", "unguarded").out())
        .contains("sessions may survive")
        .doesNotContain("sessions are closed");
  }

  @Test
  void onlyMemberWithAnEmptyVolumeIsNotChosen() {
    createEnsemble("empty", 1, 0, "the volume is empty");

    assertThat(cli.run("recover", "empty").err()).contains("No member has readable data");
  }

  @Test
  void setAsideDataOfAMemberThatCannotStartIsShownAndCanBeChosen() {
    var directory = "set-aside-20260101T000000Z";
    createEnsemble(
        "aside", 3, 0, "'The volume has set-aside data: %s. To see'".formatted(directory));

    var preview = cli.run("recover", "aside", "--yes");
    assertThat(preview.exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(preview.out()).contains("aside-0/" + directory);
    assertThat(preview.err()).endsWith("--from aside-0/%s%n".formatted(directory));

    assertThat(cli.run("recover", "aside", "--from", "aside-0/" + directory, "--yes").exitCode())
        .isZero();
    var resource =
        served
            .client()
            .resources(ZookeeperCluster.class)
            .inNamespace("default")
            .withName("aside")
            .get();
    assertThat(resource.getMetadata().getAnnotations().get(Labels.RECOVER_FROM))
        .startsWith("aside-0 %s ".formatted(directory));
  }

  @ParameterizedTest
  @CsvSource({"true, is stopped", "false, No member has a pod"})
  void ensembleWithoutPodsIsNotSaidToHaveNoData(boolean stopped, String cause) {
    String name = "stopped-" + stopped;
    served
        .client()
        .resource(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: ZookeeperCluster
            metadata: {name: %s, namespace: default}
            spec: {stopped: %s, storage: {data: {size: 1Gi}}}
            """
                .formatted(name, stopped))
        .create();

    var errors =
        List.of(
            cli.run("recover", name, "--from", name + "-0").err(), cli.run("recover", name).err());

    assertThat(errors)
        .allSatisfy(error ->
            assertThat(error)
                .contains(cause, "no volume could be inspected")
                .doesNotContain("Restore a backup"));
  }

  @Test
  void malformedDirectoryIsRejected() {
    createEnsemble("typo", 3, 0, "the volume is damaged");

    assertThat(cli.run("recover", "typo", "--from", "typo-0/version-2").err())
        .contains("--from", "POD/set-aside-TIME");
  }

  /** The voters without a pod may have newer data on their volumes. */
  @ParameterizedTest
  @ValueSource(strings = {"the volume is empty", "the volume is damaged"})
  void memberOfALargerEnsembleMustBeNamed(String exitMessage) {
    var name = exitMessage.replace(' ', '-');
    createEnsemble(name, 3, 1, exitMessage);

    var result = cli.run("recover", name, "--yes");

    assertThat(result.exitCode()).as(result.out()).isEqualTo(ExitCode.ERROR);
    assertThat(result.err()).contains(name + "-0 (it has no pod)", "name it with --from");
    assertThat(cli.run("recover", name, "--from", name + "-0").out())
        .contains("from the data of %s-0".formatted(name));
  }

  @Test
  void memberWithoutItsLogVolumeIsNotChosen() {
    createEnsemble("no-log", 1, 0, "the transaction logs are lost");

    var result = cli.run("recover", "no-log", "--yes");

    assertThat(result.exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(result.out()).contains("salvage");
    assertThat(cli.run("recover", "no-log", "--from", "no-log-0").exitCode())
        .isEqualTo(ExitCode.ERROR);
  }
}
