package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** What a migration needs from a source server ({@code status.blocked[].sourceServer}). */
@ResourcePart
public record SourceServerStatus(
    @JsonPropertyDescription("What the server must do: Stop, Start or Sync.") String action,
    @JsonPropertyDescription("Host name of the server.") String host,
    @JsonPropertyDescription("Whether a rollback is impossible after this step.") Boolean last) {}
