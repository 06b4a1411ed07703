package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/**
 * A reference to the Secret with the connection details for applications, in the form that the
 * Service Binding specification requires.
 */
@ResourcePart
public record BindingStatus(
    @JsonPropertyDescription("Name of the Secret with the credentials.") String name) {}
