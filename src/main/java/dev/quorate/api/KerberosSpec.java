package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import io.fabric8.generator.annotation.Required;
import io.fabric8.generator.annotation.Size;
import java.util.List;

/** The Kerberos identity of the members ({@code spec.sasl.kerberos}). */
@ResourcePart
public record KerberosSpec(
    @JsonPropertyDescription(
            "Service principal that all members share, for example"
                + " zookeeper/zk-client.default.svc.cluster.local@EXAMPLE.COM.")
        @Required
        @Size(max = 512)
        @Change(Cost.ROLLING_RESTART)
        String principal,
    @JsonPropertyDescription(
            "Name of a Secret with the key keytab. The operator checks the keytab and passes a new"
                + " one to the members. Of the optional key krb5.conf, members use only clockskew"
                + " and allow_weak_crypto, from their next start on.")
        @Required
        @Size(max = 253)
        @Change(Cost.NOTHING)
        String secretName,
    @JsonPropertyDescription(
            "How ACLs name the principal hbase/host@EXAMPLE.COM. Short: hbase. WithoutRealm:"
                + " hbase/host. Full: the whole principal. To change it, remove spec.sasl first. Default: Short.")
        @Change(Cost.ROLLING_RESTART)
        KerberosNames names,
    @JsonPropertyDescription(
            "The auth_to_local rules for the first part of a principal, for example"
                + " the one in docs/how-to/sasl.md. DEFAULT is always the last rule. Default: none.")
        @Size(max = 50)
        @Change(Cost.ROLLING_RESTART)
        List<String> rules) {}
