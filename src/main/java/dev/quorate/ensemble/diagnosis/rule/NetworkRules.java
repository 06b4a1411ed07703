package dev.quorate.ensemble.diagnosis.rule;

import static dev.quorate.ensemble.diagnosis.rule.DiagnosticRule.rule;

import dev.quorate.ensemble.diagnosis.rule.RuleCheck.PerMember;
import dev.quorate.ensemble.diagnosis.sample.LogSignature;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.health.CrashCause;
import dev.quorate.ensemble.state.health.MemberExitCode;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The diagnostic rules for DNS and the network: a member's own name does not resolve to it, or it
 * cannot reach another member.
 */
public final class NetworkRules {
  public static final List<DiagnosticRule> ALL =
      List.of(
          rule("D43", "NameUnresolved", ProblemArea.NETWORK, Severity.WARNING)
              .withAdvice(
                  "cannot use its own DNS name",
                  "The member cannot start until its DNS name resolves to its address",
                  "Check the DNS service of the Kubernetes cluster and the headless Service"
                      + " {cluster}-members",
                  SuggestedCommands.ENDPOINTS)
              .firesWhen(
                  ConsecutiveSamples.of(4).criticalAfter(20),
                  new PerMember(NetworkRules::checkOwnName))
              .causing("ContainerRestarted", "MemberMissing", "OneFailureFromOutage", "NoQuorum"),
          rule("D53", "PeerUnreachable", ProblemArea.NETWORK, Severity.WARNING)
              .withAdvice(
                  "cannot reach another running member",
                  "The member may drop out of the quorum although all members are running",
                  "Check that no NetworkPolicy blocks ports 2888 and 3888 between the members. If"
                      + " kube-proxy masquerades traffic, add the node addresses to"
                      + " spec.networkPolicy.members. Then check the network between the nodes",
                  SuggestedCommands.POLICIES)
              .firesWhen(ConsecutiveSamples.of(2), new PerMember(NetworkRules::checkPeers))
              .causing(
                  "MemberMissing",
                  "OneFailureFromOutage",
                  "NoQuorum",
                  "LaggingMember",
                  "UnrecoverableError",
                  "SessionsExpiring"));

  private NetworkRules() {}

  private static Evaluation checkOwnName(RecentSamples samples, MemberSample member) {
    if (isWaitingForOwnName(member)
        || member.crash().filter(NetworkRules::isUnresolvedNameExit).isPresent()) {
      return Evaluation.match(
          Severity.WARNING, "the name does not resolve to the member's address");
    }
    return PodProblemRules.checkCrashCause(
        member, CrashCause.NOT_ITS_ADDRESS, CrashCause.PORT_NOT_BOUND);
  }

  /**
   * Uses the log, because the start script gives up only after minutes. A member that responds or
   * has responded has resolved its name.
   */
  private static boolean isWaitingForOwnName(MemberSample member) {
    return member.isStarting() && member.log().matchesOf(LogSignature.WAITS_FOR_NAME).isPresent();
  }

  private static boolean isUnresolvedNameExit(Exit exit) {
    return exit.code() == MemberExitCode.NAME_UNRESOLVED.code();
  }

  /**
   * Ignores a peer that does not listen yet and pods that shut down: neither is a network problem.
   * Also ignores the log line once both members are synced, because it is then outdated.
   */
  private static Evaluation checkPeers(RecentSamples samples, MemberSample member) {
    var members = samples.latest().members().values();
    var runningPeers =
        member.log().matchesOf(LogSignature.PEER_UNREACHABLE).stream()
            .flatMap(matches -> matches.numbers().stream())
            .flatMap(id -> members.stream().filter(peer -> peer.id().value() == id))
            .filter(peer -> !peer.id().equals(member.id()))
            .filter(peer -> peer.mayBeRunning() && !peer.isStarting())
            .filter(peer -> !peer.observed().isTerminating() && !member.observed().isTerminating())
            .filter(peer -> !(member.health().isSynced() && peer.health().isSynced()))
            .map(MemberSample::pod)
            .collect(Collectors.joining(", "));
    return runningPeers.isEmpty()
        ? GrayFailures.checkLeaderConnection(samples, member)
        : Evaluation.match(Severity.WARNING, "unreachable: " + runningPeers);
  }
}
