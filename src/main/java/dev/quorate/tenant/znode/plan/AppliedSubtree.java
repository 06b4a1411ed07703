package dev.quorate.tenant.znode.plan;

import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.tenant.acl.WalkStatus;
import dev.quorate.zookeeper.znode.AclEntry;
import java.util.List;
import java.util.Optional;

/**
 * The state of a subtree after its plan was applied, from which the status is computed.
 *
 * @param walk the progress of the background update of the subtree's ACLs
 * @param gate the protection that the members now enforce for the subtree
 * @param rootAcl the ACL of the root znode
 * @param parentAcl the ACL of its parent
 * @param quotaProblem why the desired quota is not in effect
 */
public record AppliedSubtree(
    WalkStatus walk,
    SubtreeGate gate,
    List<AclEntry> rootAcl,
    List<AclEntry> parentAcl,
    Optional<ConditionValue> quotaProblem) {}
