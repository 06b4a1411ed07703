package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/**
 * One change of the members' configuration or pod template ({@code status.configurationHistory}).
 */
@ResourcePart
public record ConfigurationChangeStatus(
    @JsonPropertyDescription("Time when the change was applied (RFC 3339).") String time,
    @JsonPropertyDescription("Revision after the change.") String revision,
    @JsonPropertyDescription(
            "Names of the changed zoo.cfg keys, other files and pod fields, without values."
                + " Absent if the previous revision is unknown.")
        List<String> changed,
    @JsonPropertyDescription("Number of changed items that are not listed.") Integer more) {}
