package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/** How much of a client's Kerberos principal identifies the client in ACLs. */
public enum KerberosNames {
  /** Without host and realm: {@code hbase}. */
  @JsonProperty("Short")
  SHORT,
  /** Without the realm: {@code hbase/host}. */
  @JsonProperty("WithoutRealm")
  WITHOUT_REALM,
  /** The whole principal: {@code hbase/host@EXAMPLE.COM}. */
  @JsonProperty("Full")
  FULL
}
