package dev.quorate.scenario.campaign;

import static dev.quorate.scenario.EnsembleTestBase.ZK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ProblemStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.cli.CliRunner;
import dev.quorate.cli.CliRunner.Output;
import dev.quorate.scenario.ClusterUser;
import dev.quorate.scenario.MemberQueries;
import dev.quorate.testing.Manifests;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Uses the CLI during a campaign. In an outage, it runs the commands that the product prints. */
final class CampaignAdministrator {
  private static final Pattern RECOVER_COMMAND =
      Pattern.compile("kubectl zk (recover \\w+(?: -n [\\w-]+)?(?: --from \\S+)?(?: --yes)?)");

  private final CampaignPlatform cluster;
  private final ClusterUser user;
  private final CliRunner cli;
  private final CampaignRunbooks runbooks;

  CampaignAdministrator(CampaignPlatform cluster, CampaignRunbooks runbooks) {
    this.runbooks = runbooks;
    this.cluster = cluster;
    this.user = new ClusterUser(cluster);
    this.cli = CliRunner.using(cluster.kubeconfig());
  }

  /** Waits until the ensemble matches the spec, and no request is pending. */
  void awaitFinished(CampaignSpec spec) {
    var members = new MemberQueries(cluster.client(), ZK);
    cluster.await(() -> {
      investigateProblems();
      assertThat(user.isReady(ZK)).as(user.message(ZK, "Ready")).isTrue();
      assertThat(members.pods()).hasSize(spec.members());
      assertThat(members.allServe() && members.areAllVotersSynced() && members.podsAreReady())
          .isTrue();
      succeed("wait", ZK, "--timeout=1s");
    });
  }

  /** Follows the runbook of each problem in the status, as far as it only reads. */
  void investigateProblems() {
    problems().forEach(runbooks::investigate);
  }

  private List<ProblemStatus> problems() {
    return user.status(ZK).map(ZookeeperClusterStatus::problems).orElse(List.of());
  }

  Output succeed(String... command) {
    var output = cli.run(command);
    assertThat(output.exitCode())
        .as("%s: %s%s", String.join(" ", command), output.out(), output.err())
        .isZero();
    return output;
  }

  /** Lets the command run into its timeout, and then repeats it without waiting. */
  void interruptAndRepeat(String... command) {
    var interrupted =
        cli.run(
            Stream.concat(Stream.of(command), Stream.of("--wait", "--timeout=2s"))
                .toArray(String[]::new));
    assertThat(interrupted.exitCode()).as(interrupted.err()).isLessThan(2);
    // A command refuses while the pod that it names is being recreated.
    cluster.await(() -> succeed(command));
  }

  /** Returns the name of a new, completed backup. */
  String backUp() {
    var name = "backup-" + System.nanoTime();
    user.apply(Manifests.backup("default", name));
    cluster.await(
        () -> assertThat(cli.run("backups", ZK).out()).containsPattern(name + " .*Completed"));
    return name;
  }

  void restore(CampaignSpec spec, String backup) {
    user.apply(spec.manifest("restoreFrom: {storage: {claimName: backups}}"));
    succeed("restore", ZK, "--backup", backup, "--yes", "--wait", "--timeout=4m");
    user.apply(spec.manifest());
  }

  /** Runs the command in the Ready message, and then the command that its preview prints. */
  void followRecoveryAdvice(CampaignSpec spec) {
    var preview = awaitRecoveryAdvice();
    var runbook = awaitRunbookCommands();
    int recoveryStep = runbook.indexOf("kubectl zk " + String.join(" ", preview));
    assertThat(recoveryStep).as("the command of the Ready message in %s", runbook).isNotNegative();
    runbook.subList(0, recoveryStep).forEach(runbooks::run);
    var recovery = findCommand(succeed(preview).out()).orElseThrow();
    var running = CompletableFuture.runAsync(() -> succeed(recovery), Thread::startVirtualThread);
    if (!spec.isPersistent() && !cluster.canKillFromInsidePod()) {
      restartContainers(List.of(recovery).get(List.of(recovery).indexOf("--from") + 1));
    }
    running.join();
    runbook.subList(recoveryStep + 1, runbook.size()).forEach(runbooks::run);
  }

  /** Waits until doctor recommends a recovery, and returns the commands of its runbook. */
  private List<String> awaitRunbookCommands() {
    cluster.await(() ->
        assertThat(cli.run("doctor", ZK).out().replaceAll("\\s+", " "))
            .contains("NoQuorum")
            .containsPattern(RECOVER_COMMAND));
    return runbooks.commands("NoQuorum", "zk-0");
  }

  /**
   * Follows the runbook for a corrupt only voter up to its last resort: it tries a recovery, and
   * waits until the member crashes again.
   */
  void tryToRepairOnlyVoter() {
    var members = new MemberQueries(cluster.client(), ZK);
    cluster.await(() -> assertThat(cli.run("doctor", ZK).out()).contains("CorruptData"));
    investigateProblems();
    var runbook = succeed("explain", "CorruptData").out().replaceAll("\\s+", " ");
    var command =
        findCommand(
            runbook.replace("<name>", ZK).replace("<namespace>", cluster.client().getNamespace()));
    var corruptPods = members.uids();
    var output = cli.run(command.orElseThrow());
    if (output.exitCode() == 0) {
      cluster.await(() -> {
        assertThat(members.uids()).isNotEmpty().doesNotContainAnyElementsOf(corruptPods);
        assertThat(user.status(ZK).orElseThrow().members())
            .anyMatch(member -> member.state().equals("CrashLoop"));
      });
    } else {
      assertThat(output.err()).contains("Restore a backup");
    }
  }

  /** Does what the CLI does where a command in a pod may kill the server. */
  private void restartContainers(String last) {
    var members = new MemberQueries(cluster.client(), ZK);
    cluster.await("the request to restart", () -> user.message(ZK, "Ready").contains("--yes"));
    cluster.awaitReconciles(2);
    cluster.kill(members.pods().stream().filter(pod -> !pod.equals(last)).toList());
    cluster.kill(List.of(last));
  }

  /** No member has data, so the command must not start a recovery. */
  void assertRecoveryIsRefused() {
    var preview = awaitRecoveryAdvice();
    var output = cli.run(preview);
    assertThat(output.exitCode()).as(output.out()).isNotZero();
  }

  /** Waits until the Ready message recommends a recovery, and returns its command. */
  String[] awaitRecoveryAdvice() {
    cluster.await(() -> assertThat(user.message(ZK, "Ready")).containsPattern(RECOVER_COMMAND));
    return findCommand(user.message(ZK, "Ready")).orElseThrow();
  }

  private static Optional<String[]> findCommand(String text) {
    return RECOVER_COMMAND
        .matcher(text)
        .results()
        .map(match -> match.group(1).split(" ", -1))
        .findFirst();
  }
}
