package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import java.util.List;

/** The SASL settings that all members have reached ({@code status.sasl}). */
@ResourcePart
public record SaslStatus(
    @JsonPropertyDescription(
            "Stage of enabling SASL that all members have reached: Off, Accepted or Required."
                + " Do not give clients a login while it is Off.")
        String stage,
    @JsonPropertyDescription("DIGEST-MD5 or Kerberos.") String mechanism,
    @JsonPropertyDescription("The Kerberos principal of the members.") String principal,
    @JsonPropertyDescription("Key version numbers (kvno) of that principal in the members' keytab.")
        List<Long> keyVersions,
    @JsonPropertyDescription(
            "The principals that clients request from the KDC for the members' host names,"
                + " unless they set zookeeper.server.principal. Each one that is used must be an alias of the members' principal.")
        List<String> serviceNames) {}
