package dev.quorate.model.spec;

import java.util.Optional;

/**
 * Specifies whether a user must approve the planned steps before the operator performs them, and
 * which plan was approved.
 *
 * @param required whether every disruption except healing (bringing back a failed member) waits
 *     until its plan is approved
 * @param approvedHash the hash of the most recently approved plan, from the approve annotation
 */
public record ApprovalSettings(boolean required, Optional<String> approvedHash) {
  public static final ApprovalSettings NOT_REQUIRED = new ApprovalSettings(false, Optional.empty());
}
