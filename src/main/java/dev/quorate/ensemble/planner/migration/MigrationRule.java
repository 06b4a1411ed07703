package dev.quorate.ensemble.planner.migration;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.plan.PlanningRule;
import dev.quorate.ensemble.plan.RuleResult;
import dev.quorate.ensemble.planner.membership.AddMemberRule;
import dev.quorate.ensemble.planner.membership.ContactPoints;
import dev.quorate.ensemble.planner.membership.MemberRemoval;
import dev.quorate.ensemble.planner.quorum.HealRule;
import dev.quorate.ensemble.state.health.RestartReason;
import dev.quorate.model.Reason;
import dev.quorate.model.SourceRequest;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Migration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Drives a migration ({@code spec.migrateFrom}) while a server of the source ensemble still has a
 * vote, and blocks all other changes until none has. All new members sync before the first one
 * votes, so that clients can switch to them early. Each step is derived from the committed
 * configuration and from the servers that respond, so the migration survives a crash at any point.
 */
public final class MigrationRule implements PlanningRule {

  @Override
  public RuleResult evaluate(PlanInput input) {
    return input
        .names()
        .origin()
        .migration()
        .filter(migration -> migration.isInProgress(input.committedConfig().servers()))
        .map(migration -> nextStep(input, migration))
        .orElseGet(RuleResult::notApplicable);
  }

  /** Never returns "not applicable", because a later rule would give a synced member its vote. */
  @Override
  public RuleResult evaluateWhileHeld(PlanInput input) {
    var healed = new HealRule().evaluate(input);
    return healed instanceof RuleResult.Act || healed instanceof RuleResult.Wait
        ? healed
        : new RuleResult.Report(
            input.stage(Reason.MOVING, "the next step is held back"), List.of());
  }

  private static RuleResult nextStep(PlanInput input, Migration migration) {
    var problem =
        MigrationChecks.checkAllServersInSpec(input.ensemble(), input.state())
            .or(() -> MigrationChecks.checkReconfigEnabled(input.state()));
    if (problem.isPresent()) {
      return waitResult(input, Reason.MOVE_HELD, problem.get());
    }
    if (input.state().statefulSet(Role.VOTER).isEmpty()) {
      return waitResult(input, Reason.MOVING, "creating the StatefulSet");
    }
    var voteTransfer = buildVoteTransfer(input, migration);
    var step =
        migration.forward()
            ? Optional.of(voteTransfer.nextForwardStep())
            : voteTransfer.nextRollbackStep();
    // A step that brings the ensemble back to all voters synced, or that returns votes to the
    // source, does not wait for other members.
    boolean isUrgent =
        step.filter(s -> !migration.forward() || s.kind() == VoteTransfer.Kind.REMOVE).isPresent();
    var preparation = isUrgent ? Optional.<RuleResult>empty() : prepareNonVoters(input);
    return preparation
        .or(() -> step.map(s -> toRuleResult(input, migration, voteTransfer, s)))
        .orElseGet(() -> reportFollowingSource(input));
  }

  private static VoteTransfer buildVoteTransfer(PlanInput input, Migration migration) {
    var state = input.state();
    var source = migration.servers().stream().map(ServerLine::id).toList();
    return new VoteTransfer(
        source,
        List.copyOf(input.ensemble().voterIds()),
        input.committedConfig().voters(),
        state.quorum().synced().stream()
            .filter(id -> source.contains(id) || input.isServing(id))
            .collect(Collectors.toSet()),
        source.stream()
            .filter(id ->
                state.source().probeResult(id).ifKnown().isPresent()
                    || isCountedByLeader(input, id))
            .collect(Collectors.toSet()),
        state.quorum().joinable());
  }

  /** A server that only the operator cannot reach has not been stopped (invariant I2). */
  private static boolean isCountedByLeader(PlanInput input, MemberId id) {
    var state = input.state();
    var leader = state.quorum().knownLeader().orElseThrow();
    var voters = input.committedConfig().voters();
    return voters.contains(id)
        && state
            .source()
            .serving(leader)
            .or(() -> state.member(leader).serving())
            .flatMap(serving -> serving.sync().ifKnown())
            .map(sync ->
                sync.syncedFollowers().orElse(0) - sync.syncedNonVotingFollowers().orElse(0))
            .filter(followers -> followers + 1 < voters.size())
            .isEmpty();
  }

  /**
   * Prepares the members without a vote, one at a time: each syncs from the leader and runs the
   * desired revision.
   */
  private static Optional<RuleResult> prepareNonVoters(PlanInput input) {
    var nonVoters =
        input.ensemble().voterIds().stream()
            .filter(id -> input.committedConfig().server(id).isEmpty())
            .toList();
    return nonVoters.stream()
        .flatMap(id -> AddMemberRule.prepareJoiner(input, id).stream())
        .findFirst()
        .or(() ->
            nonVoters.stream().flatMap(id -> restartIfOutdated(input, id).stream()).findFirst());
  }

  private static Optional<RuleResult> restartIfOutdated(PlanInput input, MemberId id) {
    var member = input.state().member(id);
    return RestartReason.of(
            member, input.desired().revisions(), input.ensemble(), input.state().superuser())
        .map(restartReason -> {
          String message =
              "restarting %s before it becomes a voter: %s"
                  .formatted(input.podName(id), restartReason.message());
          return new RuleResult.Disrupt(
              input.stage(Reason.MOVING, message),
              Action.DeletePod.of(id, member.pod().orElseThrow(), restartReason.reason(), message));
        });
  }

  private static RuleResult toRuleResult(
      PlanInput input, Migration migration, VoteTransfer voteTransfer, VoteTransfer.Step step) {
    var id = step.server();
    var sourceServer =
        migration.servers().stream().filter(server -> server.id().equals(id)).findFirst();
    String name = sourceServer.map(MigrationChecks::displayName).orElse(input.podName(id));
    return switch (step.kind()) {
      case ADD ->
          addVoter(
              input, sourceServer.orElseGet(() -> input.names().serverLine(id, Role.VOTER)), name);
      case REMOVE -> {
        String message = name + " is being removed from the voters";
        yield new RuleResult.Act(
            input.stage(Reason.MOVING, message), MemberRemoval.of(input, id, message));
      }
      case STOP -> requestStop(input, voteTransfer, sourceServer.orElseThrow());
      case START ->
          waitResult(
              input,
              Blocker.of(
                  Reason.MOVE_HELD,
                  new SourceRequest(
                      SourceRequest.Action.START, sourceServer.orElseThrow().host(), false),
                  "start %s again now; do not start any other source server; to cancel the rollback, set spec.migrateFrom.until to Moved"
                      .formatted(name)));
      case AWAIT ->
          sourceServer
              .map(server -> waitForSourceServer(input, migration, server))
              .orElseGet(() -> waitForManagedMember(input, id));
    };
  }

  private static RuleResult requestStop(
      PlanInput input, VoteTransfer voteTransfer, ServerLine server) {
    boolean isVoter = voteTransfer.voters().contains(server.id());
    boolean isLast = isVoter && voteTransfer.sourceVoters().size() == 1;
    String message = "stop %s permanently now".formatted(MigrationChecks.displayName(server));
    if (!isVoter) {
      message +=
          "; it is no longer a voter and could form a second ensemble with other servers from its old configuration";
    } else if (isLast) {
      message += "; this is the last step, and you cannot roll back the migration after it";
    }
    var request = new SourceRequest(SourceRequest.Action.STOP, server.host(), isLast);
    return waitResult(input, Blocker.of(Reason.MOVE_HELD, request, message));
  }

  private static RuleResult waitForSourceServer(
      PlanInput input, Migration migration, ServerLine server) {
    var state = input.state().source().probeResult(server.id());
    boolean mayBeStopped = !migration.forward() && state.ifKnown().isEmpty();
    return waitResult(
        input,
        Blocker.of(
            Reason.MOVING,
            new SourceRequest(SourceRequest.Action.SYNC, server.host(), false),
            "waiting for %s: %s%s"
                .formatted(
                    MigrationChecks.displayName(server),
                    MigrationChecks.describeServerState(state),
                    mayBeStopped
                        ? "; if it is stopped, start it now, and no other source server"
                        : "")));
  }

  private static RuleResult addVoter(PlanInput input, ServerLine line, String name) {
    String message = name + " has copied the leader's data and becomes a voter";
    return new RuleResult.Act(
        input.stage(Reason.MOVING, message),
        new Action.Reconfigure(
            line.id(),
            MembershipChange.join(line),
            input.committedConfig(),
            ContactPoints.of(input),
            message));
  }

  private static RuleResult waitForManagedMember(PlanInput input, MemberId id) {
    var healed = new HealRule().evaluate(input);
    return healed instanceof RuleResult.NotApplicable
        ? waitResult(input, Reason.MOVING, "waiting for " + input.podName(id))
        : healed;
  }

  private static RuleResult reportFollowingSource(PlanInput input) {
    var stage =
        input.stage(
            Reason.FOLLOWING_SOURCE,
            "all new members follow the source ensemble and serve clients, but none is a voter"
                + " yet; to start the cutover, set spec.migrateFrom.until to Moved");
    return new RuleResult.Report(stage, List.of(Blocker.of(stage.reason(), stage.message())));
  }

  private static RuleResult waitResult(PlanInput input, Reason reason, String message) {
    return waitResult(input, Blocker.of(reason, message));
  }

  private static RuleResult waitResult(PlanInput input, Blocker blocker) {
    return new RuleResult.Wait(input.stage(blocker.reason(), blocker.message()), List.of(blocker));
  }
}
