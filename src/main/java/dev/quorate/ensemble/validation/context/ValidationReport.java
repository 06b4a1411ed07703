package dev.quorate.ensemble.validation.context;

import dev.quorate.model.Reason;
import java.util.ArrayList;
import java.util.List;

/**
 * Collects the violations and warnings that the validation rules find. It keeps only as many as fit
 * into the message of a status condition.
 */
public final class ValidationReport {
  private static final int MAX_ENTRIES = 20;

  private final List<Violation> violations = new ArrayList<>();
  private final List<SpecWarning> warnings = new ArrayList<>();
  private int omittedViolations;

  public void reject(String field, String reason, String remedy) {
    reject(new Violation(field, reason, remedy));
  }

  /** Adds a violation that was found outside the rules. */
  public void reject(Violation violation) {
    if (violations.size() < MAX_ENTRIES) {
      violations.add(violation);
    } else {
      omittedViolations++;
    }
  }

  public void warn(String field, String message) {
    warn(Reason.SPEC_WARNING, field, message);
  }

  public void warn(Reason reason, String field, String message) {
    if (warnings.size() < MAX_ENTRIES) {
      warnings.add(new SpecWarning(reason, field, message));
    }
  }

  /** Whether an earlier rule has already rejected this field. */
  public boolean hasRejected(String field) {
    return violations.stream().anyMatch(violation -> violation.field().equals(field));
  }

  public boolean hasViolations() {
    return !violations.isEmpty();
  }

  public List<Violation> violations() {
    var all = new ArrayList<>(violations);
    if (omittedViolations > 0) {
      all.add(
          new Violation(
              "spec",
              "has " + omittedViolations + " more errors",
              "correct the listed errors to see the others"));
    }
    return all;
  }

  public List<SpecWarning> warnings() {
    return List.copyOf(warnings);
  }
}
