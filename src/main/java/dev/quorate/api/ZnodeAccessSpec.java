package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The permissions on a ZookeeperZnode of a user who is not its owner. */
@ResourcePart
public record ZnodeAccessSpec(
    @JsonPropertyDescription(
            "Name of a ZookeeperUser. Use namespace/name for a user in a different namespace"
                + " that the ensemble allows.")
        @Required
        @Size(min = 1, max = 127)
        String user,
    @JsonPropertyDescription(
            "ACL permissions of the user: any of Read, Write, Create, Delete and Admin."
                + " Default: Read.")
        @Size(max = 5)
        List<ZnodePermission> permissions) {}
