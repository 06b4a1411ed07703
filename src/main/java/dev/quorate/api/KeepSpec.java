package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** The retention of a backup schedule: how many backups are kept, and for how long. */
@ResourcePart
public record KeepSpec(
    @JsonPropertyDescription("Number of most recent backups to keep, 1 to 1000. Default: 7.")
        @Min(1)
        @Max(1000)
        Integer last,
    @JsonPropertyDescription(
            "Also keeps every backup that is younger than this number of days, 0 to 3650."
                + " Default: 30.")
        @Min(0)
        @Max(3650)
        Integer days) {}
