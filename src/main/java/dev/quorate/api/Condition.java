package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A status condition, in the standard form that Kubernetes tools read. */
@ResourcePart
public record Condition(
    @JsonPropertyDescription("Type of the condition, for example Ready.") String type,
    @JsonPropertyDescription("True, False or Unknown.") String status,
    @JsonPropertyDescription("Machine-readable reason for the status.") String reason,
    @JsonPropertyDescription("Human-readable explanation of the status.") String message,
    @JsonPropertyDescription("Time when the status last changed (RFC 3339).")
        String lastTransitionTime,
    @JsonPropertyDescription("The metadata.generation that this condition describes.")
        Long observedGeneration) {}
