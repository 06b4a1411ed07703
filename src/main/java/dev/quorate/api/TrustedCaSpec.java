package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;

/** An additional CA of client certificates (an item of {@code spec.tls.trustedCAs}). */
@ResourcePart
public record TrustedCaSpec(
    @JsonPropertyDescription("Name of a Secret whose key ca.crt has the CA certificates as PEM.")
        @Required
        @Size(max = 200)
        String secretName) {}
