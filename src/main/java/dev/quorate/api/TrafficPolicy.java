package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The {@code externalTrafficPolicy} of Services with node ports or a load balancer. */
public enum TrafficPolicy {
  @JsonProperty("Cluster")
  CLUSTER,
  @JsonProperty("Local")
  LOCAL
}
