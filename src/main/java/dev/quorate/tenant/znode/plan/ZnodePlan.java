package dev.quorate.tenant.znode.plan;

import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.RootZnodeOrigin;
import dev.quorate.tenant.acl.UserIdentities;
import java.time.Duration;
import java.util.Optional;

/** What to do for a ZookeeperZnode. */
public sealed interface ZnodePlan {

  /**
   * A user in the spec, or a resource above the path, has not been reconciled yet.
   *
   * @param delay when to look again
   */
  record Wait(ConditionValue cause, Duration delay) implements ZnodePlan {}

  /** The resource does not get its path. */
  record Reject(ConditionValue cause) implements ZnodePlan {}

  /**
   * The spec is not applied, but the resource has its path. The grants stay as they are, and still
   * follow the logins of their users.
   */
  record Preserve(ConditionValue cause, DesiredSubtree tree, UserIdentities users)
      implements ZnodePlan {}

  /**
   * The subtree gets the state of the spec.
   *
   * @param origin the origin of the root znode after the step
   * @param lostUser reports a user in {@code spec.access} that has disappeared since its grant
   */
  record Apply(
      DesiredSubtree tree,
      UserIdentities users,
      RootStep rootStep,
      RootZnodeOrigin origin,
      Optional<ConditionValue> lostUser)
      implements ZnodePlan {}

  /** How the subtree gets its root znode. */
  enum RootStep {
    /** It exists, and keeps its ACL entries. */
    KEEP,
    /** It is created with its ancestors. */
    CREATE,
    /** It is created as the top znode of a tenant, whose resources will use it as their parent. */
    CREATE_FOR_TENANT,
    /** It exists but is empty, and gets the ACL of a new root unless it is adopted. */
    TAKE_OVER
  }
}
