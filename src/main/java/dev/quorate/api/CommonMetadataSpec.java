package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.Map;

/** The labels and annotations of all objects of an ensemble ({@code spec.commonMetadata}). */
@ResourcePart
public record CommonMetadataSpec(
    @JsonPropertyDescription("Labels of all objects. Default: none.")
        @Size(max = 50)
        @ValidationRule(value = Cel.KEYS, message = Cel.KEYS_MESSAGE)
        @ValidationRule(value = Cel.LABEL_VALUES, message = Cel.LABEL_VALUES_MESSAGE)
        @ValidationRule(value = Cel.NOT_OWNED, message = Cel.NOT_OWNED_MESSAGE)
        @Change(Cost.ROLLING_RESTART)
        Map<String, String> labels,
    @JsonPropertyDescription("Annotations of all objects. Default: none.")
        @Size(max = 50)
        @ValidationRule(value = Cel.KEYS, message = Cel.KEYS_MESSAGE)
        @ValidationRule(value = Cel.NOT_OWNED, message = Cel.NOT_OWNED_MESSAGE)
        @Change(Cost.ROLLING_RESTART)
        Map<String, String> annotations) {}
