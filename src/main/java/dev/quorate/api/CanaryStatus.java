package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** The canary for which a step of a plan waits ({@code status.plan.steps[].canary}). */
@ResourcePart
public record CanaryStatus(
    @JsonPropertyDescription("Name of the canary's pod.") String member,
    @JsonPropertyDescription("How long the canary must stay healthy.") Long soakSeconds,
    @JsonPropertyDescription("When that time ends. Absent until the canary is ready.")
        String until) {}
