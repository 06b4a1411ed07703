package dev.quorate.tenant.znode.plan;

import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.tenant.acl.UngrantedEntries;
import java.time.Duration;
import java.util.Optional;

/**
 * What a reconciliation reports for a ZookeeperZnode.
 *
 * @param protection the Protected condition; empty if the previous one stays
 * @param isProvisioned whether the resource has its path, so that applications may be using it
 * @param delay when to reconcile the resource again
 * @param ungranted the identities that ACLs contained although the spec does not name them; empty
 *     if the ACLs were not read
 */
public record ZnodeReport(
    ConditionValue ready,
    Optional<ConditionValue> protection,
    boolean isProvisioned,
    Duration delay,
    Optional<Ungranted> ungranted) {

  /**
   * Identities without a grant.
   *
   * @param areUsersRemoved whether the operator removes those that are ZookeeperUsers
   */
  public record Ungranted(UngrantedEntries entries, boolean areUsersRemoved) {

    public ClusterEvent toEvent() {
      return ClusterEvent.of(
          Reason.UNGRANTED_ACCESS,
          "ACLs contained identities that the spec does not name: "
              + entries.describe()
              + (areUsersRemoved ? "; the operator removes the entries of ZookeeperUsers" : ""));
    }
  }

  /** Reports a resource whose subtree the operator has not looked at. */
  public static ZnodeReport blocked(ConditionValue cause, boolean isProvisioned) {
    boolean isManaged =
        isProvisioned
            && cause.reason() != Reason.NAMESPACE_NOT_ADMITTED
            && cause.reason() != Reason.SUPERUSER_REFUSED;
    return new ZnodeReport(
        cause,
        isManaged ? Optional.empty() : Optional.of(cause),
        isProvisioned,
        ResourceRequeueDelays.forCondition(cause),
        Optional.empty());
  }
}
