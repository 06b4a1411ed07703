package dev.quorate.tenant.acl;

import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.zookeeper.znode.TreeQuota;

/**
 * The desired quota of a managed subtree. Quota errors are variants of this type, so that they do
 * not stop the maintenance of ACLs.
 */
public sealed interface DesiredQuota {

  /** The subtree has no quota. */
  record None() implements DesiredQuota {}

  /** The subtree has the given limits. */
  record Limited(TreeQuota limits) implements DesiredQuota {}

  /** The quota in the spec is invalid or cannot be enforced yet, so the existing quota is kept. */
  record Invalid(ConditionValue condition) implements DesiredQuota {}

  /** Another ZookeeperZnode has a quota that overlaps with this one. */
  record Conflicting(ConditionValue condition) implements DesiredQuota {}
}
