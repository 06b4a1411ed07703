package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Whether the credentials of a ZookeeperUser keep their access when the user is deleted. */
public enum UserDeletionPolicy {
  @JsonProperty("Keep")
  KEEP,
  @JsonProperty("Revoke")
  REVOKE
}
