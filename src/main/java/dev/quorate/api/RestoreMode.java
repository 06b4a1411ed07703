package dev.quorate.api;

import com.fasterxml.jackson.annotation.JsonProperty;

/** What a ZookeeperRestore does with its subtree. */
public enum RestoreMode {
  /** Creates the znodes that are missing, and keeps all existing znodes. */
  @JsonProperty("Missing")
  MISSING,
  /** Makes the subtree equal to its state at the target time. */
  @JsonProperty("Replace")
  REPLACE,
  /** Only lists the changes since the target time. */
  @JsonProperty("Report")
  REPORT,
  /** Regularly tests that the newest data in the storage can be restored. */
  @JsonProperty("Check")
  CHECK
}
