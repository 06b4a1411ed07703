package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.testing.EmbeddedZooKeeper;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine;

/** Tests what all commands share: kubectl's syntax, and how they report what they cannot read. */
@Tag("slow")
@Timeout(30)
class CliConventionsTest {
  private static final Fault FORBIDDEN = new Fault.Reject(403, "Forbidden", "not for you");

  @AutoClose private static ApiServerFixture served;
  private static Path kubeconfig;
  private static CliRunner cliRunner;

  @BeforeAll
  static void createClusters(@TempDir Path folder) throws IOException {
    var manual = new ObjectMapper().createObjectNode().put("approval", "Manual");
    served =
        new ApiServerFixture()
            .withCrds()
            .withNamespace("top")
            .withCluster(
                "default",
                "zk",
                ClusterFactsFixture.of("one-pod-missing").healthy().withZk2Missing())
            .withCluster(
                "top", "new", ClusterFactsFixture.withoutStatus().withSpecField("rollout", manual));
    kubeconfig = served.kubeconfig(folder);
    cliRunner =
        CliRunner.using(
            kubeconfig,
            Clock.fixed(ClusterFactsFixture.NOW, ZoneOffset.UTC),
            CliCommandsTest.UNREACHABLE_ROUTES);
  }

  private static CliRunner.Output run(String line) {
    return cliRunner.run(line.split(" ", -1));
  }

  @ParameterizedTest
  @CsvSource({
    "-n top status, status -n top",
    "--no-color -ojson --namespace=top status, status -n top -o json",
    "--as u adopt -n top check x, adopt check x -n top --as u",
    "-n top shell zkc/x ls -R /, shell x -n top ls -R /",
    "plan zkc/zk, plan zk",
    "plan zookeepercluster.zookeeper.quorate.dev/zk, plan zk",
    "query zk 0, query zk zk-0",
    "help, --help",
    "help shell, shell --help",
    "help adopt check, adopt check --help",
    "help statsu, statsu"
  })
  void kubectlHabitHasTheSameResult(String habit, String plain) {
    assertThat(run(habit)).isEqualTo(run(plain));
  }

  @ParameterizedTest
  @CsvSource({"replace zk --member 0", "doctor zk", "status zk", "plan zk", "explain NoQuorum"})
  void everySuggestedCommandRepeatsTheConnectionOptions(String command) {
    var result = run(command + " --context quorate-local --as eve");
    assertThat(result.out() + result.err())
        .contains("kubectl")
        .doesNotContainPattern("kubectl(?!( zk)? --context quorate-local --as eve )");
  }

  @Test
  void kubeconfigIsRepeatedInTextButNotInDocuments() {
    var option = "--kubeconfig=" + kubeconfig;
    assertThat(cliRunner.run("doctor", "zk", option).out())
        .contains("kubectl --kubeconfig ", kubeconfig.toString());
    assertThat(cliRunner.run("doctor", "zk", "-ojson", option)).isEqualTo(run("doctor zk -ojson"));
  }

  @Test
  void requestsImpersonateTheUser() {
    try (var _ =
        served
            .server()
            .faultInjector()
            .inject(
                r -> r.http().header("impersonate-user").equals(Optional.of("eve")), FORBIDDEN)) {
      assertThat(run("status --as eve").err()).contains("Permission denied");
      assertThat(run("status").exitCode()).isZero();
    }
  }

  @ParameterizedTest
  @CsvSource({"500ms, 500, PT4S", "30, 30000, PT30S", "1m, 60000, PT1M", "0, 86400000, P1D"})
  void requestTimeoutAppliesToTheApiAndRaisesTheLimitForMembers(
      String value, int apiMillis, Duration forMembers) {
    var options = CommandLine.populateCommand(new ClusterOptions(), "--request-timeout", value);
    var context = CliRunner.silentContext(Map.of("KUBECONFIG", kubeconfig.toString()));
    try (var api = ApiConnection.open(options, context)) {
      assertThat(api.client().getConfiguration().getRequestTimeout()).isEqualTo(apiMillis);
      assertThat(api.timeout(Duration.ofSeconds(4))).isEqualTo(forMembers);
    }
  }

  @ParameterizedTest
  @CsvSource({
    "status zk, pods, 1",
    "status zk -o json, pods, 1",
    "status zk, zookeeperbackups, 1",
    "status zk -o json, zookeeperusers, 1",
    "doctor zk, zookeeperrestores, 1",
    "port-forward zk --port 0, pods, 2",
    "restart zk --member 7, pods, 2",
    "restore zk --backup b, pods, 2"
  })
  void forbiddenListIsNotReportedAsEmpty(String command, String resource, int exitCode) {
    try (var _ =
        served.server().faultInjector().inject(r -> r.resource().equals(resource), FORBIDDEN)) {
      var result = run(command);
      assertThat(result.out() + result.err()).containsIgnoringWhitespaces("not for you");
      assertThat(result.exitCode()).isEqualTo(exitCode);
    }
  }

  @Test
  void sizingReportsWhyMembersDidNotAnswer() {
    var result = run("sizing zk");
    assertThat(result.err()).contains("zk-0", "403 Forbidden");
    assertThat(result.exitCode()).isEqualTo(ExitCode.ERROR);
  }

  @Test
  void planIsUnknownUntilTheOperatorHasSeenTheSpec() {
    var result = run("plan new -n top");
    assertThat(result.out()).contains("unknown").doesNotContain("no change is pending");
    assertThat(result.exitCode()).isEqualTo(ExitCode.PROBLEMS);
  }

  @Test
  void watchEndsWhenItsOutputIsClosed() throws IOException {
    var pipe = Writer.nullWriter();
    pipe.close();
    var out = new PrintWriter(pipe);
    assertThat(cliRunner.execute(out, out, "status", "zk", "--watch")).isZero();
  }

  @Test
  void shellNamesTheLimitThatAWriteExceeds() {
    assertPipedCommandsFail(
        "create /big " + "x".repeat(1_100_000), "jute.maxbuffer", "1048575 bytes");
  }

  @Test
  void pipedDeleteallThatLeavesZnodesFails() {
    assertPipedCommandsFail(
        "create /a x world:anyone:cr\ncreate /a/b\ndeleteall /a\n\n", "Failed to delete");
  }

  private void assertPipedCommandsFail(String commands, String... messages) {
    var stdin = System.in;
    try (var zooKeeper = EmbeddedZooKeeper.start()) {
      System.setIn(new ByteArrayInputStream(commands.getBytes(StandardCharsets.UTF_8)));
      var result =
          CliRunner.using(kubeconfig, Clock.systemUTC(), LocalRoute.to(zooKeeper))
              .run("shell", "zk");
      assertThat(result.exitCode()).isEqualTo(ExitCode.PROBLEMS);
      assertThat(result.err()).contains(messages);
    } finally {
      System.setIn(stdin);
    }
  }
}
