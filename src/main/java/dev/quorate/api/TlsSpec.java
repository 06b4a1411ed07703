package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import io.fabric8.generator.annotation.ValidationRule;
import java.util.List;

/** TLS between members and clients ({@code spec.tls}). */
@ResourcePart
public record TlsSpec(
    @JsonPropertyDescription(
            "Whether clients must use TLS. Required: clients need TLS and a client certificate"
                + " (mTLS); plaintext sessions are rejected. Accepted: clients may use plaintext or"
                + " TLS, with or without a certificate.")
        @Required
        @Change(Cost.ROLLING_RESTART)
        TlsClients clients,
    @JsonPropertyDescription(
            "Additional DNS names and IP addresses (SANs) for the certificate, for example"
                + " zk.example.com. The names inside the Kubernetes cluster are always included."
                + " Default: none.")
        @Size(max = 50)
        @ValidationRule(
            value =
                Cel.UNCHANGED
                    + "self.all(n, n.matches(r'^\\s*((\\*\\.)?([A-Za-z0-9]([-A-Za-z0-9]*[A-Za-z0-9])?\\.)*[A-Za-z]([-A-Za-z0-9]*[A-Za-z0-9])?"
                    + "|[0-9]{1,3}(\\.[0-9]{1,3}){3}|[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*)\\s*$'))",
            message =
                "tls.names: must be host names or IP addresses without a port, for example"
                    + " zk.example.com or 203.0.113.7",
            optionalOldSelf = true)
        @Change(Cost.LIVE)
        List<String> names,
    @JsonPropertyDescription(
            "Presents a certificate from cert-manager or from your own Secret to clients. If"
                + " unset, the operator issues the certificate. Adding or removing this object causes"
                + " a rolling restart.")
        CertificateSpec certificate,
    @JsonPropertyDescription(
            "TLS for the members' metrics on port 7000: Plaintext, Accepted (plaintext or TLS)"
                + " or Required (TLS only). Accepted and Required need ZooKeeper 3.10. Default:"
                + " Plaintext.")
        @Change(Cost.ROLLING_RESTART)
        TlsMetrics metrics,
    @JsonPropertyDescription(
            "Additional CAs whose client certificates members accept. Such a CA can issue a certificate"
                + " for any identity. Default: none.")
        @Size(max = 10)
        @Change(Cost.ROLLING_RESTART)
        List<TrustedCaSpec> trustedCAs) {}
