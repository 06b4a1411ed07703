package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** A period in which every time can be restored. */
@ResourcePart
public record TimeRangeStatus(
    @JsonPropertyDescription("Earliest target time of the range.") String from,
    @JsonPropertyDescription(
            "Latest target time of the range. Absent while transactions are being archived.")
        String to) {}
