package dev.quorate.planner.membership;

import dev.quorate.facts.ObservedMember;
import dev.quorate.facts.PodFacts;
import dev.quorate.facts.PodFacts.ContainerState;
import dev.quorate.facts.PodFacts.Exit;
import dev.quorate.facts.Probed;
import dev.quorate.facts.ServerFacts;
import dev.quorate.model.MemberId;
import dev.quorate.model.Reason;
import dev.quorate.plan.Action;
import dev.quorate.plan.PlanInput;
import java.time.Duration;
import java.util.Optional;
import java.util.Set;

/**
 * Which pod can be deleted without disturbing anybody? One that has ended, or one that does not
 * serve on a template that has since been corrected (a StatefulSet does not replace it by itself).
 * A pod whose server serves is never broken in this sense.
 */
public final class BrokenPods {
  /** A server that can start again on what it has does so within this time. */
  private static final Duration RESTART = Duration.ofMinutes(1);

  private BrokenPods() {}

  public static Optional<Action> firstToReplace(PlanInput input) {
    return input.state().members().values().stream()
        .filter(member -> member.pod().filter(pod -> !pod.terminating()).isPresent())
        .flatMap(member -> replacement(input, member).stream())
        .findFirst();
  }

  private static Optional<Action> replacement(PlanInput input, ObservedMember member) {
    return member
        .pod()
        .flatMap(pod -> why(input, member.id(), pod))
        .map(why ->
            Action.DeletePod.of(member.id(), member.pod().orElseThrow(), Reason.HEALING, why));
  }

  private static Optional<String> why(PlanInput input, MemberId id, PodFacts pod) {
    if (pod.ended()) {
      return Optional.of("pod has ended: " + pod.problem().orElse("no reason given"));
    }
    var wanted = input.desired().revisions().of(id);
    boolean outdated = wanted.isPresent() && !pod.revision().equals(wanted);
    return outdated && isStuck(input, id, pod)
        ? Optional.of(
            "pod is stuck on revision %s, which has been replaced by %s"
                .formatted(pod.revision().orElse("unknown"), wanted.get()))
        : Optional.empty();
  }

  /**
   * One that does not run is not spared while another pod is being deleted: on a lost node that
   * takes for ever.
   */
  private static boolean isStuck(PlanInput input, MemberId id, PodFacts pod) {
    if (!isRunning(pod)) {
      return !hasJustEnded(input, pod) || mayBeRemade(input, id);
    }
    return !isAnyGoing(input)
        && ((hasNeverServed(input, id, pod) && mayBeRemade(input, id))
            || cannotRejoin(input, id, pod));
  }

  /**
   * A server that has served can keep running without ever syncing again, for example when its own
   * log has a record above its limit. The quorum does without it, and no roll starts until it is
   * back.
   */
  private static boolean cannotRejoin(PlanInput input, MemberId id, PodFacts pod) {
    return input.state().quorum().commits()
        && !pod.ready()
        && isElecting(input, id)
        && pod.serverUnreadySince()
            .filter(since -> since.plus(RESTART).isBefore(input.state().now()))
            .isPresent()
        && (mayBeRemade(input, id) || isTemplateProven(input, id));
  }

  private static boolean isElecting(PlanInput input, MemberId id) {
    return input.state().member(id).server().equals(Probed.known(new ServerFacts.NotServing()));
  }

  private static boolean isAnyGoing(PlanInput input) {
    return input.health().values().stream().anyMatch(h -> h.reason() == Reason.POD_TERMINATING);
  }

  /** It may have served until then, and its old template may be the better one. */
  private static boolean hasJustEnded(PlanInput input, PodFacts pod) {
    var exit = pod.newestExit();
    return exit.isPresent()
        && pod.serverUnreadySince()
            .or(() -> exit.flatMap(Exit::ended))
            .filter(since -> since.plus(RESTART).isAfter(input.state().now()))
            .isPresent();
  }

  private static boolean isRunning(PodFacts pod) {
    return pod.ready() || pod.container() instanceof ContainerState.Running;
  }

  /** By its kubelet's word and by its own: one that the operator alone cannot see is left alone. */
  private static boolean hasNeverServed(PlanInput input, MemberId id, PodFacts pod) {
    return !pod.ready()
        && !pod.served()
        && (isElecting(input, id) || pod.container().equals(new ContainerState.Running(false)));
  }

  /**
   * Its process may be loading or electing, so nobody's vote may hang on it: the others are synced,
   * or nobody has ever voted. Without a quorum the new template must have proven itself: else a
   * change made in an outage could break one member after the other.
   */
  private static boolean mayBeRemade(PlanInput input, MemberId id) {
    if (!input.formation().isFormed()) {
      return true;
    }
    return input.state().quorum().isAvailable()
        ? Set.of(id).containsAll(input.state().quorum().unsynced())
        : isTemplateProven(input, id);
  }

  private static boolean isTemplateProven(PlanInput input, MemberId id) {
    return input.state().members().values().stream()
        .anyMatch(m -> !m.id().equals(id) && hasServedAsWanted(input, m));
  }

  private static boolean hasServedAsWanted(PlanInput input, ObservedMember member) {
    return member.runs(input.desired().revisions())
        && member.pod().filter(PodFacts::served).isPresent();
  }
}
