package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** A reference to a cert-manager issuer. */
@ResourcePart
public record IssuerSpec(
    @JsonPropertyDescription("Name of the cert-manager issuer.") @Required @Change(Cost.LIVE)
        String name,
    @JsonPropertyDescription(
            "Kind of the issuer, usually Issuer or ClusterIssuer. Default: Issuer.")
        @Change(Cost.LIVE)
        String kind,
    @JsonPropertyDescription(
            "API group of the issuer. Set it for external issuers. Default: cert-manager.io.")
        @Change(Cost.LIVE)
        String group) {}
