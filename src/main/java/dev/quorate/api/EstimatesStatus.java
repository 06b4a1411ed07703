package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/**
 * How long changes of the ensemble are expected to take with its current data, and how long writes
 * pause ({@code status.estimates}).
 */
@ResourcePart
public record EstimatesStatus(
    @JsonPropertyDescription("How long writes pause when the leader restarts, in milliseconds.")
        Long writePauseMillis,
    @JsonPropertyDescription("Time to restart one member, in seconds.") Long memberRestartSeconds,
    @JsonPropertyDescription("Time to add one member, which copies all data, in seconds.")
        Long memberJoinSeconds,
    @JsonPropertyDescription(
            "Time for a rolling restart of all members while clients are connected, in seconds.")
        Long rollingRestartSeconds,
    @JsonPropertyDescription(
            "Source of these times: Measured (a member timed a snapshot) or DataSize (derived"
                + " from the amount of data).")
        String source) {}
