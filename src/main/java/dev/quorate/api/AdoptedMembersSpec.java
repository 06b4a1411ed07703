package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/**
 * The credentials with which the servers of an adopted ensemble authenticate each other ({@code
 * spec.adopt.members}).
 */
@ResourcePart
public record AdoptedMembersSpec(
    @JsonPropertyDescription(
            "Name of a Secret with the certificate that the previous servers present to each other:"
                + " tls.crt, tls.key and ca.crt as PEM. Default: they do not use TLS with each other.")
        @Size(max = 253)
        @Change(Cost.NOTHING)
        String tlsSecretName,
    @JsonPropertyDescription(
            "Name of a Secret with the DIGEST-MD5 login that the previous servers send to each other:"
                + " username and password. Default: they do not use SASL with each other.")
        @Size(max = 253)
        @Change(Cost.NOTHING)
        String saslSecretName) {}
