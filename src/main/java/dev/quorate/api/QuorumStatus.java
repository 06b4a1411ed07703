package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/**
 * The voters of the committed configuration, and how many of them are synced ({@code
 * status.quorum}).
 */
@ResourcePart
public record QuorumStatus(
    @JsonPropertyDescription("Number of voters in the committed dynamic configuration.")
        Integer voters,
    @JsonPropertyDescription(
            "Number of voters that are synced with the leader, including the leader.")
        Integer synced,
    @JsonPropertyDescription("Number of voters that a quorum requires.") Integer majority,
    @JsonPropertyDescription("Number of synced voters that can fail without losing the quorum.")
        Integer mayLose,
    @JsonPropertyDescription("Pod name of the leader. Absent if there is no leader.") String leader,
    @JsonPropertyDescription("Version of the committed dynamic configuration, in hexadecimal.")
        String configVersion,
    @JsonPropertyDescription("One-line summary, for example \"3/3, may lose 1\".")
        String summary) {}
