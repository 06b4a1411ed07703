package dev.quorate.ensemble.diagnosis.rule;

import java.util.List;
import java.util.Optional;

/**
 * The result of evaluating one diagnostic rule on one sample (a periodic reading of the members):
 * the problem is present, absent or unknown.
 */
public sealed interface Evaluation {

  /**
   * The problem is present.
   *
   * @param kind a key that is constant while the problem stays the same. The evidence is reported
   *     again only when the key changes, so that a fluctuating value causes no updates.
   * @param evidence the observed facts that show the problem
   * @param adviceOverride text for this specific case, or empty to use the rule's advice
   * @param clients the addresses of the clients that the evidence lists
   */
  record Match(
      Severity severity,
      String kind,
      String evidence,
      Optional<AdviceOverride> adviceOverride,
      List<String> clients)
      implements Evaluation {
    /** Creates a match whose evidence is also its key. */
    Match(Severity severity, String evidence) {
      this(severity, evidence, evidence, Optional.empty(), List.of());
    }

    /** Returns a copy with additional evidence, if there is any. */
    Match withEvidence(Optional<String> more) {
      return new Match(
          severity,
          kind,
          more.map(m -> evidence + "; " + m).orElse(evidence),
          adviceOverride,
          clients);
    }

    /** Returns a copy with the severity critical. */
    public Match asCritical() {
      return new Match(Severity.CRITICAL, kind, evidence, adviceOverride, clients);
    }

    /** Returns a copy with the advice for this specific case. */
    Match withAdvice(String symptom, String remedy) {
      return new Match(
          severity, kind, evidence, Optional.of(new AdviceOverride(symptom, remedy)), clients);
    }

    /** Returns a copy that is about the clients with these addresses. */
    Match withClients(List<String> addresses) {
      return new Match(severity, kind, evidence, adviceOverride, addresses);
    }
  }

  /** Replaces the symptom and the remedy of a rule's {@link Advice} for one specific case. */
  record AdviceOverride(String symptom, String remedy) {}

  /** The problem is absent. */
  record NoMatch() implements Evaluation {}

  /** The sample does not allow a decision. This neither starts nor clears a problem. */
  record Unknown() implements Evaluation {}

  static Evaluation match(Severity severity, String evidence) {
    return new Match(severity, evidence);
  }

  static Evaluation match(Severity severity, String kind, String evidence) {
    return new Match(severity, kind, evidence, Optional.empty(), List.of());
  }

  static Evaluation noMatch() {
    return new NoMatch();
  }

  static Evaluation unknown() {
    return new Unknown();
  }

  static Evaluation matchIf(boolean condition, Severity severity, String evidence) {
    return condition ? match(severity, evidence) : noMatch();
  }
}
