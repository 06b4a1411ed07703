package dev.quorate.tenant.credential.revocation;

/** Why a user is leaving the ensemble in which it has credentials. */
public enum DepartureCause {
  /** Someone has deleted the user or its namespace, or has changed {@code spec.clusterRef}. */
  DELIBERATE,
  /** The CRD or the ensemble is being deleted. */
  CASCADE,
  /** The deletion is too recent to tell, or the cached resource is outdated. */
  UNKNOWN
}
