package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether an ensemble with SASL still serves clients without a login. */
public enum SaslClients {
  /** Clients without a login are served too. */
  @JsonProperty("Accepted")
  ACCEPTED,
  /** Sessions without a SASL login or a client certificate are closed. */
  @JsonProperty("Required")
  REQUIRED
}
