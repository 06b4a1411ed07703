package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.local.api.subresource.PodRuntime;
import dev.quorate.testing.RequiresLinux;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests what {@code recover} concludes from the files of running members with ephemeral storage.
 */
@Tag("slow")
@RequiresLinux
class RecoverSurveyTest implements PodRuntime {
  @AutoClose private final ApiServerFixture served = new ApiServerFixture();
  @TempDir private Path folder;
  private CliRunner cli;

  @BeforeEach
  void createEnsembleWithEmptyVoters() throws IOException {
    cli = CliRunner.using(served.withCrds().kubeconfig(folder));
    served.server().setPodRuntime(this);
    served
        .client()
        .resource(
            """
            apiVersion: zookeeper.quorate.dev/v1beta1
            kind: ZookeeperCluster
            metadata: {name: zk, namespace: default}
            spec: {storage: {type: Ephemeral, acknowledgeDataLoss: true}}
            """)
        .create();
    for (int ordinal = 0; ordinal < 3; ordinal++) {
      createPod("zk-" + ordinal, "voter", ordinal + 1);
    }
  }

  @Test
  void podsMayBeDeletedIfAllAreEmpty() throws IOException {
    createPod("zk-observer-0", "observer", 101);

    assertThat(cli.run("recover", "zk").err()).contains("kubectl delete pod");
  }

  @Test
  void filesThatTheCommandCannotLoadDoNotCountAsAnEmptyVolume() throws IOException {
    Files.writeString(folder.resolve("zk-1/version-2/snapshot.0"), "unknown format");

    assertThat(cli.run("recover", "zk").err())
        .contains("may have intact data: zk-1")
        .doesNotContain("kubectl delete");
    assertThat(cli.run("recover", "zk", "--from", "zk-1").exitCode()).isZero();
  }

  @Test
  void observerWithTheLastCopyIsNotDeleted() throws IOException {
    createPod("zk-observer-0", "observer", 101);
    writeSnapshot("zk-observer-0", 1);

    assertThat(cli.run("recover", "zk").err())
        .contains("--from zk-observer-0")
        .doesNotContain("kubectl delete");
    assertThat(
            cli.run("backup", "zk", "--from", "zk-observer-0", "--file", folder + "/copy.gz").out())
        .contains("verified")
        .doesNotContain("Warning");
  }

  @Test
  void backupOfDivergentDataNamesTheChecksThatItSkips() throws IOException {
    writeSnapshot("zk-1", 1);
    reportStatus("blocked: [{reason: DataDiverged, member: zk-1, message: m}]");

    assertThat(cli.run("backup", "zk", "--from", "zk-1", "--file", folder + "/copy.gz").out())
        .contains("Warning:", "digests and parent znodes were not checked");
  }

  @Test
  void quarantinedMemberIsChosenOnlyByName() throws IOException {
    writeSnapshot("zk-0", 1);
    writeSnapshot("zk-1", 2);
    assertThat(cli.run("recover", "zk").out()).contains("from the data of zk-1");

    Files.writeString(folder.resolve("quarantine"), "2=volume\n");

    assertThat(cli.run("recover", "zk").out()).contains("from the data of zk-0", "quarantined");
    assertThat(cli.run("recover", "zk", "--from", "zk-1").out()).contains("from the data of zk-1");
  }

  /** If the chosen member cannot start, the user has to choose a different one. */
  @Test
  void previewComparesTheMembersDuringARecovery() throws IOException {
    writeSnapshot("zk-1", 7);
    reportCondition("Ready", "False", "Recovering");

    assertThat(cli.run("recover", "zk").out())
        .contains("already running")
        .containsPattern("zk-1 +7 ");
  }

  /** The operator may have been on one of the lost nodes. */
  @Test
  void quorumInTheStatusIsNotPresentedAsCertain() {
    reportCondition("QuorumAvailable", "True", "QuorumAvailable");

    assertThat(cli.run("recover", "zk").err())
        .contains("the operator may be down", "kubectl zk doctor zk");
  }

  private void reportCondition(String type, String status, String reason) {
    reportStatus(
        "conditions: [{type: %s, status: '%s', reason: %s, message: '', lastTransitionTime: '2026-01-01T00:00:00Z'}]"
            .formatted(type, status, reason));
  }

  private void reportStatus(String fields) {
    var cluster =
        Yaml.parse(
            ZookeeperCluster.class,
            """
            metadata: {name: zk, namespace: default, annotations: {zookeeper.quorate.dev/recover-from: zk-0}}
            spec: {storage: {type: Ephemeral, acknowledgeDataLoss: true}}
            status: {%s}
            """,
            fields);
    cluster.setMetadata(served.client().resource(cluster).update().getMetadata());
    served.client().resource(cluster).updateStatus();
  }

  private void createPod(String name, String role, int id) throws IOException {
    Files.createDirectories(folder.resolve(name).resolve("version-2"));
    Files.writeString(folder.resolve(name).resolve("myid"), id + "\n");
    var pod =
        Yaml.parse(
            Pod.class,
            """
            metadata:
              name: %s
              namespace: default
              labels: {app.kubernetes.io/managed-by: quorate, zookeeper.quorate.dev/cluster: zk, zookeeper.quorate.dev/role: %s}
            spec: {containers: [{name: zookeeper, image: zookeeper}]}
            status: {phase: Running, containerStatuses: [{name: zookeeper, state: {running: {}}}]}
            """,
            name,
            role);
    pod.setMetadata(served.client().resource(pod).create().getMetadata());
    served.client().resource(pod).updateStatus();
  }

  private void writeSnapshot(String pod, int epoch) throws IOException {
    var volume = folder.resolve(pod);
    var files = new FileTxnSnapLog(volume.toFile(), volume.toFile());
    files.save(new DataTree(), new ConcurrentHashMap<>(), true);
    files.close();
    Files.writeString(volume.resolve("version-2/currentEpoch"), Integer.toString(epoch));
  }

  @Override
  public Optional<Process> exec(
      String namespace, String pod, String container, List<String> command) throws IOException {
    var process = new ProcessBuilder(command);
    process.environment().put("QUORATE_DATA_DIR", folder.resolve(pod).toString());
    process.environment().put("QUORATE_MEMBERSHIP_DIR", folder.toString());
    return Optional.of(process.start());
  }

  @Override
  public Optional<Path> findLogFile(
      String namespace, String pod, String container, boolean previous) {
    return Optional.empty();
  }
}
