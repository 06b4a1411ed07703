package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * What managed an ensemble before Quorate adopted it (took it over in place): the Pravega operator,
 * or a plain StatefulSet.
 */
public enum AdoptionSource {
  @JsonProperty("PravegaOperator")
  PRAVEGA_OPERATOR,
  @JsonProperty("StatefulSet")
  STATEFUL_SET,

  /**
   * A pravega resource owns the ZookeeperCluster. An ensemble that does not exist yet is created
   * with pravega's names.
   */
  @JsonProperty("PravegaResource")
  PRAVEGA_RESOURCE
}
