package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/**
 * The pending steps of a change, as far as they are known, and whether a user has approved them
 * ({@code status.plan}).
 */
@ResourcePart
public record PlanStatus(
    @JsonPropertyDescription(
            "ID of the plan. To approve the plan, set the annotation"
                + " zookeeper.quorate.dev/approve to this value.")
        String hash,
    @JsonPropertyDescription(
            "Waiting, Approved, or Outdated (the annotation approves a different plan, which has not finished).")
        String approval,
    @JsonPropertyDescription("Number of completed steps.") Integer done,
    @JsonPropertyDescription("The next steps, in order.") List<StepStatus> steps,
    @JsonPropertyDescription("Number of later steps that are not listed.") Integer more,
    @JsonPropertyDescription("Summary of all steps, from which the hash is computed.")
        List<String> outline) {}
