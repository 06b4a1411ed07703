package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/** The {@code trafficDistribution} of the client Service. */
public enum TrafficDistribution {
  @JsonProperty("PreferClose")
  PREFER_CLOSE,
  @JsonProperty("PreferSameZone")
  PREFER_SAME_ZONE,
  @JsonProperty("PreferSameNode")
  PREFER_SAME_NODE
}
