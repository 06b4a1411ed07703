package dev.quorate.e2e.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.scenario.DivergentData;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.SessionProbe;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** A voter of a running ensemble diverges under client load, and its pod terminates slowly. */
@Tag("node")
class DataDivergenceE2E extends NodeTestBase {
  @Test
  void divergentVoterGetsNoClientsUntilItIsReplaced(@TempDir Path copy, TestReporter reporter)
      throws Exception {
    setUpInNamespace("e2e-divergence");
    zk.apply(TestEnvironment.threeMemberManifest());
    zk.awaitReady();
    var victim = zk.followers().getFirst();
    addZnodeToFilesOf(victim, copy);
    load = ClientLoad.start(zk::addresses);
    var start = Instant.now();

    try (var _ = new SlowlyTerminatingPod(cluster, namespace(), victim)) {
      zk.exec(victim, "kill -TERM 1");
    }
    zk.awaitCondition("Ready", "False DataDiverged");
    reporter.publishEntry("Ready after " + formatElapsed(start), zk.message("Ready"));
    assertThat(SessionProbe.isRejected(zk.addresses().get(victim))).isTrue();
    assertThat(zk.modes()).containsExactlyInAnyOrder("leader", "follower", "follower");
    assertThat(
            kubectl(
                    "get",
                    "endpointslices",
                    "-l=kubernetes.io/service-name=zk-client",
                    "-o=jsonpath={.items[*].endpoints[?(@.conditions.ready==true)].targetRef.name}")
                .split(" ", -1))
        .hasSize(2)
        .doesNotContain(victim);

    var cli = CliRunner.using(cluster.kubeconfig());
    var saved =
        cli.run("backup", "zk", "-n", namespace(), "--from", victim, "--file", copy + "/saved.gz");
    assertThat(saved.exitCode()).as(saved.err()).isZero();
    assertThat(OfflineDatabase.loadFromBackup(copy.resolve("saved.gz")).children("/"))
        .contains("never-written");
    var replaced = cli.run("replace", "zk", "-n", namespace(), "--member", victim, "--yes");
    assertThat(replaced.exitCode()).as(replaced.err()).isZero();
    zk.awaitReady();

    assertThat(SessionProbe.isRejected(zk.addresses().get(victim))).isFalse();
    reporter.publishEntry("duration", load.formatTimings(start));
    load.assertGuaranteesKept(reporter);
  }

  /** The member loads the changed snapshot at its next start. */
  private void addZnodeToFilesOf(String member, Path copy) throws IOException {
    var files = copy.resolve("version-2");
    kubectl("cp", member + ":/data/version-2", files.toString());
    DivergentData.addZnode(copy);
    var snapshot = new FileSnap(files.toFile()).findMostRecentSnapshot();
    kubectl("cp", snapshot.toString(), member + ":/data/version-2/" + snapshot.getName());
  }
}
