package dev.quorate.ensemble.planner.restart;

import dev.quorate.ensemble.plan.BegunRollout;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PendingStep;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Pauses a rolling restart until the first voter on the new revision (version of the pod template
 * and configuration), the canary, has run well for {@code spec.rollout.canarySoakSeconds}. The
 * canary is determined in each reconciliation as the voter with the oldest pod on the desired
 * revision. If that pod is older than the pod to restart, the change is a rollback to an earlier
 * revision and needs no canary, so that a corrected spec can supersede a failed rolling restart
 * (invariant I9).
 *
 * @param others the voters on other revisions, for comparison
 */
public record CanaryCheck(PlanInput input, ObservedMember member, List<ObservedMember> others) {
  /** These count only after the soak time, when there are enough samples. */
  private static final List<CanaryMetric> MEASUREMENTS =
      List.of(CanaryMetric.LATENCY, CanaryMetric.FSYNC, CanaryMetric.REQUESTS);

  /** Returns the canary that must pass before {@code next} restarts; empty if none is required. */
  static Optional<CanaryCheck> findFor(PlanInput input, MemberId next) {
    var nextMember = input.state().member(next);
    if (next.role() == Role.OBSERVER
        || soakTime(input).isZero()
        || input.runsDesiredRevision(nextMember)) {
      return Optional.empty();
    }
    var updated = voters(input).filter(input::runsDesiredRevision).toList();
    var first = updated.stream().min(Comparator.comparing(CanaryCheck::podCreationTime));
    var others = voters(input).filter(m -> !input.runsDesiredRevision(m)).toList();
    return first
        .filter(m -> !podCreationTime(m).isBefore(podCreationTime(nextMember)))
        .map(m -> new CanaryCheck(input, m, others));
  }

  /** Returns the reason why {@code next} must wait for the canary. */
  public static Optional<Blocker> findBlocker(PlanInput input, MemberId next) {
    return findFor(input, next).flatMap(CanaryCheck::findBlocker);
  }

  /**
   * Returns the canary that a predicted restart of {@code next} would wait for.
   *
   * @param predicted the state that the plan's earlier steps will have led to
   */
  public static Optional<PendingStep.Canary> predict(
      PlanInput input, PlanInput predicted, MemberId next) {
    if (soakTime(input).isZero()
        || !predicted.committedConfig().voters().contains(next)
        || predicted.runsDesiredRevision(predicted.state().member(next))) {
      return Optional.empty();
    }
    if (voters(input).anyMatch(input::runsDesiredRevision)) {
      return input
          .pod(next)
          .flatMap(_ -> findFor(input, next))
          .filter(running -> running.findBlocker().isPresent())
          .map(running -> {
            var end = running.pod().readiness().readySince().map(_ -> running.soakEnd());
            return new PendingStep.Canary(running.podName(), soakTime(input), end);
          });
    }
    return voters(predicted)
        .filter(predicted::runsDesiredRevision)
        .findFirst()
        .map(first ->
            new PendingStep.Canary(input.podName(first.id()), soakTime(input), Optional.empty()));
  }

  Instant soakEnd() {
    return pod()
        .readiness()
        .readySince()
        .map(ready -> ready.plus(soakTime(input)))
        .orElse(input.state().now());
  }

  private Optional<Blocker> findBlocker() {
    if (pod().has(PodFacts.Flag.CANARY_ACCEPTED)) {
      return Optional.empty();
    }
    return findRegression(events())
        .or(this::checkDivergence)
        .map(this::regressionBlocker)
        .or(this::checkSoakComplete)
        .or(() -> findRegression(MEASUREMENTS).map(this::regressionBlocker));
  }

  /** Returns the metrics that count immediately. */
  private List<CanaryMetric> events() {
    boolean isEphemeral = input.ensemble().hasEphemeralStorage();
    return List.of(
        isEphemeral ? CanaryMetric.RESTARTS_AFTER_EMPTY_START : CanaryMetric.RESTARTS,
        isEphemeral || member.hasJoinedInCurrentPod()
            ? CanaryMetric.ELECTIONS_AFTER_EMPTY_START
            : CanaryMetric.ELECTIONS);
  }

  private Optional<String> findRegression(List<CanaryMetric> metrics) {
    return metrics.stream()
        .flatMap(metric -> metric.findRegression(input, member, others).stream())
        .findFirst();
  }

  private Optional<String> checkDivergence() {
    return Optional.of("the data of %s differs from the data of the majority".formatted(podName()))
        .filter(_ -> input.recent().dataComparison().diverged().contains(member.id()));
  }

  /**
   * A member also counts digest mismatches if it has received a snapshot while clients were
   * writing, so only a data comparison decides.
   */
  private Optional<String> checkDataCompared() {
    return Optional.of(
            "the member reports digest mismatches, and its data has not"
                + " been compared with the other members yet")
        .filter(_ -> CanaryMetric.hasDigestMismatches(member))
        .filter(_ -> !input.recent().dataComparison().cleared().contains(member.id()));
  }

  private Optional<Blocker> checkSoakComplete() {
    return soakEnd().isAfter(input.state().now())
        ? Optional.of(
            soakingBlocker(
                ("this member is the canary for revision %s and must stay healthy"
                        + " until %s (spec.rollout.canarySoakSeconds is %d)")
                    .formatted(
                        pod().revision().orElseThrow(), soakEnd(), soakTime(input).toSeconds())))
        : findUnknownCause()
            .map(cause -> soakingBlocker("the health of the canary is unknown: " + cause));
  }

  /** A canary whose health is unknown does not pass (invariant I2). */
  private Optional<String> findUnknownCause() {
    return pod().readiness().readySince().isEmpty()
        ? Optional.of("its pod does not report when it became ready")
        : CanaryMetric.findUnknownCause(member).or(this::checkDataCompared);
  }

  private Blocker soakingBlocker(String message) {
    return Blocker.of(Reason.CANARY_SOAKING, podName(), message);
  }

  private Blocker regressionBlocker(String message) {
    return Blocker.of(
        Reason.CANARY_REGRESSED,
        podName(),
        "%s; the rollout of revision %s is stopped%s. Revert the spec, or continue anyway: %s"
            .formatted(
                message,
                pod().revision().orElseThrow(),
                BegunRollout.describe(input.state()).map("; %s"::formatted).orElse(""),
                ShellLine.format(
                    "kubectl annotate pod %s -n %s %s=%s",
                    podName(), input.names().namespace(), Labels.CANARY, Labels.ACCEPTED)));
  }

  private String podName() {
    return input.podName(member.id());
  }

  private PodFacts pod() {
    return member.pod().orElseThrow();
  }

  private static Duration soakTime(PlanInput input) {
    return Duration.ofSeconds(input.ensemble().rollout().canarySoakSeconds());
  }

  private static Stream<ObservedMember> voters(PlanInput input) {
    return input.committedConfig().voters().stream()
        .map(input.state()::member)
        .filter(m -> m.pod().isPresent());
  }

  private static Instant podCreationTime(ObservedMember member) {
    return member.pod().orElseThrow().createdAt();
  }
}
