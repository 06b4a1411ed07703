package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests {@code wait} and {@code --wait} without an operator, so the status never reacts. */
@Tag("slow")
class WaitCommandTest {
  private static final PatchContext MERGE = PatchContext.of(PatchType.JSON_MERGE);

  @AutoClose private ApiServerFixture served;
  @TempDir private Path folder;
  private CliRunner cliRunner;

  private void createCluster(String situation) throws IOException {
    var fixture =
        ClusterFactsFixture.of(situation).healthy().withStatusField("observedGeneration", "1");
    served = new ApiServerFixture().withCrds().withCluster("default", "zk", fixture);
    cliRunner =
        CliRunner.using(
            served.kubeconfig(folder), Clock.systemUTC(), CliCommandsTest.UNREACHABLE_ROUTES);
  }

  private Resource<Pod> pod(String name) {
    return served.client().pods().inNamespace("default").withName(name);
  }

  private void assertStillWaits(String progress, String... command) {
    var output = cliRunner.run(command);
    assertThat(output.out()).contains("Waiting: " + progress);
    assertThat(output.err()).contains("timeout has expired");
    assertThat(output.exitCode()).isEqualTo(ExitCode.PROBLEMS);
  }

  @Test
  void readyEnsembleEndsTheWaitAtOnce() throws IOException {
    createCluster("ready");
    var output = cliRunner.run("wait", "zk", "--timeout=0s");

    assertThat(output.exitCode()).as(output.out()).isZero();
    assertThat(output.out()).contains("no change is pending");
    assertThat(cliRunner.run("wait", "other").exitCode()).isEqualTo(ExitCode.ERROR);
  }

  @ParameterizedTest
  @CsvSource({
    "restart zk --wait --timeout=0s, zk-0",
    "restart zk --member zk-2 --wait --timeout=0s, zk-2"
  })
  void readyFromBeforeTheRequestDoesNotCount(String command, String pod) throws IOException {
    createCluster("ready");

    assertStillWaits(pod + " is yet to be", command.split(" ", -1));
    assertStillWaits(pod + " is yet to be", "wait", "zk", "--timeout=0s");
  }

  @Test
  void replacementIsAwaitedUntilATimeoutWithdrawsIt() throws IOException {
    createCluster("ready");
    cliRunner.run("replace", "zk", "--member", "zk-2", "--yes");
    assertStillWaits("zk-2 is yet to be", "wait", "zk", "--timeout=0s");

    assertStillWaits(
        "zk-2 is yet to be", "replace zk --member zk-2 --yes --wait --timeout=0s".split(" ", -1));

    assertThat(cliRunner.run("wait", "zk", "--timeout=0s").exitCode()).isZero();
  }

  @Test
  void readyFromBeforeARolloutRestartDoesNotCount() throws IOException {
    createCluster("ready");
    var statefulSet =
        """
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: zk, namespace: default, labels: {app.kubernetes.io/managed-by: quorate, %s: zk}}
        spec:
          selector: {matchLabels: {app: zk}}
          template:
            metadata: {labels: {app: zk}, annotations: {%s: now}}
            spec: {containers: [{name: zookeeper, image: zookeeper}]}
        """
            .formatted(Labels.CLUSTER, Labels.RESTARTED_AT);
    served.client().resource(statefulSet).create();

    assertStillWaits("zk-0 is yet to be", "wait", "zk", "--timeout=0s");
  }

  @Test
  void readyOfAnEarlierGenerationDoesNotCount() throws IOException {
    createCluster("ready");
    served
        .client()
        .resources(ZookeeperCluster.class)
        .inNamespace("default")
        .withName("zk")
        .patch(MERGE, "{\"spec\": {\"replicas\": 5}}");

    assertStillWaits("the operator has not reconciled", "wait", "zk", "--timeout=0s");
  }

  @ParameterizedTest
  @CsvSource({"paused, Paused", "invalid-while-serving, InvalidSpec"})
  void haltedEnsembleFailsAtOnce(String situation, String reason) throws IOException {
    createCluster(situation);
    var output = cliRunner.run("wait", "zk", "--timeout=1m");

    assertThat(output.exitCode()).isEqualTo(ExitCode.PROBLEMS);
    assertThat(output.err()).contains("still requested. " + reason, "kubectl zk doctor zk");
  }

  @Test
  void requestMayRemedyAnEarlierStall() throws IOException {
    createCluster("progress-deadline-exceeded");

    assertStillWaits("", "replace", "zk", "--member", "zk-2", "--yes", "--wait", "--timeout=0s");
  }

  @Test
  void finishedRequestSucceedsAlthoughAnEarlierStallRemains() throws IOException {
    createCluster("volumes-of-another-class");
    var replacement = pod("zk-2").get();
    var status = replacement.getStatus();
    var command = startRestartOfZk2();

    pod("zk-2").withGracePeriod(0).delete();
    replacement.getMetadata().setUid(null);
    replacement.getMetadata().setResourceVersion(null);
    var created = served.client().resource(replacement).create();
    created.setStatus(status);
    served.client().resource(created).updateStatus();

    assertThat(command.join().out()).contains("finished", "still stalled: VolumeClassDiffers");
    assertThat(command.join().exitCode()).isZero();
  }

  @Test
  void canceledRequestIsAFailure() throws IOException {
    createCluster("ready");
    var command = startRestartOfZk2();
    pod("zk-2").patch(MERGE, "{\"metadata\": {\"annotations\": null}}");

    assertThat(command.join().exitCode()).isEqualTo(ExitCode.PROBLEMS);
    assertThat(command.join().err()).contains("canceled");
  }

  private CompletableFuture<CliRunner.Output> startRestartOfZk2() {
    var command =
        CompletableFuture.supplyAsync(
            () -> cliRunner.run("restart", "zk", "--member", "zk-2", "--wait", "--timeout=1m"),
            Thread::startVirtualThread);
    Eventually.holds(
        "the request",
        () -> pod("zk-2").get().getMetadata().getAnnotations().containsKey(Labels.RESTART));
    return command;
  }
}
