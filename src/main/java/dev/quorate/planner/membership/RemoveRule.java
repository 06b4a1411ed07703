package dev.quorate.planner.membership;

import dev.quorate.facts.PodFacts;
import dev.quorate.health.Arithmetic;
import dev.quorate.health.RoleChange;
import dev.quorate.model.MemberId;
import dev.quorate.model.MembershipChange;
import dev.quorate.model.Reason;
import dev.quorate.model.Role;
import dev.quorate.model.ServerLine;
import dev.quorate.plan.Action;
import dev.quorate.plan.Blocker;
import dev.quorate.plan.PlanInput;
import dev.quorate.plan.PlanningRule;
import dev.quorate.plan.RuleResult;
import dev.quorate.plan.Stage;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Is there a member that is not wanted any more? It leaves in three steps (I5): it is taken out of
 * the committed configuration, a write commits without it, its pod goes. Its PVCs are deleted
 * afterwards if the retention policy says so. One at a time, so that a corrected specification is
 * never more than one step away.
 */
public final class RemoveRule implements PlanningRule {
  @Override
  public RuleResult evaluate(PlanInput input) {
    return finish(input)
        .or(() -> leave(input, Role.OBSERVER))
        .or(() -> leave(input, Role.VOTER))
        .orElse(RuleResult.pass());
  }

  /** Pods of members that have left go. */
  public static Optional<RuleResult> finish(PlanInput input) {
    return release(input, Role.OBSERVER)
        .or(() -> release(input, Role.VOTER))
        .or(() -> waitForPods(input));
  }

  private static Optional<RuleResult> leave(PlanInput input, Role role) {
    return RoleChange.of(role, input.committed(), input.ensemble())
        .leaver(input.state())
        .map(leaver -> remove(input, leaver));
  }

  /** Pods above the last member that is listed or wanted. */
  private static Optional<RuleResult> release(PlanInput input, Role role) {
    int needed = SetSize.needed(role, input);
    int live = input.state().replicas(role);
    if (live <= needed) {
      return Optional.empty();
    }
    List<MemberId> going = input.state().numbering().between(role, needed, live);
    String names = going.stream().map(input::name).collect(Collectors.joining(", "));
    return Optional.of(
        new RuleResult.Act(
            new Stage(
                Reason.REMOVING_MEMBER,
                "deleting the pods of %s, which left the configuration; %s"
                    .formatted(names, Arithmetic.of(input.state().quorum()))),
            new Action.RemovePods(
                going,
                fence(input, going),
                SetSize.resized(role, input, needed),
                Contacts.of(input),
                names + " left the configuration")));
  }

  /**
   * A joiner that is listed may have been promised its vote by a request whose outcome nobody saw.
   * A new version of the same configuration has that request refused, however late it comes.
   */
  private static Optional<Action.Reconfigure> fence(PlanInput input, List<MemberId> going) {
    var committed = input.committed();
    var unchanged = committed.server(committed.voters().first());
    return Joiners.listed(input.state(), committed).stream()
        .map(ServerLine::id)
        .filter(going::contains)
        .findFirst()
        .map(joiner ->
            new Action.Reconfigure(
                joiner,
                MembershipChange.join(unchanged.orElseThrow()),
                committed,
                Contacts.of(input),
                "%s no longer joins: the membership is written again unchanged, so that no earlier request can still add it"
                    .formatted(input.name(joiner))));
  }

  private static Optional<RuleResult> waitForPods(PlanInput input) {
    List<Blocker> going =
        input.health().values().stream()
            .filter(h -> h.reason() == Reason.POD_TERMINATING)
            .filter(h -> input.committed().server(h.id()).isEmpty())
            .filter(h -> !isLost(input, h.id()))
            .map(h -> Blocker.of(h.reason(), input.name(h.id()), h.message()))
            .toList();
    return going.isEmpty()
        ? Optional.empty()
        : Optional.of(
            new RuleResult.Wait(
                new Stage(
                    Reason.REMOVING_MEMBER,
                    "waiting until the pods of members that left are gone: "
                        + going.stream()
                            .flatMap(b -> b.member().stream())
                            .collect(Collectors.joining(", "))),
                going));
  }

  /** Its node is gone, so nobody tells that its server has ended; it has no vote in any case. */
  private static boolean isLost(PlanInput input, MemberId id) {
    var patience = Duration.ofSeconds(input.ensemble().rollout().progressDeadlineSeconds());
    return input
        .state()
        .member(id)
        .pod()
        .flatMap(PodFacts::unreadySince)
        .filter(since -> since.plus(patience).isBefore(input.state().now()))
        .isPresent();
  }

  private static RuleResult remove(PlanInput input, MemberId leaver) {
    String what = "%s leaves: %s".formatted(input.name(leaver), input.change(leaver.role()));
    var stage =
        new Stage(Reason.REMOVING_MEMBER, what + "; " + Arithmetic.of(input.state().quorum()));
    return RuleResult.disturb(
        input, leaver, new RuleResult.Act(stage, Departure.of(input, leaver, what)));
  }
}
