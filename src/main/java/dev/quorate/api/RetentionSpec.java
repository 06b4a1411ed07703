package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/** Whether PVCs are kept or deleted when the ZookeeperCluster is deleted or a member leaves. */
@ResourcePart
public record RetentionSpec(
    @JsonPropertyDescription(
            "What happens to the PVCs when you delete the ZookeeperCluster: Retain keeps them,"
                + " Delete deletes them with their data. Deleting only a StatefulSet keeps them."
                + " A change to Retain also applies while the spec is paused or rejected; a change"
                + " to Delete waits. Default: Retain.")
        @Change(Cost.LIVE)
        RetentionPolicy whenDeleted,
    @JsonPropertyDescription(
            "What happens to the PVCs of members that a scale-down removes: Retain keeps them,"
                + " Delete deletes them. Scaling the StatefulSet directly never deletes a PVC."
                + " Default: Retain.")
        @Change(Cost.NOTHING)
        RetentionPolicy whenScaled) {}
