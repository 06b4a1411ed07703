package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;

/** SASL authentication of clients ({@code spec.sasl}). */
@ResourcePart
public record SaslSpec(
    @JsonPropertyDescription(
            "Whether clients must log in. Accepted: clients may log in or stay anonymous."
                + " Required: members close sessions that have neither a SASL login nor a client certificate.")
        @Required
        @Change(Cost.ROLLING_RESTART)
        SaslClients clients,
    @JsonPropertyDescription(
            "Uses Kerberos (GSSAPI). If unset, clients log in with a password (DIGEST-MD5)."
                + " To change the mechanism, remove spec.sasl first.")
        KerberosSpec kerberos) {}
