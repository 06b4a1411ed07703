package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/**
 * Records when the ensemble formed, that is, when it first had a quorum ({@code status.formed}).
 */
@ResourcePart
public record FormedStatus(
    @JsonPropertyDescription(
            "Version of the first committed dynamic configuration, in hexadecimal.")
        String configVersion,
    @JsonPropertyDescription("Time when the operator first saw a quorum (RFC 3339).")
        String time) {}
