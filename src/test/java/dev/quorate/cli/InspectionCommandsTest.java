package dev.quorate.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.apache.zookeeper.CreateMode.EPHEMERAL;
import static org.apache.zookeeper.CreateMode.PERSISTENT;
import static org.apache.zookeeper.ZooDefs.Ids.CREATOR_ALL_ACL;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.net.httpserver.HttpServer;
import dev.quorate.cli.CliRunner.Output;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.MemberRoutes;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.testing.EmbeddedZooKeeper;
import dev.quorate.testing.Yaml;
import dev.quorate.zookeeper.fourletter.AdminServerClient;
import dev.quorate.zookeeper.session.LossyProxy;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zookeeper.ZooKeeper;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs {@code top}, {@code clients} and {@code tree}. The znodes are on a real server; the members'
 * statistics and connections are scripted.
 */
@Tag("slow")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class InspectionCommandsTest {
  @AutoClose private final EmbeddedZooKeeper server = EmbeddedZooKeeper.start();
  @AutoClose private final ApiServerFixture served = new ApiServerFixture();
  private final FakeServers statistics = new FakeServers(served);
  private HttpServer adminServer;
  private ZooKeeper client;
  private Path kubeconfig;
  private volatile Set<String> silent;
  private volatile boolean isClientConnected;

  /** A route to a server of this test. */
  record LocalRoute(String host, int port, Optional<String> failure) implements MemberRoutes.Route {
    static LocalRoute to(String address) {
      int port = Integer.parseInt(address.substring(address.lastIndexOf(':') + 1));
      return new LocalRoute("127.0.0.1", port, Optional.empty());
    }

    @Override
    public void close() {
      // The test closes the server.
    }
  }

  @BeforeAll
  void createEnsemble(@TempDir Path folder) throws Exception {
    served
        .withCrds()
        .withCluster(
            "default", "zk", ClusterFactsFixture.of("one-pod-missing").healthy().withZk2Missing());
    kubeconfig = served.kubeconfig(folder);
    statistics.answerAs("zk-0", "follower");
    statistics.answerAs("zk-1", "leader");
    var manifest =
        "{metadata: {name: worker, namespace: default}, spec: {containers: [{name: a, image: a}]}}";
    var pod = served.client().resource(Yaml.parse(Pod.class, manifest)).create();
    pod.setStatus(Yaml.parse(PodStatus.class, "{phase: Running, podIP: 127.0.0.9}"));
    served.client().resource(pod).updateStatus();

    client = server.newClient();
    client.create("/app", new byte[0], OPEN_ACL_UNSAFE, PERSISTENT);
    client.create("/app/blob", new byte[2048], OPEN_ACL_UNSAFE, PERSISTENT);
    client.create("/app/lock", new byte[0], OPEN_ACL_UNSAFE, PERSISTENT);
    // Curator's names start with a random ID, so the holder need not be first in the alphabet.
    client.create("/app/lock/z-0", new byte[1], OPEN_ACL_UNSAFE, EPHEMERAL);
    client.create("/app/lock/a-1", new byte[1], OPEN_ACL_UNSAFE, EPHEMERAL);
    client.addAuthInfo("digest", "alice:wonder".getBytes(UTF_8));
    client.create("/secret", new byte[0], CREATOR_ALL_ACL, PERSISTENT);
    client.create("/secret/plan", new byte[0], CREATOR_ALL_ACL, PERSISTENT);

    adminServer =
        HttpServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    adminServer.createContext(
        "/",
        exchange -> {
          var connection =
              "{\"remote_socket_address\": \"127.0.0.9:4000\", \"session_id\": %d}"
                  .formatted(client.getSessionId());
          var body =
              "{\"connections\": [%s]}"
                  .formatted(isClientConnected ? connection : "")
                  .getBytes(UTF_8);
          exchange.sendResponseHeaders(200, body.length);
          try (var out = exchange.getResponseBody()) {
            out.write(body);
          }
        });
    adminServer.start();
  }

  @BeforeEach
  void letAllMembersAnswer() {
    silent = Set.of();
    isClientConnected = true;
  }

  @AfterAll
  void disconnect() throws InterruptedException {
    adminServer.stop(0);
    client.close();
  }

  private Output run(String command) {
    MemberRoutes routes =
        (api, namespace, pod, port) ->
            command.startsWith("tree") && port != AdminServerClient.PORT
                ? LocalRoute.to(server.address())
                : openScriptedRoute(api, namespace, pod, port);
    return CliRunner.using(kubeconfig, Clock.systemUTC(), routes).run(command.split(" ", -1));
  }

  private MemberRoutes.Route openScriptedRoute(
      KubernetesClient api, String namespace, PodSummary pod, int port) {
    if (silent.contains(pod.name())) {
      return CliCommandsTest.UNREACHABLE_ROUTES.open(api, namespace, pod, port);
    }
    return port == AdminServerClient.PORT
        ? LocalRoute.to(adminServer.getAddress().toString())
        : statistics.open(api, namespace, pod, port);
  }

  private JsonNode json(String command, int exitCode) throws IOException {
    var output = run(command + " -o json");
    assertThat(output.exitCode()).as(output.toString()).isEqualTo(exitCode);
    return new ObjectMapper().readTree(output.out());
  }

  @ParameterizedTest
  @ValueSource(strings = {"top zk --interval=1", "clients zk"})
  void noClientsDiffersFromSomeOrAllMembersBeingSilent(String command) {
    isClientConnected = false;
    assertThat(run(command))
        .returns(ExitCode.OK, Output::exitCode)
        .extracting(Output::out)
        .asString()
        .contains("No connected clients found.");

    silent = Set.of("zk-1");
    var partial = run(command);
    assertThat(partial.exitCode()).isEqualTo(ExitCode.PROBLEMS);
    assertThat(partial.out())
        .contains("The clients of zk-1 are unknown")
        .doesNotContain("No connected clients found.");

    silent = Set.of("zk-0", "zk-1");
    var blind = run(command);
    assertThat(blind.exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(blind.out()).isEmpty();
    assertThat(blind.err()).contains("The clients of zk are unknown", "zk-0, zk-1: ");
  }

  @Test
  void topWithLimitZeroDoesNotClaimThatThereAreNoClients() {
    assertThat(run("top zk --interval=1 --limit=0").out())
        .contains("zk-0")
        .doesNotContain("No connected");
  }

  @Test
  void jsonHasTheClientsAndNamesTheSilentMember() throws IOException {
    silent = Set.of("zk-1");
    var top = json("top zk --interval=1", ExitCode.PROBLEMS);
    assertThat(top.at("/members/0/znodes").asLong()).isPositive();
    assertThat(top.at("/members/1").has("znodes")).isFalse();
    assertThat(top.at("/clients/0/address").asText()).isEqualTo("127.0.0.9:4000");
    assertThat(top.at("/unknown/0").asText()).contains("zk-1");
    var clients = json("clients zk", ExitCode.PROBLEMS);
    assertThat(clients.at("/clients/0/pod").asText()).isEqualTo("default/worker");
    assertThat(clients.at("/unknown/0").asText()).contains("zk-1");
  }

  @Test
  void podOutsideTheReadableNamespaceIsUnknownInsteadOfAbsent() {
    var worker = served.client().pods().inNamespace("default").withName("worker");
    worker.editStatus(pod -> pod.edit().editStatus().withPhase("Pending").endStatus().build());
    assertThat(run("clients zk").out()).containsPattern("127.0.0.9 +- ");
    var forbidden = new Fault.Reject(403, "Forbidden", "pods is forbidden");
    try (var _ =
        served
            .server()
            .faultInjector()
            .inject(
                r -> r.resource().equals("pods") && !"default".equals(r.namespace()), forbidden)) {
      assertThat(run("clients zk").out()).containsPattern("127.0.0.9 +\\? ");
      assertThat(run("tree zk /app --owners").exitCode()).isEqualTo(ExitCode.PROBLEMS);
    } finally {
      worker.editStatus(pod -> pod.edit().editStatus().withPhase("Running").endStatus().build());
    }
  }

  @Test
  void treeAsJsonListsEachZnodeWithItsPath() throws IOException {
    var tree = json("tree zk", ExitCode.OK);
    assertThat(tree.findValuesAsText("path"))
        .containsSubsequence("/", "/app", "/app/blob", "/secret");
    assertThat(tree.at("/znodes/2/bytes").asInt()).isEqualTo(2048);
    assertThat(tree.findValuesAsText("state")).containsOnlyOnce("denied");
  }

  @Test
  void largestSubtreesComeFirst() throws IOException {
    assertThat(run("tree zk /app --largest=znodes --depth=1").out().lines())
        .containsExactly(
            "ZNODES   BYTES     CHILDREN   PATH",
            "5        2.0 KiB   2          /app",
            "3        2 B       2          /app/lock",
            "1        2 KiB     0          /app/blob");
    var byBytes = json("tree zk /app --largest=bytes --limit=2", ExitCode.OK);
    assertThat(byBytes.findValuesAsText("path")).containsExactly("/app", "/app/blob");
    assertThat(byBytes.at("/znodes/0/subtree/bytes").asInt()).isEqualTo(2050);
    assertThat(byBytes.get("truncated").asBoolean()).isTrue();
  }

  @Test
  void noMatchDiffersFromAMatchThatAnAclMayHide() {
    assertThat(run("tree zk /app --find=?-1").out())
        .contains("/app/lock/a-1")
        .doesNotContain("z-0");
    var none = run("tree zk /app --find=plan");
    assertThat(none.exitCode()).isZero();
    assertThat(none.out()).isEqualTo("No matching znodes found.\n");
    var hidden = run("tree zk --find=plan");
    assertThat(hidden.exitCode()).isEqualTo(ExitCode.PROBLEMS);
    assertThat(hidden.out()).contains("in the part that could be read");
    assertThat(hidden.err()).contains("/secret", "--superuser");
  }

  @Test
  void lockHolderIsListedFirstWithItsSessionAddressAndPod() throws IOException {
    assertThat(run("tree zk /app/lock --owners").out().lines().toList().get(1))
        .contains(
            "/app/lock/z-0",
            "0x%x".formatted(client.getSessionId()),
            "127.0.0.9:4000",
            "default/worker");
    silent = Set.of("zk-1");
    assertThat(
            json("tree zk /app/lock/a-1 --owners", ExitCode.OK).at("/znodes/0/owner/pod").asText())
        .isEqualTo("default/worker");
  }

  @Test
  void ownerIsDisconnectedOnlyIfEveryMemberAnswered() throws IOException {
    isClientConnected = false;
    assertThat(json("tree zk /app --owners", ExitCode.OK).at("/znodes/0/owner/state").asText())
        .isEqualTo("disconnected");
    silent = Set.of("zk-1");
    assertThat(
            json("tree zk /app --owners", ExitCode.PROBLEMS).at("/znodes/0/owner/state").asText())
        .isEqualTo("unknown");
  }

  @Test
  void scanContinuesOnAnotherMemberAndCountsEachZnodeOnce() throws IOException {
    var members = new ArrayList<String>();
    var direct = LocalRoute.to(server.address());
    var out = new StringWriter();
    try (var proxy = LossyProxy.to(direct.host(), direct.port())) {
      MemberRoutes routes =
          (_, _, pod, _) -> {
            members.add(pod.name());
            return members.size() == 1 ? LocalRoute.to(proxy.address()) : direct;
          };
      // The first member fails in the pause after the first batch.
      var writer = new PrintWriter(out);
      var context =
          new CommandContext(
              writer, writer, Clock.systemUTC(), Map.of(), false, routes, _ -> proxy.disconnect());
      assertThat(
              QuorateCommand.of("kubectl zk", context)
                  .execute("tree", "zk", "/app", "--largest=bytes", "--kubeconfig=" + kubeconfig))
          .isZero();
    }
    assertThat(members).containsExactlyInAnyOrder("zk-0", "zk-1");
    assertThat(out).hasToString(run("tree zk /app --largest=bytes").out());
  }

  @ParameterizedTest
  @CsvSource({
    "/secret, --superuser",
    "/secret --owners, --superuser",
    "/nothing --find=a, /nothing does not exist",
    "--owners --find=a, only one of",
    "--owners --rate=0, --rate must be",
    "--owners --limit=0, --limit must be",
    "--owners --children=5, use --limit",
    "--limit=5, --limit and --rate require",
    "--find=app/lock, must start with / or *"
  })
  void treeFailsIfItCannotLook(String arguments, String message) {
    var output = run("tree zk " + arguments);
    assertThat(output.exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(output.err()).contains(message);
  }
}
