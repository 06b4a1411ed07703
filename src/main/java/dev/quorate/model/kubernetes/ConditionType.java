package dev.quorate.model.kubernetes;

/**
 * The condition types of a {@code ZookeeperCluster}, in the order of {@code status.conditions}.
 * Their names and meanings are part of the API.
 */
public enum ConditionType {
  READY("Ready"),
  QUORUM_AVAILABLE("QuorumAvailable"),
  DEGRADED("Degraded"),
  MEMBERSHIP_IN_SYNC("MembershipInSync"),
  UP_TO_DATE("UpToDate"),
  PAUSED("Paused"),
  RECONCILING("Reconciling"),
  STALLED("Stalled"),
  DIAGNOSIS_CLEAR("DiagnosisClear"),
  /** Present only while a valid spec has warnings. */
  SPEC_WARNINGS("SpecWarnings"),
  /** Present only while members use TLS or the spec enables it. */
  ENCRYPTED("Encrypted"),
  /** Present only after the ensemble was restored from a backup. */
  RESTORED("Restored");

  private final String text;

  ConditionType(String text) {
    this.text = text;
  }

  /** Returns the value of the condition's {@code type} field. */
  public String text() {
    return text;
  }
}
