package dev.quorate.scenario.cli;

import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.CREATOR_ALL_ACL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.cli.UnpackedArchive;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.SlowMachineSettings;
import java.io.IOException;
import java.net.ConnectException;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the CLI against a real ensemble, for a user who has only a kubeconfig. */
@Tag("cli")
class CommandLineIT extends EnsembleTestBase {

  private CliRunner cliRunner;

  @BeforeAll
  void startHealthyEnsemble() {
    useCluster(RunningCluster.withoutOperator("command-line"));
    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    cliRunner = CliRunner.using(cluster.local().kubeconfig());
    applyAndAwaitReady(threeVoters(SlowMachineSettings.SPEC));
    cluster.await("nothing is wrong", () -> cliRunner.run("doctor", ZK).exitCode() == 0);
  }

  @Test
  @Order(1)
  void statusShowsLiveStateOfMembers() {
    cluster.await(() -> {
      var status = cliRunner.run("status", ZK);
      assertThat(status.err()).isEmpty();
      var leader = liveMembers.awaitLeader();
      assertThat(status.out())
          .contains(
              "ready",
              "ZooKeeper " + Manifests.VERSION,
              "quorum 3/3, may lose 1",
              "leader " + leader)
          .contains("All conditions are healthy.")
          .doesNotContain("?");
      assertThat(status.out().lines().filter(line -> line.startsWith("zk-")))
          .hasSize(3)
          .allMatch(
              line -> line.matches("zk-\\d .* Synced +0x[0-9a-f]+ .* ms .* of 1 GiB +Running"));
    });
  }

  @Test
  @Order(1)
  void queryPrintsWhatTheRunbooksLookFor() {
    assertThat(cliRunner.run("query", ZK, "zk-0").out()).contains("znode_count", "fsynctime");
    assertThat(cliRunner.run("query", ZK, "zk-0", "voting_view").out()).contains("participant");
    assertThat(cliRunner.run("query", ZK, "zk-0", "watch_summary").out()).contains("num_paths");
    assertThat(cliRunner.run("query", ZK, "zk-0", "configuration").out()).contains("tick_time");
  }

  /** The client has no direct access to the network of the Kubernetes cluster. */
  @Test
  @Order(1)
  void portForwardLetsLocalClientsReachMembers() throws Exception {
    int port = freePort();
    var forwarding =
        Thread.startVirtualThread(() -> cliRunner.run("port-forward", "zk", "--port=" + port));
    cluster.await("it leads to a member", () -> sendRuok("127.0.0.1", port).startsWith("imok"));
    forwarding.interrupt();
    forwarding.join();
  }

  private static int freePort() throws IOException {
    try (var socket = new ServerSocket(0)) {
      return socket.getLocalPort();
    }
  }

  private static String sendRuok(String host, int port) throws IOException {
    try (var socket = new Socket(host, port)) {
      socket.getOutputStream().write("ruok".getBytes(StandardCharsets.US_ASCII));
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
    } catch (ConnectException _) {
      return "";
    }
  }

  @Test
  @Order(2)
  void planCommandShowsAndApprovesPlan() {
    user.annotate(ZK, Labels.PLAN, "true");
    assertThat(cliRunner.run("restart", ZK).out()).contains("The request waits for your approval");
    cluster.await("a plan", () -> cliRunner.run("plan", ZK).out().contains("waiting for approval"));
    var order = liveMembers.followersThenLeader();
    var plan = cliRunner.run("plan", ZK).out();
    var steps = new ArrayList<String>();
    plan.lines()
        .filter(line -> line.matches("\\d\\. +Restart .*"))
        .forEach(line -> steps.add(line.substring(line.lastIndexOf(' ') + 1)));
    assertThat(steps).isEqualTo(order);

    var start = Instant.now();
    var hash = plan.replaceAll("(?s).*--approve (\\w+).*", "$1");
    assertThat(cliRunner.run("plan", ZK, "--approve", hash).exitCode()).isZero();
    cluster.await(
        "the plan is done", () -> cliRunner.run("plan", ZK).out().contains("no change is pending"));
    user.awaitReady(ZK);
    assertThat(cluster.operatorRequests().evictedSince(start)).isEqualTo(order);
  }

  @Test
  @Order(3)
  void doctorReportsMissingMember(@TempDir Path folder) throws IOException {
    var follower = liveMembers.followers().getFirst();
    memberFaultInjector.suspendDns(follower);
    memberFaultInjector.deletePod(follower);
    cluster.await(
        "its name",
        () ->
            cliRunner
                .run("doctor", ZK)
                .out()
                .contains("Warning MemberMissing (%s)".formatted(follower)));
    cluster.await(() -> {
      var doctor = cliRunner.run("doctor", ZK);
      assertThat(doctor.exitCode()).isEqualTo(1);
      assertThat(doctor.out()).contains("next: kubectl ", "kubectl zk explain MemberMissing");
      assertThat(doctor.out()).doesNotContain("is not responding", "unknown", "Cannot check");
      assertThat(cliRunner.run("status", ZK).out())
          .contains("MemberMissing (%s)".formatted(follower));
    });
    user.awaitEvents(ZK, "ProblemDetected");

    assertBundleReportsMissingMember(folder, follower);
    memberFaultInjector.resumeDns(follower);
    user.awaitReady(ZK);
  }

  private void assertBundleReportsMissingMember(Path folder, String missingPod) throws IOException {
    var archive = folder.resolve("bundle.tar.gz");
    assertThat(cliRunner.run("bundle", ZK, "--file", archive.toString()).exitCode()).isZero();
    var files = UnpackedArchive.of(archive, Files.createDirectory(folder.resolve("unpacked")));
    var leader = liveMembers.awaitLeader();
    assertThat(files.get("bundle/doctor.txt")).contains("MemberMissing (%s)".formatted(missingPod));
    assertThat(files.get("bundle/events.txt")).contains("ProblemDetected");
    assertThat(files.get("bundle/words/%s/srvr.txt".formatted(leader))).contains("Mode: leader");
    assertThat(files.get("bundle/logs/%s/zookeeper.log".formatted(leader))).contains("LEADING");
    assertThat(files).containsKey("bundle/objects/StatefulSet/zk.yaml");
    var password = kubernetes.secrets().withName("zk-superuser").get().getData().get("password");
    var plain = new String(Base64.getDecoder().decode(password), StandardCharsets.UTF_8);
    assertThat(files.values()).noneMatch(text -> text.contains(plain) || text.contains(password));
  }

  @Test
  @Order(4)
  void restartCommandRestartsOnlyTheGivenMember() {
    user.annotate(ZK, Labels.PLAN, "false");
    var follower = liveMembers.followers().getLast();
    var start = Instant.now();
    var restart = cliRunner.run("restart", ZK, "--member", follower, "--wait");

    assertThat(restart.exitCode()).as(restart.out() + restart.err()).isZero();
    assertThat(cluster.operatorRequests().evictedSince(start)).containsExactly(follower);
    assertThat(liveMembers.followers()).contains(follower);
  }

  @Test
  @Order(5)
  void treeCommandListsZnodesAndRespectsAcls() throws Exception {
    var client = liveMembers.connect();
    try {
      client.create("/app", new byte[1500], OPEN_ACL_UNSAFE, PERSISTENT);
      client.create("/app/lock", new byte[0], OPEN_ACL_UNSAFE, EPHEMERAL);
      client.addAuthInfo("digest", "alice:wonder".getBytes(StandardCharsets.UTF_8));
      client.create("/secret", new byte[0], CREATOR_ALL_ACL, PERSISTENT);
      client.create("/secret/plan", new byte[0], CREATOR_ALL_ACL, PERSISTENT);

      assertThat(cliRunner.run("tree", ZK, "/app").out().lines())
          .containsExactly(
              "/app       1 child, 1.5 KiB",
              "└── lock   ephemeral, session 0x%x".formatted(client.getSessionId()));
      var all = cliRunner.run("tree", ZK, "--member", "zk-1");
      assertThat(all.out()).contains("├── secret", "access denied by its ACL");
      assertThat(all.out()).doesNotContain("plan");
      assertThat(all.err()).contains("add --superuser");
      assertThat(cliRunner.run("shell", ZK, "ls", "/secret").err()).contains("add --superuser");
    } finally {
      client.close();
    }
    assertThat(cliRunner.run("tree", ZK, "--superuser").out()).contains("└── plan");
    assertThat(cliRunner.run("tree", ZK, "/nothing").exitCode()).isEqualTo(2);
  }

  /**
   * The stored data is exactly what was typed, and a script can detect failures from the exit code.
   */
  @Test
  @Order(5)
  void shellCommandPassesArgumentsUnchanged() throws Exception {
    var json = "{\"limit\": 5, \"name\": \"a  b\"}";
    assertThat(cliRunner.run("shell", ZK, "create", "/cfg", "old").err()).contains("Created /cfg");
    var set = cliRunner.run("shell", ZK, "set", "/cfg", json);
    assertThat(set.exitCode()).as(set.err()).isZero();
    assertThat(readData("/cfg")).isEqualTo(json);
    assertThat(cliRunner.run("shell", ZK, "set /cfg 'one line'").exitCode()).isZero();
    assertThat(readData("/cfg")).isEqualTo("one line");
    assertThat(cliRunner.run("shell", ZK, "setquota", "-n", "5", "/cfg").err())
        .contains("add --superuser");
    assertThat(cliRunner.run("shell", ZK, "--superuser", "setquota", "-n", "5", "/cfg").exitCode())
        .isZero();

    var missing = cliRunner.run("shell", ZK, "get", "/nothing");
    assertThat(missing.exitCode()).isEqualTo(1);
    assertThat(missing.err()).contains("Node does not exist: /nothing");
    var rejected = cliRunner.run("shell", ZK, "setquota", "-n", "0", "/cfg");
    assertThat(rejected.exitCode()).isEqualTo(1);
    assertThat(rejected.err()).contains("must be greater than zero");
    var invalidAcl = cliRunner.run("shell", ZK, "setAcl", "-R", "/cfg", "unknown:orders:cdrwa");
    assertThat(invalidAcl.exitCode()).isEqualTo(1);
    assertThat(invalidAcl.err().lines()).contains("KeeperErrorCode = InvalidACL for /cfg");
    assertThat(cliRunner.run("shell", ZK, "setAcl -R /cfg world:anyone:cdrwa").exitCode()).isZero();
    assertThat(cliRunner.run("shell", ZK, "set", "/cfg", "x", "-v", "one").exitCode()).isEqualTo(1);
    assertThat(cliRunner.run("shell", ZK, "gett", "/cfg").exitCode()).isEqualTo(1);
  }

  private String readData(String path) throws Exception {
    var client = liveMembers.connect();
    try {
      return new String(client.getData(path, false, null), StandardCharsets.UTF_8);
    } finally {
      client.close();
    }
  }

  /**
   * Repeats the benchmark until it is neither rejected nor stopped early, and returns its output.
   */
  private String runBenchToCompletion(String... options) {
    List<String> arguments = new ArrayList<>(List.of("bench", ZK));
    arguments.addAll(List.of(options));
    var output = new AtomicReference<CliRunner.Output>();
    cluster.await(
        "a load to the end",
        () -> {
          output.set(cliRunner.run(arguments.toArray(String[]::new)));
          return output.get().exitCode() == 0;
        });
    assertThat(output.get().err()).isEmpty();
    return output.get().out();
  }

  @Test
  @Order(6)
  void shortBenchReportsResultsAndRemovesItsZnodes() throws Exception {
    var screen = runBenchToCompletion("--duration", "2s", "--reads", "50", "--clients", "3");
    assertThat(screen)
        .contains(
            "3 clients: 1 on zk-0, 1 on zk-1, 1 on zk-2", "All benchmark znodes were deleted.");
    assertThat(screen.lines().filter(line -> line.matches("(reads|writes) +\\d+ +0 .*")))
        .hasSize(2);
    assertThat(runBenchToCompletion("--duration", "1s", "-o", "json"))
        .startsWith("{")
        .contains("\"stopped\" : [ ]", "\"fromDue\" : {");
    assertThat(rootZnodes()).doesNotContain("quorate-bench");
  }

  private List<String> rootZnodes() throws Exception {
    var client = liveMembers.connect();
    try {
      return client.getChildren("/", false);
    } finally {
      client.close();
    }
  }

  /**
   * Starts a long benchmark and waits until it generates load. Starts it again if it is rejected.
   */
  private CompletableFuture<CliRunner.Output> startLongBenchAndAwaitLoad(
      ZooKeeper client, Executor executor) throws Exception {
    // The benchmark creates 32 znodes and two parents.
    int expectedZnodes = client.getAllChildrenNumber("/") + 34;
    var bench = new AtomicReference<>(startLongBench(executor));
    cluster.await(
        "load",
        () -> {
          if (bench.get().isDone()) {
            bench.set(startLongBench(executor));
          }
          return client.getAllChildrenNumber("/") >= expectedZnodes;
        });
    return bench.get();
  }

  private CompletableFuture<CliRunner.Output> startLongBench(Executor executor) {
    return CompletableFuture.supplyAsync(
        () -> cliRunner.run("bench", ZK, "--duration", "10m"), executor);
  }

  @Test
  @Order(7)
  void benchStopsWhenMemberBecomesUnavailable() throws Exception {
    var follower = liveMembers.followers().getFirst();
    var client = liveMembers.connect();
    try {
      // Avoid the common pool, because the Kubernetes client may need its only thread.
      var bench = startLongBenchAndAwaitLoad(client, Thread::startVirtualThread);
      memberFaultInjector.suspendDns(follower);
      memberFaultInjector.deletePod(follower);
      var result = Eventually.awaitResult("the load has ended", bench);
      assertThat(result.exitCode()).isEqualTo(1);
      assertThat(result.out())
          .contains("stopped early: ", follower, "All benchmark znodes were deleted.");
    } finally {
      client.close();
    }
    assertThat(rootZnodes()).doesNotContain("quorate-bench");

    var rejected = cliRunner.run("bench", ZK, "--duration", "2s");
    assertThat(rejected.exitCode()).isEqualTo(2);
    assertThat(rejected.err())
        .contains(
            "The benchmark did not start because zk may be unhealthy",
            follower,
            "Nothing was written",
            "kubectl zk doctor zk");
    assertThat(rejected.out()).isEmpty();
    memberFaultInjector.resumeDns(follower);
    user.awaitReady(ZK);
  }

  @Test
  @Order(8)
  void interruptedBenchRemovesItsZnodes() throws Exception {
    var benchThread = new AtomicReference<Thread>();
    var client = liveMembers.connect();
    try {
      var bench =
          startLongBenchAndAwaitLoad(
              client, command -> benchThread.set(Thread.ofPlatform().start(command)));
      benchThread.get().interrupt();
      var result = Eventually.awaitResult("the load has ended", bench);
      assertThat(result.exitCode()).isEqualTo(1);
      assertThat(result.out())
          .contains("stopped early: interrupted", "All benchmark znodes were deleted.");
    } finally {
      client.close();
    }
    assertThat(rootZnodes()).doesNotContain("quorate-bench");
  }
}
