package dev.quorate.ensemble.state;

import dev.quorate.ensemble.state.CaFacts.RotationStep;
import dev.quorate.model.spec.Ensemble;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * A rotation of the operator's CAs as users see it: from its announcement until every member has
 * stopped trusting the old CAs.
 *
 * @param deadline when the next step is due; empty if the phase does not wait for applications
 */
public record CaRotation(Phase phase, Optional<Instant> deadline) {
  /** The name of the problem in the status, and of its runbook. */
  public static final String PROBLEM = "CaRotation";

  private static final Duration ADVANCE_NOTICE = Duration.ofDays(30);

  /** What the rotation waits for. */
  public enum Phase {
    /** The automatic rotation starts soon. */
    ANNOUNCED,
    /** The CA Secret is a step ahead of the certificates. */
    PUBLISHING,
    /** Applications must load the new CA. */
    AWAITING_TRUST,
    /** Applications must load their new certificates. */
    AWAITING_CERTIFICATES,
    /** Members must stop trusting the old CAs. */
    AWAITING_MEMBERS,
    /** Members trust two CAs, and the CA Secret is unusable. */
    CA_SECRET_LOST
  }

  /** Returns the rotation that is announced or in progress, if it concerns applications. */
  public static Optional<CaRotation> find(ObservedState state, Ensemble ensemble) {
    return ensemble.tls().isPresent()
        ? findWithRequest(state, ensemble.requests().renewCasAt())
        : find(state);
  }

  /** Like {@link #find(ObservedState, Ensemble)}, if no spec was accepted. */
  public static Optional<CaRotation> find(ObservedState state) {
    return state.servesTlsClients() ? findWithRequest(state, Optional.empty()) : Optional.empty();
  }

  private static Optional<CaRotation> findWithRequest(
      ObservedState state, Optional<Instant> requestedAt) {
    var tls = state.tls();
    return findPhase(tls, state.now())
        .map(phase ->
            switch (phase) {
              case ANNOUNCED, AWAITING_TRUST, AWAITING_CERTIFICATES ->
                  new CaRotation(
                      phase,
                      tls.nextCaRotationStepTime(
                          requestedAt, CertificateSwitchSchedule.TRUST_GRACE_PERIOD));
              case PUBLISHING, AWAITING_MEMBERS, CA_SECRET_LOST ->
                  new CaRotation(phase, Optional.empty());
            });
  }

  private static Optional<Phase> findPhase(TlsFacts tls, Instant now) {
    boolean trustsTwoCas = tls.trustedCas().size() > 1;
    if (tls.cas().isEmpty()) {
      return Optional.of(Phase.CA_SECRET_LOST).filter(_ -> trustsTwoCas);
    }
    var cas = tls.cas().orElseThrow();
    if (!isPublished(cas, tls) && (trustsTwoCas || cas.step() != RotationStep.SETTLED)) {
      return Optional.of(Phase.PUBLISHING);
    }
    return switch (cas.step()) {
      case SETTLED ->
          Optional.of(Phase.ANNOUNCED)
              .filter(_ -> !now.isBefore(cas.renewalTime().minus(ADVANCE_NOTICE)));
      case INTRODUCED -> Optional.of(Phase.AWAITING_TRUST);
      case REPLACED -> Optional.of(Phase.AWAITING_CERTIFICATES);
      case REMOVED -> Optional.of(Phase.AWAITING_MEMBERS);
    };
  }

  private static boolean isPublished(CaFacts cas, TlsFacts tls) {
    return cas.trustedCas().equals(tls.trustedCas())
        && tls.memberCertificate().filter(own -> own.issuer().equals(cas.signingCa())).isPresent();
  }
}
