package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/**
 * Which installation of the operator manages the resource, in case more than one watches it ({@code
 * status.operator}).
 */
@ResourcePart
public record OperatorStatus(
    @JsonPropertyDescription(
            "The installation that manages this resource: namespace and name of its Lease, or"
                + " of its Deployment if it has no Lease.")
        String name,
    @JsonPropertyDescription(
            "A second installation that is checking whether the managing one still runs.")
        String askedBy,
    @JsonPropertyDescription(
            "A second installation that also watches this resource but does not act. Uninstall"
                + " it, or give each installation its own namespaces.")
        String other) {}
