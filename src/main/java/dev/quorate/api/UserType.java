package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How a ZookeeperUser authenticates. */
public enum UserType {
  /** With a client certificate, over TLS. */
  @JsonProperty("Certificate")
  CERTIFICATE,
  /** With a user name and a password. */
  @JsonProperty("Password")
  PASSWORD,
  /** With SASL: a password (DIGEST-MD5) or a Kerberos principal. */
  @JsonProperty("Sasl")
  SASL
}
