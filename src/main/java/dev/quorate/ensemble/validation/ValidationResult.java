package dev.quorate.ensemble.validation;

import dev.quorate.ensemble.validation.context.OpenAdvisory;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.spec.Ensemble;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The result of validating a {@code ZookeeperCluster} spec: either the {@link Ensemble} with
 * warnings, or the violations.
 */
public sealed interface ValidationResult {

  /**
   * The spec is valid and the operator can apply it.
   *
   * @param warnings the warnings for the user, in the order of the rules
   * @param advisories the known vulnerabilities and bugs that affect the running ZooKeeper version
   */
  record Valid(Ensemble ensemble, List<SpecWarning> warnings, List<OpenAdvisory> advisories)
      implements ValidationResult {
    public Valid {
      warnings = List.copyOf(warnings);
      advisories = List.copyOf(advisories);
    }

    /** Returns a copy with additional warnings. */
    public Valid withWarnings(List<SpecWarning> additional) {
      return new Valid(
          ensemble, Stream.concat(warnings.stream(), additional.stream()).toList(), advisories);
    }
  }

  /**
   * The spec is invalid. The operator does not apply it and leaves the running ensemble unchanged.
   *
   * @param violations all violations (at least one), in the order of the rules
   * @param tlsOnly whether the invalid spec requires clients to use TLS
   */
  record Invalid(List<Violation> violations, boolean tlsOnly) implements ValidationResult {
    public Invalid {
      violations = List.copyOf(violations);
    }

    /** Creates a result for a spec that does not require TLS for clients. */
    public Invalid(List<Violation> violations) {
      this(violations, false);
    }

    /** Joins all violations into one message. */
    public String message() {
      return violations.stream().map(Violation::message).collect(Collectors.joining(". "));
    }
  }
}
