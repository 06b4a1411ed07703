package dev.quorate.ensemble.diagnosis.sample;

import java.util.Optional;

/**
 * A diagnostic rule for which a sample lacks the data.
 *
 * @param pod the member's pod, or empty for a rule about the whole ensemble
 */
public record EvaluationGap(String rule, Optional<String> pod) {}
