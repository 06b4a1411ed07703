package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;
import io.fabric8.generator.annotation.Size;

/** The settings of a ZookeeperRestore with {@code mode: Check}. */
@ResourcePart
public record RestoreCheckSpec(
    @JsonPropertyDescription("Minutes between the starts of two checks. Default: 60.")
        @Min(1)
        @Max(10080)
        Integer intervalMinutes,
    @JsonPropertyDescription(
            "Age in minutes above which the newest data that a check has restored counts as too old. Default: twice intervalMinutes, plus 5; without a log archive, plus the time between scheduled backups.")
        @Min(1)
        @Max(525600)
        Integer maxAgeMinutes,
    @JsonPropertyDescription(
            "Name of any backup of the ensemble. It selects the ensemble if the storage path has backups of several. A full name (<backup>.<uid>) does so even after that backup has expired. If unset, the path must have backups of only one ensemble.")
        @Size(min = 1, max = 253)
        String backup,
    @JsonPropertyDescription(
            "Memory request and limit of the pod in MiB. The pod loads all data, like a member. Default: 1024.")
        @Min(128)
        @Max(1048576)
        Integer memoryMebibytes,
    @JsonPropertyDescription(
            "ServiceAccount of the pod, for example one with an IAM role. Default: storage.pod.serviceAccountName, or else the default ServiceAccount of the namespace.")
        @Size(min = 1, max = 253)
        String serviceAccountName) {}
