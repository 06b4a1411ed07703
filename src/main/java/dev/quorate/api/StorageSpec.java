package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.ValidationRule;

/** The volumes on which members store their data ({@code spec.storage}). */
@ResourcePart
@ValidationRule(
    value = "self.type == 'Ephemeral' || has(self.data)",
    message =
        "storage.data: is required; set data: {size: 10Gi}, or for tests type: Ephemeral"
            + " with acknowledgeDataLoss: true")
@ValidationRule(
    value =
        "self.type != 'Ephemeral' || (has(self.acknowledgeDataLoss) && self.acknowledgeDataLoss)",
    message =
        "storage.acknowledgeDataLoss: Ephemeral storage loses acknowledged writes when pods"
            + " are deleted; set it to true, or use type: Persistent")
@ValidationRule(
    value = "self.type != 'Ephemeral' || (!has(self.data) && !has(self.log))",
    message =
        "storage: data and log are not allowed with type Ephemeral; remove them, or use"
            + " type: Persistent")
@ValidationRule(
    value = "self.type == oldSelf.type",
    message =
        "storage.type: cannot change, because members would start without their data;"
            + " revert it, or migrate to a new ensemble")
@ValidationRule(
    value = "has(self.log) == has(oldSelf.log)",
    message =
        "storage.log: cannot be added or removed after creation; revert the change, or"
            + " migrate to a new ensemble")
public record StorageSpec(
    @JsonPropertyDescription(
            "Persistent: each member stores its data on a PVC. Ephemeral: a member loses its"
                + " data when its pod is deleted; only for tests, and requires acknowledgeDataLoss."
                + " Default: Persistent.")
        @Default("Persistent")
        @Change(Cost.NEVER)
        StorageType type,
    @JsonPropertyDescription(
            "Must be true if type is Ephemeral. It confirms that acknowledged writes can be"
                + " lost when pods are deleted. Default: false.")
        @Change(Cost.NOTHING)
        Boolean acknowledgeDataLoss,
    @JsonPropertyDescription(
            "Each member's volume for snapshots, and for transaction logs if there is no log"
                + " volume. Required if type is Persistent.")
        VolumeSpec data,
    @JsonPropertyDescription(
            "A separate volume per member for transaction logs (dataLogDir), for heavy write"
                + " loads. If unset, they are on the data volume.")
        @Change(Cost.NEVER)
        VolumeSpec log,
    @JsonPropertyDescription("Whether PVCs are kept or deleted after a scale-down or deletion.")
        RetentionSpec retention) {}
