package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Size;

/**
 * Adjusts the certificate that is requested from cert-manager, for issuers that do not sign the
 * default request.
 */
@ResourcePart
public record CertificateRequestSpec(
    @JsonPropertyDescription(
            "Common name (CN) of the certificate, for issuers that require one, such as"
                + " SelfSigned and default Vault roles. Default: none.")
        @Size(max = 64)
        @Change(Cost.LIVE)
        String commonName,
    @JsonPropertyDescription("Algorithm of the private key: ECDSA or RSA. Default: ECDSA.")
        @Change(Cost.LIVE)
        KeyAlgorithm keyAlgorithm,
    @JsonPropertyDescription(
            "If false, the certificate has only fully qualified names, such as"
                + " zk-client.ns.svc.cluster.local, for issuers that reject short names. Clients must"
                + " then use the addresses in <name>-connection. Default: true.")
        @Change(Cost.LIVE)
        Boolean shortNames) {}
