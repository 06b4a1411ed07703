package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.CliRunner.Output;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.MemberRoutes;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.ensemble.diagnosis.DiagnosticRules;
import dev.quorate.local.api.ApiServer;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.lease.OwnershipStatusWriter;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the CLI commands against the in-process API server, including their error cases. */
@Tag("slow")
class CliCommandsTest {
  private static final Fault FORBIDDEN =
      new Fault.Reject(403, "Forbidden", "pods is forbidden: User \"eve\" cannot list resource");

  @AutoClose private ApiServerFixture served;
  private KubernetesClient client;
  private CliRunner cliRunner;
  private Path kubeconfig;

  @BeforeEach
  void createClusters(@TempDir Path folder) throws IOException {
    served =
        new ApiServerFixture()
            .withCrds()
            .withNamespace("team-a")
            .withNamespace("empty")
            .withCluster(
                "default",
                "zk",
                ClusterFactsFixture.of("one-pod-missing").healthy().withZk2Missing())
            .withCluster("default", "asks", ClusterFactsFixture.of("waiting-for-approval"))
            .withCluster(
                "team-a", "alone", ClusterFactsFixture.of("ready-alone").withPod("zk-0", 0));
    client = served.client();
    kubeconfig = served.kubeconfig(folder);
    cliRunner =
        CliRunner.using(
            kubeconfig, Clock.fixed(ClusterFactsFixture.NOW, ZoneOffset.UTC), UNREACHABLE_ROUTES);
  }

  /** Routes that never reach a member. */
  static final MemberRoutes UNREACHABLE_ROUTES =
      (_, _, _, _) ->
          new MemberRoutes.Route() {
            @Override
            public String host() {
              return "127.0.0.1";
            }

            @Override
            public int port() {
              return 1;
            }

            @Override
            public Optional<String> failure() {
              return Optional.of("exec failed: 403 Forbidden");
            }

            @Override
            public void close() {
              // Nothing was opened.
            }
          };

  private Map<String, String> annotations(String cluster) {
    var annotations =
        client
            .resources(ZookeeperCluster.class)
            .inNamespace("default")
            .withName(cluster)
            .get()
            .getMetadata()
            .getAnnotations();
    return annotations == null ? Map.of() : annotations;
  }

  private Map<String, String> podAnnotations(String pod) {
    var annotations =
        client.pods().inNamespace("default").withName(pod).get().getMetadata().getAnnotations();
    return annotations == null ? Map.of() : annotations;
  }

  @Test
  void statusShowsTheRestWhenMembersAreUnreachable() {
    var status = cliRunner.run("status", "zk");
    assertThat(status.exitCode()).isZero();
    assertThat(status.out())
        .contains("zk in default", "MEMBER", "missing")
        .contains("zk-0, zk-1: exec failed: 403 Forbidden")
        .contains("Warning MemberMissing (zk-2)");
  }

  @ParameterizedTest
  @CsvSource({
    "TRACE, LEVEL must be DEBUG or INFO. For TRACE",
    "off, LEVEL must be DEBUG or INFO. For OFF",
    "DEBUG --duration=1h1s, between 1s and 1h",
    "DEBUG --duration=500ms, between 1s and 1h",
    "DEBUG --duration=10, is not a duration",
    "DEBUG --logger=org.*, is not a logger name",
    "DEBUG --member=0, needs one restart: kubectl zk restart zk",
    "DEBUG --member=7, zk has no member zk-7",
    "DEBUG --member=2, zk-2 currently has no pod"
  })
  void logLevelExplainsWhyNothingChanged(String arguments, String message) {
    assertFailsWith(cliRunner.run(("log-level zk " + arguments).split(" ", -1)), message);
  }

  @Test
  void queryExplainsAWrongPodAWrongQueryAndAnUnreachableMember() {
    assertFailsWith(cliRunner.run("query", "zk", "zk-7"), "Its pods are: zk-0, zk-1.");
    assertFailsWith(cliRunner.run("query", "zk", "zk-0", "stat_reset"), "Use one of: monitor, ");
    assertFailsWith(cliRunner.run("query", "zk", "zk-0"), "exec failed: 403 Forbidden");
  }

  @Test
  void versionShowsThePluginAndTheOperator() {
    var missing = cliRunner.run("version");
    assertThat(missing.out()).startsWith("Plugin: ");
    assertFailsWith(missing, "--operator-namespace");
    var deployment =
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: renamed, namespace: team-a}
        spec:
          selector: {matchLabels: {a: b}}
          template:
            metadata: {labels: {a: b}}
            spec:
              containers:
                - {name: c, image: "mirror:5000/quorate:1.2.3", env: [{name: QUORATE_A, value: b}]}
        """;
    client.resource(deployment).create();

    assertThat(cliRunner.run("version", "--operator-namespace", "team-a").out())
        .endsWith("Operator: 1.2.3 (Deployment renamed, image mirror:5000/quorate:1.2.3)\n");
  }

  @Test
  void doctorChecksTheInstallationThatManagesTheEnsemble() {
    client
        .resource(
            """
            apiVersion: coordination.k8s.io/v1
            kind: Lease
            metadata: {name: second, namespace: team-a}
            spec: {leaseDurationSeconds: 15}
            """)
        .create();
    var cluster = client.resources(ZookeeperCluster.class).inNamespace("default").withName("zk");
    new OwnershipStatusWriter(client).writeOwner(cluster.get(), "team-a/second");

    assertThat(cliRunner.run("doctor", "zk").out())
        .contains("No operator is active: the Lease in namespace team-a");
    assertThat(cliRunner.run("doctor", "zk", "--operator-namespace", "empty").out())
        .contains("its Lease was not found");
  }

  @Test
  void statusWarnsIfNoOperatorIsActive() {
    var before = cliRunner.run("status", "zk", "-o", "json");
    assertThat(before.err()).as("a Lease that is not found is no evidence").isEmpty();
    client
        .resource(
            """
            apiVersion: coordination.k8s.io/v1
            kind: Lease
            metadata: {name: second, namespace: team-a}
            spec: {leaseDurationSeconds: 15}
            """)
        .create();
    var cluster = client.resources(ZookeeperCluster.class).inNamespace("default").withName("zk");
    new OwnershipStatusWriter(client).writeOwner(cluster.get(), "team-a/second");

    var after = cliRunner.run("status", "zk", "-o", "json");

    var warning = "No operator is active: the Lease in namespace team-a";
    assertThat(after.err()).contains(warning);
    assertThat(after.out()).startsWith("{").doesNotContain(warning);
    assertThat(after.exitCode()).isEqualTo(before.exitCode());
    assertThat(cliRunner.run("status", "zk").err()).contains(warning);
    assertThat(cliRunner.run("status").err()).containsOnlyOnce(warning);
  }

  @Test
  void statusWithoutANameListsClusters() {
    assertThat(cliRunner.run("status").out()).contains("asks", "zk").doesNotContain("alone");
    assertThat(cliRunner.run("status", "-A").out()).contains("NAMESPACE", "team-a", "alone");
    assertThat(cliRunner.run("status", "-n", "empty").out())
        .isEqualTo("There is no ZookeeperCluster in namespace empty.\n");
  }

  @Test
  void statusPrintsJsonAndYaml() {
    assertThat(cliRunner.run("status", "zk", "-o", "json").out())
        .startsWith("{")
        .contains("\"unknown\" : \"exec failed: 403 Forbidden\"")
        .contains("\"rule\" : \"MemberMissing\"");
    assertThat(cliRunner.run("status", "zk", "-o", "yaml").out())
        .contains("members:", "rule: \"MemberMissing\"");
  }

  @Test
  void statusReportsThatReadingPodsIsForbidden() {
    try (var _ =
        served.server().faultInjector().inject(r -> r.resource().equals("pods"), FORBIDDEN)) {
      assertThat(cliRunner.run("status", "zk").out())
          .contains(
              "pods: Permission denied: ", "docs/reference/cli.md", "Warning MemberMissing (zk-2)");
    }
  }

  @Test
  void statusReportsThatItCannotSeeTheUsersOfAdmittedNamespaces() {
    client
        .resources(ZookeeperCluster.class)
        .inNamespace("default")
        .withName("zk")
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\":{\"applications\":{\"namespaces\":[\"team-a\"]}}}");
    try (var _ =
        served
            .server()
            .faultInjector()
            .inject(
                r -> r.resource().equals("zookeeperusers") && !"default".equals(r.namespace()),
                FORBIDDEN)) {
      var status = cliRunner.run("status", "zk");

      assertThat(status.out()).contains("Cannot list the ZookeeperUsers of other namespaces");
      assertThat(status.exitCode()).isOne();
      assertThat(cliRunner.run("status", "asks").out()).doesNotContain("Cannot list");
    }
  }

  @Test
  void controlCharactersInUntrustedTextAreEscaped() {
    var hostile = new Fault.Reject(403, "Forbidden", "pods \u001b]0;title\u0007 is forbidden");
    try (var _ =
        served.server().faultInjector().inject(r -> r.resource().equals("pods"), hostile)) {
      assertThat(cliRunner.run("status", "zk").out())
          .contains("pods \\u001b]0;title\\u0007 is forbidden")
          .doesNotContain("\u001b", "\u0007");
      assertThat(cliRunner.run("tree", "zk").err()).contains("title").doesNotContain("\u001b");
    }
    MemberRoutes broken =
        (_, _, _, _) -> {
          throw new IllegalStateException("nobody expects \u001b[2J");
        };
    var failed = CliRunner.using(kubeconfig, Clock.systemUTC(), broken).run("tree", "zk");
    assertThat(failed.err()).contains("nobody expects \\u001b[2J");
    assertThat(failed.exitCode()).isOne();
  }

  @Test
  void doctorShowsTheRootCauseAndExitsWithOne() {
    var doctor = cliRunner.run("doctor", "zk");
    assertThat(doctor.exitCode()).isEqualTo(ExitCode.PROBLEMS);
    assertThat(doctor.out())
        .contains("2 problems, 1 root cause", "next: kubectl get events -n ns")
        .contains("more: kubectl zk explain MemberMissing", "its Lease was not found");
    assertThat(cliRunner.run("doctor", "zk", "-o", "json").out()).contains("\"clear\" : false");
  }

  @Test
  void doctorExitsWithZeroForAHealthyCluster() {
    var doctor = cliRunner.run("doctor", "alone", "-n", "team-a");
    assertThat(doctor.out()).contains("no problems");
    assertThat(doctor.exitCode()).isEqualTo(ExitCode.OK);
  }

  @Test
  void doctorExitsWithOneWhileAClusterIsNotReady() throws IOException {
    served.withCluster("empty", "asks", ClusterFactsFixture.of("waiting-for-approval").healthy());
    var doctor = cliRunner.run("doctor", "asks", "-n", "empty");
    assertThat(doctor.out()).contains("asks in empty: not ready", "Not ready: ");
    assertThat(doctor.exitCode()).isEqualTo(ExitCode.PROBLEMS);
  }

  @Test
  void explainDescribesKnownRulesAndRejectsUnknownOnes() {
    assertThat(cliRunner.run("explain", "membermissing").out())
        .startsWith("# MemberMissing\n")
        .contains("## Steps", "    kubectl zk doctor", "Possible causes");
    assertThat(cliRunner.run("explain", "ZookeeperNoQuorum").out()).startsWith("# NoQuorum\n");
    assertThat(cliRunner.run("explain", "QuorateDown").out()).startsWith("# QuorateDown\n");
    assertFailsWith(cliRunner.run("explain", "README"), "README is not a diagnostic rule");
    assertThat(cliRunner.run("explain").out()).contains("MemberMissing", "NoQuorum");
    assertFailsWith(
        cliRunner.run("explain", "Gremlins"),
        "Gremlins is not a diagnostic rule, alert, reason, condition or member state."
            + " To list the rules: kubectl zk explain");
  }

  /** Commands are exempt, because they must be copied unchanged. */
  @Test
  void explainOutputFitsEightyColumns() {
    for (var rule : DiagnosticRules.all()) {
      assertThat(cliRunner.run("explain", rule.name()).out().lines())
          .noneMatch(line -> line.contains("```") || line.contains("[!") || line.contains(".md#"))
          .filteredOn(line -> !line.startsWith("    ") && !line.contains("`"))
          .allMatch(line -> line.length() <= 80 || !line.strip().contains(" "));
    }
  }

  @Test
  void planIsApprovedOnlyWithItsCurrentHash() {
    var plan = cliRunner.run("plan", "asks");
    assertThat(plan.out()).contains("1.  Restart zk-0", "quorum: 3 of 3");
    var hash = plan.out().replaceAll("(?s).*--approve (\\w+).*", "$1");

    assertFailsWith(
        cliRunner.run("plan", "asks", "--approve", "yesterdays"),
        "the current plan has a different hash, " + hash);
    assertThat(annotations("asks")).doesNotContainKey(Labels.APPROVE);

    assertThat(cliRunner.run("plan", "asks", "--approve", hash).out())
        .contains("is approved", "kubectl zk status asks -n default --watch");
    assertThat(annotations("asks")).containsEntry(Labels.APPROVE, hash);
    assertFailsWith(cliRunner.run("plan", "zk", "--approve", hash), "There is no plan to approve:");
  }

  @Test
  void treeFailsWithoutAValidPathAReachableMemberOrTheSuperuserSecret() {
    assertFailsWith(
        cliRunner.run("tree", "zk", "app"),
        "app is not a valid znode path: Path must start with / character. Example: /app");
    assertFailsWith(
        cliRunner.run("tree", "zk", "/", "--member", "1"),
        "Cannot connect to any member of zk: zk-1: ");
    assertFailsWith(cliRunner.run("tree", "zk", "/", "--member", "9"), "zk has no member zk-9");
    assertFailsWith(
        cliRunner.run("tree", "zk", "--superuser"),
        "the Secret zk-superuser is missing or has no password.");
  }

  @Test
  void benchDoesNotStartOnAnUnhealthyEnsemble() {
    var bench = cliRunner.run("bench", "zk", "--duration", "1s");
    assertFailsWith(bench, "The benchmark did not start because zk may be unhealthy:");
    assertThat(bench.err())
        .contains(
            "Warning MemberMissing (zk-2)",
            "zk-2 has no pod",
            "Cannot check whether the operator is running")
        .contains("zk-0: exec failed: 403 Forbidden")
        .contains("Nothing was written. To diagnose the ensemble: kubectl zk doctor zk -n default");
    assertThat(bench.out()).isEmpty();
  }

  @Test
  void benchDoesNotStartWhenPodsCannotBeRead() {
    try (var _ =
        served.server().faultInjector().inject(r -> r.resource().equals("pods"), FORBIDDEN)) {
      assertFailsWith(
          cliRunner.run("bench", "asks"),
          "the pods cannot be listed: Permission denied: pods is forbidden");
    }
  }

  @Test
  void benchValidatesLimitsBeforeReadingTheCluster() {
    assertFailsWith(
        cliRunner.run("bench", "nothing", "--clients", "65"),
        "--clients 65 exceeds the maximum of 64: each client uses a"
            + " session of the ensemble. Use --clients 64.");
  }

  @Test
  void restartAnnotatesTheClusterWithTheRequestTime() {
    assertThat(cliRunner.run("restart", "zk").out())
        .contains("restart one at a time", "(zk-1)", "--watch");
    assertThat(annotations("zk"))
        .containsEntry(Labels.RESTART_AT, ClusterFactsFixture.NOW.toString());
  }

  @Test
  void restartSelectsOneMemberByNameOrOrdinal() {
    assertThat(cliRunner.run("restart", "zk", "--member", "0").exitCode()).isZero();
    assertThat(podAnnotations("zk-0")).containsEntry(Labels.RESTART, "true");
    assertThat(cliRunner.run("status", "zk").out()).containsPattern("PENDING\nzk-0 .* restart\n");
    assertThat(cliRunner.run("restart", "zk", "--member", "zk-1").out()).contains("is the leader");
    assertThat(podAnnotations("zk-1")).containsEntry(Labels.RESTART, "true");
  }

  @Test
  void restartAndReplaceRejectMissingMembers() {
    assertFailsWith(
        cliRunner.run("restart", "zk", "--member", "7"),
        "zk has no member zk-7. Its members: zk-0, zk-1, zk-2.");
    assertFailsWith(
        cliRunner.run("replace", "zk", "--member", "zk-2", "--yes"), "zk-2 currently has no pod");
  }

  @Test
  void replaceChangesNothingWithoutYes() {
    var preview = cliRunner.run("replace", "zk", "--member", "zk-0");
    assertThat(preview.out())
        .containsIgnoringWhitespaces("Its PVCs and all data on them will be deleted");
    assertFailsWith(
        preview,
        "Nothing was changed. To replace the member: kubectl zk replace zk -n default --member zk-0 --yes");
    assertThat(podAnnotations("zk-0")).doesNotContainKey(Labels.REPLACE);

    assertThat(cliRunner.run("replace", "zk", "--member", "zk-0", "--yes").exitCode()).isZero();
    assertThat(podAnnotations("zk-0")).containsEntry(Labels.REPLACE, "true");
  }

  @Test
  void unknownClusterErrorListsExistingClusters() {
    assertFailsWith(
        cliRunner.run("status", "kz"),
        "There is no ZookeeperCluster kz in namespace default. Found in this namespace: asks, zk.");
    assertFailsWith(
        cliRunner.run("doctor", "zk", "-n", "empty"),
        "There is no ZookeeperCluster zk in namespace empty. Found in other"
            + " namespaces: asks -n default, zk -n default, alone -n team-a.");
  }

  @Test
  void forbiddenClusterReadIsReported() {
    try (var _ =
        served
            .server()
            .faultInjector()
            .inject(r -> r.resource().equals("zookeeperclusters"), FORBIDDEN)) {
      assertFailsWith(cliRunner.run("status", "zk"), "Permission denied: ");
      assertFailsWith(
          cliRunner.run("status", "-A"),
          "See docs/reference/cli.md for the required RBAC permissions");
    }
  }

  @Test
  void missingCrdIsReported(@TempDir Path folder) {
    try (var bare = ApiServer.start()) {
      var bareTerminal = CliRunner.using(bare.kubeconfig(folder.resolve("bare")));
      assertFailsWith(bareTerminal.run("status"), "Install the operator first");
      assertFailsWith(bareTerminal.run("doctor", "zk"), "Install the operator first");
    }
  }

  @Test
  void unreachableApiServerAndMissingKubeconfigAreReported(@TempDir Path folder) {
    Path staleKubeconfig;
    try (var server = ApiServer.start()) {
      staleKubeconfig = server.kubeconfig(folder.resolve("gone"));
    }
    assertFailsWith(
        CliRunner.using(staleKubeconfig).run("status"), "Cannot reach the Kubernetes API at http");
    assertFailsWith(
        CliRunner.using(staleKubeconfig).run("status"),
        "(context quorate-local): connection refused. Check that the API server is running.");
    assertFailsWith(
        cliRunner.run("status", "--kubeconfig=" + folder.resolve("nowhere")),
        "Cannot read the kubeconfig");
  }

  @Test
  void unknownContextDoesNotFallBackToTheCurrentOne() {
    assertThat(cliRunner.run("status", "--context", "quorate-local").exitCode()).isZero();
    assertFailsWith(
        cliRunner.run("status", "--context", "prod"),
        "The kubeconfig has no context prod. Available contexts: quorate-local.");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "status --watch",
        "status zk -A",
        "status zk --interval 0",
        "status zk --watch -o json",
        "status zk -o xml",
        "doctor",
        "replace zk",
        "bench",
        "bench zk -o xml",
        "frobnicate"
      })
  void wrongUsageExitsWithTwo(String line) {
    var output = cliRunner.run(line.split(" ", -1));
    assertThat(output.exitCode()).isEqualTo(ExitCode.ERROR);
    assertThat(output.err()).isNotBlank();
    assertThat(output.out()).isEmpty();
  }

  @Test
  void storageVersionCommandRejectsANamespace() {
    assertFailsWith(
        cliRunner.run("migrate-storage-version", "-n", "default"), "CRDs are cluster-wide");
  }

  @Test
  void generateCompletionPrintsAShellScript() {
    var out = new StringWriter();
    var writer = new PrintWriter(out);
    var line =
        QuorateCommand.of(
            "quorate",
            new CommandContext(
                writer,
                writer,
                Clock.fixed(ClusterFactsFixture.NOW, ZoneOffset.UTC),
                Map.of(),
                false,
                UNREACHABLE_ROUTES,
                Thread::sleep));
    assertThat(line.execute("generate-completion")).isZero();
    assertThat(out.toString())
        .contains("complete -F _complete_quorate", "doctor", "bundle")
        .contains("migrate-storage-version", "redirect", "--undo", "--znodes");
  }

  private static void assertFailsWith(Output output, String message) {
    assertThat(output.err()).contains(message);
    assertThat(output.exitCode()).isEqualTo(ExitCode.ERROR);
  }
}
