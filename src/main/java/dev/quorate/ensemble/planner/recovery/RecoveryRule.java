package dev.quorate.ensemble.planner.recovery;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.planner.membership.StatefulSetScaling;
import dev.quorate.ensemble.planner.volume.PvcRecords;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.state.health.EphemeralData;
import dev.quorate.ensemble.state.health.LeaderAbsence;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.NewHistoryRequest;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Performs a requested disaster recovery from one member's data, or an in-place restore from a
 * backup. All pods are stopped first, because two members with an older configuration could elect a
 * second leader. Then one member starts alone, and the others sync from it.
 */
public final class RecoveryRule implements PlanningRule {
  private static final String LOST_NODE_ADVICE =
      "If a pod stays Terminating on a lost node, power the machine off, and then taint the node; see docs/runbooks/MemberMissing.md";

  @Override
  public RuleResult evaluate(PlanInput input) {
    var ephemeralRecovery =
        input
            .ensemble()
            .requests()
            .newHistory()
            .filter(
                request -> request.backup().isEmpty() && input.ensemble().hasEphemeralStorage());
    if (ephemeralRecovery.isPresent()) {
      return input.state().membership().ifKnown().isPresent() && !input.quorum().isAvailable()
          ? nextStepInRunningPods(input, ephemeralRecovery.get())
          : RuleResult.notApplicable();
    }
    return NewHistoryProgress.findReadyToStart(input.ensemble(), input.state())
        .filter(request -> request.backup().isPresent() || isNoVoterServing(input))
        .map(request -> nextStep(input, request))
        .orElse(RuleResult.notApplicable());
  }

  /**
   * A voter that only the operator cannot reach may still serve clients together with another voter
   * (invariant I2).
   */
  private static boolean isNoVoterServing(PlanInput input) {
    return LeaderAbsence.of(input.state(), input.topology().voterIds()).mayServe() == 0;
  }

  /**
   * Whether the voters' pod template must stay as it is, because the first member may still have to
   * load the backup of the previous request. A pod without that init container would start with its
   * own data, which may lack acknowledged writes. The new request stops the pods first.
   */
  public static boolean mustKeepPodTemplate(PlanInput input) {
    var state = input.state();
    return NewHistoryProgress.findRequested(input.ensemble(), state).isPresent()
        && input.formationState().isFormed()
        && !state.quorum().isAvailable()
        && state.replicas(Role.VOTER) > 0
        && state
            .statefulSet(Role.VOTER)
            .flatMap(StatefulSetFacts::template)
            .filter(ObservedPodTemplate::restoresBackup)
            .isPresent();
  }

  private static RuleResult nextStep(PlanInput input, NewHistoryRequest request) {
    String member = input.podName(request.member());
    for (Role role : List.of(Role.OBSERVER, Role.VOTER)) {
      if (input.state().replicas(role) > 0) {
        String message =
            "stopping all %ss, so that %s can start as the only member%s"
                .formatted(role.label(), member, spaceWarning(input, request));
        return new RuleResult.Act(
            stage(message),
            new Action.StopMembers(
                StatefulSetScaling.withZeroReplicas(role, input), Reason.RECOVERING, message));
      }
    }
    var pods = input.state().pods().map(PodFacts::name).collect(Collectors.joining(", "));
    if (!pods.isEmpty()) {
      String message =
          "%s starts as the only member after all pods have terminated; waiting for: %s. %s"
              .formatted(member, pods, LOST_NODE_ADVICE);
      return RuleResult.waitFor(Reason.RECOVERING, message);
    }
    return beginHistory(input, request, input.state().numbering().ordinal(request.member()) + 1);
  }

  /**
   * Ephemeral data does not survive its pod, so no pod is stopped. That is safe only if too few
   * voters have data to elect a leader with the old configuration. The member begins the new
   * history when its container restarts, which the operator has no permission to cause.
   */
  private static RuleResult nextStepInRunningPods(PlanInput input, NewHistoryRequest request) {
    String member = input.podName(request.member());
    var voters = input.topology().voterIds();
    if (NewHistoryProgress.hasStarted(request, input.state())) {
      if (voters.size() > 1 || EphemeralData.isEmpty(input.state().member(request.member()))) {
        return RuleResult.notApplicable(); // NoQuorumRule advises a new recovery.
      }
      String message =
          "%s starts as the only member when its container restarts. Do not delete the pod; run: %s"
              .formatted(member, recoverCommand(input, "--yes"));
      return RuleResult.waitFor(Reason.RECOVERING, message);
    }
    var withData =
        voters.stream().filter(id -> EphemeralData.mayHaveData(input.state().member(id))).toList();
    if (needsOnlyConfirmations(input, request, withData, voters.size())) {
      return RuleResult.notApplicable(); // NoQuorumRule names the members that have to confirm.
    }
    var earlier = input.state().history();
    if (earlier.isPresent() && awaitsFirstMember(input, withData)) {
      return finishEarlierRecoveryFirst(input, earlier.get());
    }
    if (!canKeepData(input, request.member())
        || withData.size() > voters.size() / 2
        || !isNoVoterServing(input)) {
      return refuseInRunningPods(input, request, withData.size(), voters.size());
    }
    return beginHistory(input, request, input.state().replicas(Role.VOTER));
  }

  private static boolean awaitsFirstMember(PlanInput input, List<MemberId> withData) {
    return input.topology().voterIds().size() == 1
        && withData.size() == 1
        && input.state().replicas(Role.VOTER) > 1;
  }

  private static boolean canKeepData(PlanInput input, MemberId id) {
    return EphemeralData.mayHaveData(input.state().member(id))
        && input.pod(id).filter(PodFacts::terminating).isEmpty();
  }

  /** Whether the action brings back a voter to the only one that a recovery or restore has left. */
  public static boolean addsSecondVoter(PlanInput input, Action action) {
    return action instanceof Action.AddPod added
        && added.member().role() == Role.VOTER
        && awaitsSecondVoter(input);
  }

  /** Whether a recovery or restore has left one voter, and the spec asks for more. */
  public static boolean awaitsSecondVoter(PlanInput input) {
    return (input.state().recorded().isRecovering() || input.topology().data().awaitsSecondVoter())
        && input.ensemble().voters() > 1
        && input.committedConfig().voters().size() == 1;
  }

  private static RuleResult refuseInRunningPods(
      PlanInput input, NewHistoryRequest request, int withData, int voters) {
    String member = input.podName(request.member());
    String cause =
        canKeepData(input, request.member())
            ? ("a recovery with ephemeral storage requires that %s has data, and that most voters"
                    + " have none, but %d of %d may have data. If that member has the newest data, delete"
                    + " the pods of the other voters. %s")
                .formatted(member, withData, voters, LOST_NODE_ADVICE)
            : member
                + " has no data, or is terminating. Keep all pods, and recover from a different member";
    return RuleResult.waitFor(
        Reason.RECOVERY_REFUSED, cause + ". To compare the members: " + recoverCommand(input));
  }

  /** Whether too many voters may have data now, but not once the empty ones have confirmed. */
  private static boolean needsOnlyConfirmations(
      PlanInput input, NewHistoryRequest request, List<MemberId> withData, int voters) {
    long unconfirmed =
        withData.stream()
            .filter(id -> !id.equals(request.member()))
            .filter(id -> EphemeralData.isUnconfirmed(input.state().member(id)))
            .count();
    return withData.size() > voters / 2 && withData.size() - unconfirmed <= voters / 2;
  }

  /**
   * Refuses a second recovery while the first is unfinished. The member of the first already has
   * its membership list, so it may start to serve at any time.
   */
  private static RuleResult finishEarlierRecoveryFirst(PlanInput input, String marker) {
    var names = input.names();
    String message =
        ("the earlier recovery has already started. To finish it, run: %s, and then: %s. If"
                + " its member cannot start, delete that member's pod, which discards its data")
            .formatted(
                ShellLine.format(
                    "kubectl annotate zkc %s -n %s --overwrite %s=%s",
                    names.cluster(), names.namespace(), Labels.RECOVER_FROM, marker),
                recoverCommand(input, "--yes"));
    return RuleResult.waitIfBlocked(List.of(Blocker.of(Reason.RECOVERY_REFUSED, message)));
  }

  private static RuleResult beginHistory(PlanInput input, NewHistoryRequest request, int replicas) {
    String message =
        "%s starts as the only member with %s; the other members then copy its data"
            .formatted(
                input.podName(request.member()),
                request.backup().map(RestoreSource::displayName).orElse("its own data"));
    var voters = StatefulSetScaling.withReplicas(Role.VOTER, input, replicas);
    // The desired pod template gets the new history only after the ConfigMap has it.
    var podAnnotations = voters.getSpec().getTemplate().getMetadata().getAnnotations();
    podAnnotations.put(Labels.HISTORY, request.marker());

    return new RuleResult.Act(
        stage(message),
        new Action.BeginHistory(
            request.member(),
            PvcRecords.forNewHistory(input, request.member()),
            singleMemberConfigMap(input, request),
            voters,
            message));
  }

  private static String spaceWarning(PlanInput input, NewHistoryRequest request) {
    return request
        .backup()
        .flatMap(
            backup -> RestoreTrialRule.findSpaceWarning(input.ensemble(), backup, input.state()))
        .map(warning -> "; " + warning)
        .orElse("");
  }

  private static ConfigMap singleMemberConfigMap(PlanInput input, NewHistoryRequest request) {
    var serverLine =
        input.names().serverLine(request.member(), Role.VOTER, input.topology().servers());
    return new ConfigMapBuilder(input.desired().membership())
        .addToData(RecordKeys.SERVERS, new QuorumConfig(0, List.of(serverLine)).renderForJoiners())
        .addToData(RecordKeys.HISTORY, request.marker())
        .build();
  }

  private static String recoverCommand(PlanInput input, String... options) {
    var names = input.names();
    return ShellLine.format(
        "kubectl zk recover %s -n %s %s", names.cluster(), names.namespace(), List.of(options));
  }

  private static Stage stage(String message) {
    return new Stage(Reason.RECOVERING, message);
  }

  /**
   * Reports a recovery request for an ensemble that is serving. This rule is among the last, so
   * that it blocks no other work.
   */
  public static RuleResult reportIfUnneeded(PlanInput input) {
    return input
        .ensemble()
        .requests()
        .newHistory()
        .filter(request ->
            request.backup().isEmpty()
                && input.quorum().isAvailable()
                && !NewHistoryProgress.hasStarted(request, input.state()))
        .map(_ ->
            RuleResult.reportIfAny(
                List.of(
                    Blocker.of(
                        Reason.RECOVERY_REFUSED,
                        "recovery was rejected because the ensemble has a quorum; remove the"
                            + " annotation zookeeper.quorate.dev/recover-from"))))
        .orElse(RuleResult.notApplicable());
  }
}
