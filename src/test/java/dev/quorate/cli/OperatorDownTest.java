package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.command.ExitCode;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs {@code status} and {@code doctor} on an ensemble whose healthy status is not updated. */
@Tag("slow")
class OperatorDownTest {
  /** There is no such recording, so the server does not answer. */
  private static final String SILENT = "silent";

  private static final String ELECTING = "out-of-quorum";

  @AutoClose private final ApiServerFixture served = new ApiServerFixture();
  @TempDir private Path folder;

  private CliRunner startVoters(String... recordings) throws IOException {
    served
        .withCrds()
        .withCluster(
            "default",
            "zk",
            ClusterFactsFixture.of("ready").withProblem("{rule: ClientsMissing, level: Warning}"));
    var servers = new FakeServers(served);
    var labels = new HashMap<>(Labels.clusterSelector("zk"));
    labels.put(Labels.ROLE, "voter");
    for (int i = 0; i < recordings.length; i++) {
      servers.start("zk-" + i, labels, recordings[i]);
    }
    return CliRunner.using(served.kubeconfig(folder), Clock.systemUTC(), servers);
  }

  private void createLease(String holder) {
    served
        .withNamespace("quorate-system")
        .client()
        .resource(
            """
            apiVersion: coordination.k8s.io/v1
            kind: Lease
            metadata: {name: quorate, namespace: quorate-system}
            spec: {leaseDurationSeconds: 600, holderIdentity: '%s'}
            """
                .formatted(holder))
        .create();
  }

  /** The node controller changes only the Ready condition. The containers still appear ready. */
  private void loseNodeOf(String name) {
    var pod = served.client().pods().inNamespace("default").withName(name).get();
    pod.getStatus()
        .setConditions(
            List.of(
                Yaml.parse(PodCondition.class, "{type: Ready, status: 'False'}"),
                Yaml.parse(PodCondition.class, "{type: ContainersReady, status: 'True'}")));
    served.client().resource(pod).updateStatus();
  }

  private static void assertLeadsWith(CliRunner.Output output, String finding) {
    assertThat(output.out().lines().findFirst().orElse(output.err()))
        .contains(finding, "status out of date");
    assertThat(output.out())
        .doesNotContain("healthy", "Reconciling")
        .containsSubsequence("Last known status, written ", "ClientsMissing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "doctor"})
  void lostNodesAreAnOutageEvenIfTheLeaseCannotBeChecked(String command) throws IOException {
    var cli = startVoters(ELECTING, SILENT, SILENT);
    loseNodeOf("zk-1");
    loseNodeOf("zk-2");

    assertLeadsWith(
        cli.run(command, "zk"), "no quorum (voters: 1 of 3 answering, 0 serving, 2 needed)");
    assertThat(cli.run(command, "zk", "-o", "json").out()).contains("\"quorum\" : \"LOST\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"status", "doctor"})
  void servingEnsembleWithoutAnOperatorHasAQuorum(String command) throws IOException {
    var cli = startVoters("follower", "leader", SILENT);
    createLease("");

    assertLeadsWith(
        cli.run(command, "zk"), "quorum available (voters: 2 of 3 answering, 2 serving");
  }

  /** A leader keeps its role for some seconds after it has lost its followers. */
  @ParameterizedTest
  @ValueSource(strings = {"leader", ELECTING})
  void silentMajorityIsReportedBeforeThePodsAndTheLeaseShowIt(String survivor) throws IOException {
    var cli = startVoters(survivor, SILENT, SILENT);
    createLease("quorate-0");

    assertLeadsWith(cli.run("status", "zk"), "quorum not confirmed (voters: 1 of 3 answering");
  }

  @Test
  void votersThatCannotBeQueriedProveNoOutage() throws IOException {
    var cli = startVoters(SILENT, SILENT, SILENT);
    createLease("");

    var doctor = cli.run("doctor", "zk");
    assertLeadsWith(doctor, "quorum not confirmed");
    assertThat(doctor.exitCode()).isEqualTo(ExitCode.PROBLEMS);
  }

  /** The members may serve while the control plane has lost contact with all nodes. */
  @Test
  void unreachableNodesAloneProveNoOutage() throws IOException {
    var cli = startVoters(SILENT, SILENT, SILENT);
    List.of("zk-0", "zk-1", "zk-2").forEach(this::loseNodeOf);

    assertLeadsWith(cli.run("doctor", "zk"), "quorum not confirmed (voters: 0 of 3 answering");
  }

  @Test
  void listShowsNoQuorumFromAnOutdatedStatus() throws IOException {
    var cli = startVoters();
    createLease("");

    assertThat(cli.run("status").out()).contains("out of date").doesNotContain("3/3");
  }
}
