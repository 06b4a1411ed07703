package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** One problem that a diagnostic rule has found ({@code status.problems}). */
@ResourcePart
public record ProblemStatus(
    @JsonPropertyDescription("Name of the diagnostic rule that found the problem.") String rule,
    @JsonPropertyDescription("Severity: Critical, Warning or Info.") String level,
    @JsonPropertyDescription("Pod name of the affected member, if any.") String member,
    @JsonPropertyDescription("Start of the problem (RFC 3339).") String since,
    @JsonPropertyDescription("What is wrong, and how to fix it.") String message,
    @JsonPropertyDescription("Suggested command to run next.") String command,
    @JsonPropertyDescription("Link to the runbook of the rule.") String runbook,
    @JsonPropertyDescription("Rule that found the likely cause of this problem.")
        String causedBy) {}
