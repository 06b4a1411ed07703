package dev.quorate.ensemble.status;

import dev.quorate.api.TlsStatus;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.health.MemberTlsWait;
import dev.quorate.model.Reason;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Computes the Encrypted condition, which shows how far the members have switched to TLS, and the
 * TLS-related status fields. The condition exists only while members use TLS or the spec enables
 * it.
 */
final class EncryptedCondition {
  private EncryptedCondition() {}

  static Optional<ConditionValue> evaluate(ConditionInput input) {
    var notice = CaRotationNotice.find(input).map(found -> "; " + found.nextStep()).orElse("");
    return evaluateStages(input).map(value -> value.withMessage(value.message() + notice));
  }

  private static Optional<ConditionValue> evaluateStages(ConditionInput input) {
    var stages = memberStages(input);
    var target = input.ensemble().map(Ensemble::tlsStage);
    if (target.filter(TlsStage::usesTls).isEmpty()
        && stages.stream().noneMatch(TlsStage::usesTls)) {
      return Optional.empty();
    }
    if (!stages.isEmpty()
        && Collections.min(stages) == TlsStage.REQUIRED
        && target.orElse(TlsStage.REQUIRED) == TlsStage.REQUIRED) {
      return Optional.of(evaluateEncrypted(input, stages.size()));
    }
    var waitCause = findWaitCause(input);
    if (waitCause.isPresent()) {
      return waitCause.map(cause -> ConditionValue.ofFalse(Reason.SWITCHING_TLS, cause));
    }
    if (target.equals(Optional.of(TlsStage.ACCEPTING))) {
      return Optional.of(
          ConditionValue.ofFalse(
              Reason.SWITCHING_TLS,
              "traffic between members stays in plaintext until you remove spec.adopt.members, so that you can roll back"));
    }
    return Optional.of(evaluateSwitching(input, stages, target.orElse(TlsStage.REQUIRED)));
  }

  /**
   * Returns the condition while a TLS switch is incomplete. Between two stages every pod is up to
   * date, although more restarts will follow.
   */
  static Optional<ConditionValue> findSwitchInProgress(ConditionInput input) {
    var stages = memberStages(input);
    var heldAt = input.ensemble().map(Ensemble::tlsStage).filter(TlsStage.ACCEPTING::equals);
    return findWaitCause(input).isPresent()
            || stages.stream().allMatch(stage -> heldAt.equals(Optional.of(stage)))
        ? Optional.empty()
        : evaluate(input).filter(result -> !result.isTrue());
  }

  private static Optional<String> findWaitCause(ConditionInput input) {
    return input.ensemble().flatMap(spec -> new MemberTlsWait(spec, input.state()).findCause());
  }

  private static long countWithoutClientTls(ConditionInput input) {
    return input.state().pods().filter(pod -> pod.clientTls() != ClientTls.OPEN).count();
  }

  /**
   * Returns the TLS stage of each pod or, while there is no pod, the stage of the voters' template,
   * even if the ensemble is stopped. The template of removed observers may be outdated.
   */
  private static List<TlsStage> memberStages(ConditionInput input) {
    var podStages = input.state().pods().map(PodFacts::tls).toList();
    return podStages.isEmpty()
        ? input.state().statefulSet(Role.VOTER).stream()
            .flatMap(set -> set.template().stream())
            .map(ObservedPodTemplate::tlsStage)
            .toList()
        : podStages;
  }

  private static ConditionValue evaluateEncrypted(ConditionInput input, int members) {
    if (input.ensemble().flatMap(Ensemble::tls).isPresent() && countWithoutClientTls(input) > 0) {
      return ConditionValue.ofFalse(
          Reason.SWITCHING_TLS,
          "traffic between members uses TLS only; %d of %d members must restart to accept TLS from clients"
              .formatted(countWithoutClientTls(input), members));
    }
    if (!isTlsRequired(input) || countWithoutClientTls(input) > 0) {
      return ConditionValue.ofTrue(
          Reason.AS_EXPECTED, "traffic between members uses TLS only; " + describeClients(input));
    }
    long acceptingPlaintext =
        input.state().members().values().stream()
            .filter(member ->
                member.pod().filter(pod -> !pod.has(PodFacts.Flag.REJECTS_PLAINTEXT)).isPresent())
            .filter(member -> !input.isUpToDate(member.id()))
            .count();
    return acceptingPlaintext > 0
        ? ConditionValue.ofFalse(
            Reason.SWITCHING_TLS,
            "traffic between members uses TLS only; %d of %d members still accept plaintext clients"
                .formatted(acceptingPlaintext, members))
        : ConditionValue.ofTrue(
            Reason.AS_EXPECTED,
            "traffic between members uses TLS only; clients must use TLS with a client certificate (mTLS)");
  }

  private static String describeClients(ConditionInput input) {
    if (input.state().hasTlsOnlyMember()) {
      return "members reject plaintext clients until they have restarted";
    }
    return input.state().servesTlsClients() || input.ensemble().flatMap(Ensemble::tls).isPresent()
        ? "clients can use TLS or plaintext"
        : "clients use plaintext";
  }

  /**
   * Whether the spec in effect requires TLS from clients. An invalid spec counts if there is no
   * other.
   */
  private static boolean isTlsRequired(ConditionInput input) {
    return switch (input.summary().effective()) {
      case ReconcileSummary.InvalidSpec invalidSpec -> invalidSpec.validated().tlsOnly();
      case ReconcileSummary.Planned planned ->
          planned.validated().ensemble().tls().filter(TlsSettings::required).isPresent();
    };
  }

  private static ConditionValue evaluateSwitching(
      ConditionInput input, List<TlsStage> stages, TlsStage target) {
    if (stages.isEmpty()) {
      return ConditionValue.ofFalse(
          input.isStopped() ? Reason.STOPPED : Reason.POD_MISSING, "no member has a pod");
    }
    if (input.isPaused() || input.isStopped()) {
      return ConditionValue.ofFalse(
          Reason.SWITCHING_TLS,
          "the change to the TLS stage %s waits because spec.%s is true"
              .formatted(target.text(), input.isStopped() ? "stopped" : "paused"));
    }
    var unmanaged = input.quorum().external();
    if (!unmanaged.isEmpty()) {
      return ConditionValue.ofFalse(
          Reason.SWITCHING_TLS,
          ("the TLS change is blocked because the operator does not manage the servers %s and"
                  + " cannot reconfigure them; remove them from the ensemble first")
              .formatted(unmanaged));
    }
    var lowest = Collections.min(stages);
    var highest = Collections.max(stages);
    return ConditionValue.ofFalse(
        Reason.SWITCHING_TLS,
        ("%s, and the target stage is %s; each stage (Plain, Accepting,"
                + " Dialling, Required) needs a rolling restart")
            .formatted(
                lowest == highest
                    ? "all members are at the TLS stage " + lowest.text()
                    : "%d of %d members are at the TLS stage %s, the others at %s"
                        .formatted(
                            stages.stream().filter(stage -> stage == highest).count(),
                            stages.size(),
                            highest.text(),
                            lowest.text()),
                target.text()));
  }

  /** Returns the address to which clients connect. */
  static String endpoint(ConditionInput input) {
    var stages = memberStages(input);
    var endpoint = input.resourceNames().endpoint();
    boolean isEncrypted = !stages.isEmpty() && Collections.min(stages) == TlsStage.REQUIRED;
    return (isEncrypted && isTlsRequired(input) && countWithoutClientTls(input) == 0)
            || input.state().hasTlsOnlyMember()
        ? ResourceNames.toTlsEndpoint(endpoint)
        : endpoint;
  }

  /** Returns {@code status.tls}, or empty if no member serves TLS. */
  static Optional<TlsStatus> tlsStatus(ConditionInput input) {
    var stages = memberStages(input);
    if (stages.stream().noneMatch(TlsStage::usesTls)) {
      return Optional.empty();
    }
    String stage = Collections.min(stages).text();
    var certificate = input.state().tls().clientFacingCertificate();
    return certificate.map(
        facts -> new TlsStatus(stage, facts.issuer(), Timestamps.format(facts.expiresAt())));
  }
}
