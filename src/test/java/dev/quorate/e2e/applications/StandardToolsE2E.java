package dev.quorate.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.StandardTools;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.testing.CodeBlock;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.client.FourLetterWordMain;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the tools and client libraries that people already use, on a real node. */
@Tag("applications")
class StandardToolsE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-tools";

  @BeforeAll
  void startEnsemble() throws IOException {
    setUpInNamespace(NAMESPACE);
    zk.apply(TestEnvironment.threeMemberManifest());
    zk.awaitReady();
    for (var subresource : new String[] {"portforward", "exec"}) {
      kubectl(
          "create",
          "role",
          subresource,
          "--verb=get,list,create",
          "--resource=pods,zookeeperclusters.zookeeper.quorate.dev,pods/" + subresource);
      kubectl(
          "create", "rolebinding", subresource, "--role=" + subresource, "--user=" + subresource);
    }
  }

  /** Returns the CLI of a user who has only one way to reach the pods. */
  private CliRunner cliWithOnly(String subresource, Path folder) throws IOException {
    var kubeconfig = Files.copy(cluster.kubeconfig(), folder.resolve(subresource));
    var user =
        cluster.kubectl("config", "view", "--minify", "-o", "jsonpath={.users[0].name}").strip();
    cluster.kubectl(
        "--kubeconfig=" + kubeconfig,
        "config",
        "set",
        "users.%s.act-as".formatted(user),
        subresource);

    return CliRunner.using(kubeconfig);
  }

  @Test
  @Order(1)
  void standardCommandsAndMetricsWorkOnLocalhost() throws IOException {
    StandardTools.assertWork(cluster, NAMESPACE);
    assertThat(
            StandardTools.exec(
                cluster,
                NAMESPACE,
                "printf 'GET /metrics HTTP/1.0\\r\\n\\r\\n' | nc localhost 7000"))
        .contains("znode_count");
  }

  @Test
  @Order(2)
  void cliNeedsOnlyOneOfPortForwardAndExec(@TempDir Path folder) throws IOException {
    for (var subresource : new String[] {"portforward", "exec"}) {
      var cli = cliWithOnly(subresource, folder);
      await(() ->
          assertThat(cli.run("status", "zk", "-n", NAMESPACE, "-o", "json").out())
              .contains("\"LEADER\"")
              .doesNotContain("failed"));
      assertThat(cli.run("tree", "zk", "-n", NAMESPACE, "/").out()).contains("zookeeper");
    }
  }

  @Test
  @Order(2)
  void logLevelNeedsExecAndEndsWithoutARestart(@TempDir Path folder) throws IOException {
    var before = zk.podFingerprints();
    String[] command = {"log-level", "zk", "DEBUG", "--duration=5s", "-n", NAMESPACE};

    var denied = cliWithOnly("portforward", folder).run(command);
    assertThat(denied.exitCode()).isEqualTo(2);
    assertThat(denied.err()).contains("zk-0: Permission denied", "pods/exec");
    assertThat(kubectl("logs", "zk-0")).doesNotContain("log-level", " DEBUG ");

    var output = cliWithOnly("exec", folder).run(command);
    assertThat(output.exitCode()).as("%s", output).isZero();
    assertThat(output.out()).hasLineCount(3);
    await(() ->
        assertThat(kubectl("logs", "zk-0"))
            .containsSubsequence("enabled DEBUG", " DEBUG [", "levels of the spec apply again"));
    assertThat(zk.podFingerprints()).isEqualTo(before);
  }

  /** {@code dev/check-all applications} installs kazoo in {@code target/kazoo}. */
  @Test
  @Order(3)
  void curatorAndKazooFollowScaling(@TempDir Path folder) throws Exception {
    var output = folder.resolve("kazoo.txt");
    var command =
        new ProcessBuilder(
                "python3",
                "src/test/resources/clients/follow-config.py",
                "zk-client.%s.svc.cluster.local:2181".formatted(NAMESPACE))
            .redirectOutput(output.toFile())
            .redirectError(ProcessBuilder.Redirect.INHERIT);
    command.environment().put("PYTHONPATH", "target/kazoo");
    var kazoo = command.start();
    try (var curator = env.newClient("zk-client")) {
      curator.setData().forPath("/");
      long session = sessionOf(curator);
      for (int voters : new int[] {3, 5, 3}) {
        zk.patchSpec("{\"replicas\":%d}".formatted(voters));
        zk.awaitReady();
        await(() -> {
          assertThat(curator.getZookeeperClient().getCurrentConnectionString().split(","))
              .hasSize(voters)
              .allMatch(address -> address.matches("zk-\\d\\.zk-members\\..*:2181|10\\..*:2181"));
          assertThat(Files.readAllLines(output))
              .last()
              .isEqualTo(voters + " members, same session");
        });
        curator.setData().forPath("/");
        assertThat(sessionOf(curator)).isEqualTo(session);
      }
    } finally {
      kazoo.destroy();
    }
  }

  /** The relay on localhost keeps a server from opening the wildcard address while it runs. */
  @Test
  @Order(4)
  void ensembleRecoversFromAManualReconfigToWildcardAddresses() {
    var lines =
        IntStream.range(0, 3)
            .mapToObj(i ->
                "server.%d=zk-%d.zk-members.%s.svc.cluster.local:2888:3888;2181"
                    .formatted(i + 1, i, NAMESPACE))
            .collect(Collectors.joining(","));
    var before = zk.podFingerprints();
    CliRunner.using(cluster.kubeconfig())
        .run("shell", "zk", "-n", NAMESPACE, "--superuser", "reconfig", "-members", lines);

    await("every member has restarted", () -> Collections.disjoint(zk.podFingerprints(), before));
    zk.awaitReady();
  }

  /** Follows both methods of docs/how-to/connect-clients.md. */
  @Test
  @Order(5)
  void fixedNodePortsReachAMember() throws IOException {
    zk.apply(CodeBlock.containing(Path.of("docs/how-to/connect-clients.md"), "name: zk-public"));
    zk.patchSpec("{\"clientService\":{\"type\":\"NodePort\"}}");
    await(() ->
        kubectl(
            "patch", "service/zk-client", "-p", "spec: {ports: [{port: 2181, nodePort: 32181}]}"));

    zk.patchSpec("{\"clientService\":{\"labels\":{\"updated\":\"yes\"}}}");
    await(() -> assertThat(kubectl("get", "services", "-l", "updated")).contains("zk-client"));

    var node = kubectl("get", "pod/zk-0", "-o", "jsonpath={.status.hostIP}").strip();
    for (int port : new int[] {32181, 32182}) {
      await(() ->
          assertThat(FourLetterWordMain.send4LetterWord(node, port, "srvr")).contains("Mode: "));
    }
  }

  private static long sessionOf(CuratorFramework client) throws Exception {
    return client.getZookeeperClient().getZooKeeper().getSessionId();
  }
}
