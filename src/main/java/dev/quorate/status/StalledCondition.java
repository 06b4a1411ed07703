package dev.quorate.status;

import dev.quorate.facts.Obstacle;
import dev.quorate.facts.PodFacts;
import dev.quorate.facts.PodFacts.ContainerState;
import dev.quorate.facts.PodFacts.Exit;
import dev.quorate.health.MemberHealth;
import dev.quorate.model.Reason;
import dev.quorate.plan.Action;
import java.time.Instant;
import java.util.Optional;

/**
 * Does the ensemble stay as it is until a person does something? Only what has no chance to end by
 * itself counts, because GitOps tools call it a failure at once (kstatus). A pod without a node is
 * not stalled, an autoscaler may bring one; a crash is not stalled, a loop of crashes is; and so is
 * whatever has not come back within {@code spec.rollout.progressDeadlineSeconds}.
 */
final class StalledCondition {
  /** The kubelet's back-off has then grown to minutes: no start-up race explains that. */
  private static final int CRASHES = 5;

  private StalledCondition() {}

  static Judgement judge(ConditionInput situation) {
    return switch (situation.pass()) {
      case Pass.Refused refused ->
          Judgement.yes(
              Reason.INVALID_SPEC,
              "%s; nothing is changed until the specification is corrected"
                  .formatted(refused.validated().message()));
      case Pass.Planned _ when situation.isPaused() -> Judgement.asExpected();
      case Pass.Planned planned ->
          blocked(situation)
              .or(() -> isActedOn(planned) ? Optional.empty() : crashing(situation))
              .or(() -> overdue(situation, planned))
              .orElseGet(Judgement::asExpected);
    };
  }

  private static Optional<Judgement> blocked(ConditionInput situation) {
    return situation
        .obstacles()
        .filter(b -> b.reason().needsAPerson())
        .findFirst()
        .map(b -> Judgement.yes(b.reason(), b.sentence()));
  }

  private static boolean isActedOn(Pass.Planned planned) {
    return planned.plan().actions().stream().anyMatch(Action::isDisruptive);
  }

  private static Optional<Judgement> overdue(ConditionInput situation, Pass.Planned planned) {
    int deadline = planned.validated().ensemble().rollout().progressDeadlineSeconds();
    Instant latest = situation.state().now().minusSeconds(deadline);
    return situation.health().values().stream()
        .filter(h -> !situation.isReady(h.id()))
        .filter(h ->
            situation.pod(h.id()).filter(p -> !isReady(p) && since(p).isBefore(latest)).isPresent())
        .map(h ->
            Judgement.yes(
                Reason.PROGRESS_DEADLINE_EXCEEDED,
                "%s has not come back within the %d s of spec.rollout.progressDeadlineSeconds: %s"
                    .formatted(situation.name(h.id()), deadline, situation.awaited(h.id()))))
        .findFirst();
  }

  private static boolean isReady(PodFacts pod) {
    return pod.ready() && pod.unreadySince().isEmpty();
  }

  private static Instant since(PodFacts pod) {
    return pod.unreadySince().orElse(pod.created());
  }

  private static Optional<Judgement> crashing(ConditionInput situation) {
    return situation.health().values().stream()
        .filter(h -> h.reason() == Reason.CRASH_LOOP || h.reason() == Reason.POD_STARTING)
        .flatMap(h -> situation.pod(h.id()).flatMap(p -> crashing(situation, h, p)).stream())
        .findFirst()
        .or(() -> otherContainers(situation));
  }

  private static Optional<Judgement> otherContainers(ConditionInput situation) {
    return situation.health().keySet().stream()
        .filter(id ->
            situation.pod(id).flatMap(PodFacts::obstacle).filter(o -> needsAPerson(o)).isPresent())
        .map(id ->
            Judgement.yes(
                Reason.CRASH_LOOP, "%s: %s".formatted(situation.name(id), situation.awaited(id))))
        .findFirst();
  }

  private static boolean needsAPerson(Obstacle obstacle) {
    return obstacle instanceof Obstacle.Container container
        && !container.ready()
        && (isMisconfigured(container.state())
            || (container.restarts() >= CRASHES && container.end().isPresent()));
  }

  private static boolean isMisconfigured(ContainerState state) {
    return state instanceof ContainerState.Waiting waiting
        && waiting.reason().equals("CreateContainerConfigError");
  }

  private static Optional<Judgement> crashing(
      ConditionInput situation, MemberHealth health, PodFacts pod) {
    String name = situation.name(health.id());
    if (pod.container() instanceof ContainerState.Waiting waiting && isMisconfigured(waiting)) {
      return Optional.of(Judgement.yes(Reason.CRASH_LOOP, name + ": " + waiting.message()));
    }
    return pod.lastExit()
        .filter(_ -> pod.restarts() >= CRASHES && !pod.ready())
        .map(Exit::code)
        .map(code ->
            Judgement.yes(
                Reason.CRASH_LOOP,
                "%s ends again and again, the last time with exit code %d".formatted(name, code)));
  }
}
