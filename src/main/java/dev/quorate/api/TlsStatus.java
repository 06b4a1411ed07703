package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;

/**
 * The TLS stage that all members have reached, and the certificate that clients see ({@code
 * status.tls}). A running ensemble enables TLS in stages (Plain, Accepting, Dialling, Required), so
 * that its members can always reach each other.
 */
@ResourcePart
public record TlsStatus(
    @JsonPropertyDescription(
            "Stage of enabling TLS that all members have reached: Plain, Accepting, Dialling or"
                + " Required, in this order.")
        String stage,
    @JsonPropertyDescription("Issuer of the certificate that members present to clients.")
        String issuer,
    @JsonPropertyDescription("Expiry time of that certificate (RFC 3339).") String notAfter) {}
