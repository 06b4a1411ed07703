package dev.quorate.scenario.cli;

import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.UserShell;
import dev.quorate.testing.Manifests;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs every answer in the table of docs/how-to/README.md as written, with values for its
 * placeholders, and checks the result. All changes that restart members are requested together, so
 * that members restart only once.
 */
@Tag("cli")
class CommonTasksIT extends EnsembleTestBase {
  private static final String INITIAL_VERSION = "3.9.5";
  private static final String NEW_VERSION = "3.9.7";

  @TempDir private Path folder;

  private UserShell shell;
  private final Map<String, Check> checks = new LinkedHashMap<>();

  /** Something that a user does. */
  @FunctionalInterface
  private interface Step {
    void run(TaskRow row) throws Exception;
  }

  /**
   * How one answer is tested.
   *
   * @param action runs first
   * @param verification runs after the first step of all other answers, in the order of the table
   */
  private record Check(Step action, Step verification) {}

  @BeforeEach
  void startEnsembleWithData() throws Exception {
    useCluster(RunningCluster.withoutOperator("common-tasks"));
    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    shell = UserShell.create(folder, cluster.local().kubeconfig());
    shell.apply(Manifests.ensemble(ZK, 3).replace(Manifests.VERSION, INITIAL_VERSION));
    user.awaitReady(ZK);
    var client = liveMembers.connect();
    client.create("/kept", new byte[0], OPEN_ACL_UNSAFE, PERSISTENT);
    client.close();
  }

  @Test
  void everyQuickAnswerWorks() throws Exception {
    addConnectionChecks();
    addSettingsChecks();
    addMemberChecks();
    addDataChecks();
    var rows = TaskRow.readTableUnder("## Quick answers", Path.of("docs/how-to/README.md"));
    assertThat(checks.keySet())
        .as("tasks that are tried here, and those in the table")
        .containsExactlyInAnyOrderElementsOf(rows.keySet());
    for (var row : rows.values()) {
      checks.get(row.task()).action().run(row);
    }
    user.awaitReady(ZK);
    for (var row : rows.values()) {
      checks.get(row.task()).verification().run(row);
    }
  }

  private void addCheck(String task, Step action, Step verification) {
    checks.put(task, new Check(action, verification));
  }

  private void addCheck(String task, Step verification) {
    addCheck(task, _ -> {}, verification);
  }

  private void patch(String yaml) throws IOException {
    shell.runOrFail("kubectl patch zkc zk --type=merge -p '%s'".formatted(yaml));
  }

  /** Waits until the command's output matches the pattern. */
  private void awaitText(String command, String pattern) {
    cluster.await(() -> assertThat(shell.run(command).text()).containsPattern(pattern));
  }

  /** Waits until the column for {@code status.version} shows the version. */
  private void awaitReportedVersion(String version) {
    awaitText("kubectl get zkc zk", " " + version + " ");
  }

  private void addConnectionChecks() {
    addCheck(
        "Connect Kafka, Solr or another client",
        row -> {
          var address = row.firstCodeStartingWith("zk-client:").split(":", 2);
          awaitText("kubectl get svc " + address[0], " " + address[1] + "[:/]");
          awaitText(
              "kubectl get cm %s -o yaml".formatted(row.firstCodeStartingWith("zk-con")),
              "connectString: .*:2181");
        });
    addCheck(
        "Give an application credentials and a private znode (ACL)",
        row -> {
          assertThat(row.answer()).contains("`ZookeeperUser`", "`ZookeeperZnode`");
          shell.apply(
              Manifests.user("default", "orders", "Password")
                  + "---\n"
                  + Manifests.znode("default", "orders", "owner: orders"));
        },
        _ -> awaitText("kubectl get secret orders-zookeeper -o yaml", "password: .+"));
    addCheck(
        "Open a ZooKeeper shell (zkCli) from your machine",
        row -> {
          assertThat(shell.runOrFail(row.command() + " ls /")).contains("kept");
          assertPortForwardStarts(row.firstCodeStartingWith("kubectl zk port-forward"));
        });
    addCheck(
        "Expose the ensemble outside Kubernetes",
        row -> patch(row.toPatch("clientService")),
        _ -> awaitText("kubectl get svc zk-client", "LoadBalancer"));
  }

  /** Uses a free port, because other processes may run on this machine. */
  private void assertPortForwardStarts(String command) throws IOException {
    var forwarding = shell.start("exec " + command + " --port=0");
    try (var output = forwarding.inputReader(StandardCharsets.UTF_8)) {
      assertThat(output.readLine()).matches("Forwarding from 127\\.0\\.0\\.1:\\d+ to zk\\..*");
    } finally {
      forwarding.destroy();
    }
  }

  private void addSettingsChecks() {
    addCheck(
        "Set a zoo.cfg key",
        row -> patch(row.toPatch("config")),
        _ -> awaitText("kubectl exec zk-0 -- cat /data/conf/zoo.cfg", "maxClientCnxns=200"));
    addCheck(
        "Change the image registry, memory, zones, sidecars or log level",
        _ -> {
          var common =
              TaskRow.readTableUnder("## Common settings", Path.of("docs/how-to/configure.md"));
          assertThat(common).containsKeys("Private registry", "Memory", "Three zones", "Sidecar");
          patch(common.get("Log level").toPatch("logging: {loggers"));
        },
        _ ->
            awaitText("kubectl exec zk-0 -- cat /data/conf/logback.xml", "quorum\" level=\"DEBUG"));
    // There is only one node pool here. NodePoolE2E moves the members between real nodes.
    addCheck(
        "Move to another node pool",
        row -> {
          assertThat(row.answer()).contains("`spec.pod.nodeSelector`");
          patch("spec: {pod: {nodeSelector: {kubernetes.io/os: linux}}}");
        },
        _ -> awaitText("kubectl get pod zk-0 -o yaml", "kubernetes.io/os: linux"));
    addCheck(
        "Enable TLS and mTLS",
        row ->
            shell.apply(
                Manifests.ensemble(
                    "secure",
                    1,
                    row.firstCodeStartingWith("spec.tls").substring("spec.".length()))),
        _ ->
            cluster.await(
                "encryption", () -> user.condition("secure", "Encrypted").startsWith("True")));
    addCheck(
        "Pause reconciliation",
        row -> {
          shell.runOrFail(row.command());
          cluster.await("a pause", () -> user.condition(ZK, "Paused").startsWith("True"));
          shell.runOrFail(row.command().replace("true", "false"));
          user.awaitReady(ZK);
        });
  }

  private void addMemberChecks() {
    var before = new TreeMap<String, String>();
    addCheck(
        "Find out why the ensemble is not Ready",
        row -> {
          cluster.await(
              "nothing is wrong", () -> user.condition(ZK, "DiagnosisClear").startsWith("True"));
          cluster.await("the command agrees", () -> shell.run(row.command()).exitCode() == 0);
          awaitText(row.firstCodeStartingWith("kubectl describe"), "EnsembleReady");
        });
    addCheck(
        "Scale up or down",
        row -> shell.runOrFail(row.command()),
        _ -> awaitText("kubectl get zkc zk", "5/5"));
    addCheck(
        "Upgrade or downgrade ZooKeeper",
        row -> {
          awaitReportedVersion(INITIAL_VERSION);
          shell.runOrFail(row.command().replace("<version>", NEW_VERSION));
        },
        _ -> awaitReportedVersion(NEW_VERSION));
    addCheck(
        "Start a rolling restart",
        row -> {
          before.putAll(uids("pods"));
          shell.runOrFail(row.command());
        },
        _ ->
            cluster.await(() ->
                assertThat(uids("pods").values()).doesNotContainAnyElementsOf(before.values())));
    addCheck(
        "Replace a member and delete its PVCs",
        row -> {
          var volume = uids("pvc").get("data-zk-2");
          shell.runOrFail(row.command());
          cluster.await(
              () -> assertThat(uids("pvc").get("data-zk-2")).isNotNull().isNotEqualTo(volume));
          user.awaitReady(ZK);
        });
  }

  /** Returns the UIDs of the ensemble's objects of the given kind, by name. */
  private Map<String, String> uids(String kind) throws IOException {
    var lines =
        shell.runOrFail(
            "kubectl get %s -l zookeeper.quorate.dev/cluster=zk -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.uid}{\"\\n\"}{end}'"
                .formatted(kind));
    var uids = new TreeMap<String, String>();
    lines.lines().map(line -> line.split(" ")).forEach(words -> uids.put(words[0], words[1]));
    return uids;
  }

  private void addDataChecks() {
    addCheck(
        "Migrate from another operator or Helm chart",
        row ->
            assertThat(shell.run(row.command()).text())
                .contains("Quorate already manages zk in namespace default"));
    addCheck(
        "Resize the PVCs",
        row ->
            shell.runOrFail(row.command().replace("<size>", "20Gi").replace("<max-size>", "40Gi")),
        _ -> awaitText("kubectl get pvc data-zk-0", "20Gi"));
    addCheck(
        "Back up every night, and restore",
        row -> {
          assertThat(row.answer()).contains("`ZookeeperBackupSchedule`", "`spec.restoreFrom`");
          shell.apply(BACKUPS);
          awaitText("kubectl get zkschedule nightly", "True +BackupsAsScheduled");
          awaitText("kubectl get zkbackup today", "True +BackupCompleted");
          shell.apply(
              Manifests.ensemble(
                  "copy", 1, "restoreFrom: {storage: {claimName: backups, path: default/zk}}"));
          user.awaitReady("copy");
          assertThat(shell.runOrFail("kubectl zk shell copy ls /")).contains("kept");
        });
    addCheck(
        "Recover after losing a majority of the volumes",
        row -> {
          var rejected = shell.run(row.command());
          assertThat(rejected.text()).contains("zk has a quorum, so there is nothing to recover.");
        });
    // There is no Prometheus here. Another test checks that page with a real one.
    addCheck(
        "Send alerts to Slack",
        row ->
            assertThat(row.answer())
                .contains("(monitoring.md#send-alerts-to-slack-with-alertmanager)"));
    addCheck(
        "Delete the ensemble and keep its PVCs",
        row -> {
          for (var command : row.commands()) {
            shell.runOrFail(command);
          }
          cluster.await("no member", () -> liveMembers.pods().isEmpty());
          assertThat(uids("pvc")).containsKeys("data-zk-0", "data-zk-1", "data-zk-2");
        });
  }

  private static final String BACKUPS =
      """
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata: {name: backups}
      spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
      ---
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperBackupSchedule
      metadata: {name: nightly}
      spec: {clusterRef: {name: zk}, schedule: "0 1 * * *", storage: {claimName: backups}}
      ---
      """
          + Manifests.backup("default", "today");
}
