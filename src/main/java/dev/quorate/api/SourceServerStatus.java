package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** What a migration needs from a source server ({@code status.blocked[].sourceServer}). */
@JsonInclude(JsonInclude.Include.NON_NULL)
@JsonIgnoreProperties(ignoreUnknown = true)
public record SourceServerStatus(
    @JsonPropertyDescription("What the server must do: Stop, Start or Sync.") String action,
    @JsonPropertyDescription("Host name of the server.") String host,
    @JsonPropertyDescription("Whether a rollback is impossible after this step.") Boolean last) {}
