package dev.quorate.ensemble.status;

import dev.quorate.api.ProblemStatus;
import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.ensemble.state.CaRotation;
import dev.quorate.model.ShellLine;
import dev.quorate.model.Timestamps;
import dev.quorate.model.quorum.MemberId;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Describes a CA rotation for the Encrypted condition and for {@code status.problems}. It is no
 * diagnostic rule, because its deadlines also pass while no member runs that could be examined.
 */
record CaRotationNotice(ConditionInput input, CaRotation rotation) {
  static Optional<CaRotationNotice> find(ConditionInput input) {
    return input.summary().caRotation().map(rotation -> new CaRotationNotice(input, rotation));
  }

  /** Returns what happens next, and when. */
  String nextStep() {
    var restart = ", so restart your applications before then";
    return "CA rotation: "
        + switch (rotation.phase()) {
          case ANNOUNCED -> "the operator adds a new CA" + when("");
          case PUBLISHING ->
              "the operator updates the Secrets for the current step"
                  + findHold().map(hold -> " as soon as " + hold).orElse("");
          case AWAITING_TRUST -> "the new CA starts signing certificates" + when(restart);
          case AWAITING_CERTIFICATES -> "trust in the old CA ends" + when(restart);
          case AWAITING_MEMBERS ->
              "members may still accept the old CA. The rotation ends" + when("");
          case CA_SECRET_LOST ->
              "it cannot continue until you restore Secret " + input.resourceNames().caSecret();
        };
  }

  ProblemStatus toProblem(StatusView before, String runbookLocation) {
    var names = input.resourceNames();
    return new ProblemStatus(
        CaRotation.PROBLEM,
        Severity.WARNING.text(),
        null,
        before.problems().stream()
            .filter(problem -> CaRotation.PROBLEM.equals(problem.rule()))
            .flatMap(problem -> Stream.ofNullable(problem.since()))
            .findFirst()
            .orElseGet(() -> Timestamps.format(input.state().now())),
        BoundedText.truncate(nextStep(), ". " + consequence()),
        ShellLine.format("kubectl describe zkc %s -n %s", names.cluster(), names.namespace()),
        "%s/%s.md".formatted(runbookLocation, CaRotation.PROBLEM),
        null);
  }

  private String consequence() {
    return switch (rotation.phase()) {
      case ANNOUNCED ->
          "All TLS applications must then restart within 30 days, and again in the next 30 days";
      case PUBLISHING -> "Wait for that before you restart applications";
      case AWAITING_TRUST ->
          "Applications that have not loaded the new CA by then cannot reconnect";
      case AWAITING_CERTIFICATES ->
          "Applications that have not loaded their new certificate by then cannot reconnect";
      case AWAITING_MEMBERS -> "Until then, old client certificates may still work";
      case CA_SECRET_LOST -> "Until then, members accept the old and the new CA";
    };
  }

  private String when(String advice) {
    return rotation
        .deadline()
        .filter(input.state().now()::isBefore)
        .map(deadline -> " at " + Timestamps.format(deadline) + advice)
        .orElseGet(
            () -> " as soon as " + findHold().or(this::findAwaitedMembers).orElse("possible"));
  }

  private Optional<String> findHold() {
    if (input.isStopped()) {
      return Optional.of("spec.stopped is false");
    }
    if (input.isPaused()) {
      return Optional.of("spec.paused is false");
    }
    return input.ensemble().isEmpty() ? Optional.of("the spec is valid") : Optional.empty();
  }

  private Optional<String> findAwaitedMembers() {
    if (!input.state().isFullyHealthy()) {
      var notReady = names(input.health().keySet().stream().filter(id -> !input.isReady(id)));
      return Optional.of(
          "every member is ready" + notReady.map(" (waiting for %s)"::formatted).orElse(""));
    }
    return names(input.state().tls().outdatedMembers().stream())
        .map(
            "every member has loaded the current certificates, which can take five minutes (waiting for %s)"
                ::formatted);
  }

  private Optional<String> names(Stream<MemberId> members) {
    return Optional.of(members.map(input::memberName).collect(Collectors.joining(", ")))
        .filter(names -> !names.isEmpty());
  }
}
