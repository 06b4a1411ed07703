package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Max;
import io.fabric8.generator.annotation.Min;

/** Settings of the observers, the members that do not vote ({@code spec.observers}). */
@ResourcePart
public record ObserversSpec(
    @JsonPropertyDescription(
            "Number of observers, 0 to 100. When you remove the last observers, their StatefulSet, their"
                + " Service and retained PVCs stay. Default: 0.")
        @Min(0)
        @Max(100)
        @Change(Cost.MEMBERSHIP_CHANGE)
        Integer replicas,
    @JsonPropertyDescription(
            "Storage of the observers. Replaces all of spec.storage for them, but inherits"
                + " retention if you omit it. Default: spec.storage.")
        StorageSpec storage,
    @JsonPropertyDescription(
            "Pod settings of the observers. Replaces all of spec.pod for them. Default:"
                + " spec.pod.")
        @Dispensable
        PodSettingsSpec pod) {}
