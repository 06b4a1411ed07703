package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** One change of the leader ({@code status.leaderHistory}). */
@ResourcePart
public record LeaderStatus(
    @JsonPropertyDescription("Time when the operator saw the change (RFC 3339).") String time,
    @JsonPropertyDescription("Pod name of the previous leader.") String from,
    @JsonPropertyDescription("Pod name of the new leader, if any.") String to,
    @JsonPropertyDescription("ZooKeeper epoch of the new leader.") Long epoch,
    @JsonPropertyDescription("Why the previous leader lost its role.") String cause) {}
