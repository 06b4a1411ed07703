package dev.quorate.tenant.znode.plan;

import dev.quorate.api.ZnodeProtection;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.tenant.acl.UserReferences;
import java.util.Optional;

/**
 * Validates {@code spec.adopt} and {@code spec.protect} of a ZookeeperZnode. These checks do not
 * depend on other resources or on the data in the ensemble.
 */
final class ZnodePolicyValidator {
  private ZnodePolicyValidator() {}

  /**
   * Returns the first violation.
   *
   * @param clusterNamespace the namespace of the ensemble
   */
  static Optional<ConditionValue> validate(ZookeeperZnode znode, String clusterNamespace) {
    // Unrelated data can have a path that equals the name of another namespace.
    if (Boolean.TRUE.equals(znode.getSpec().adopt())
        && !clusterNamespace.equals(znode.getMetadata().getNamespace())) {
      return Optional.of(
          ConditionValue.invalidSpec(
              ("spec.adopt: is allowed only in the ensemble's namespace %s; create the"
                      + " ZookeeperZnode there, with the ZookeeperUser of this namespace as spec.owner")
                  .formatted(clusterNamespace)));
    }
    return znode.getSpec().protect() == ZnodeProtection.EVERYTHING
            && UserReferences.owner(znode).isEmpty()
        ? Optional.of(
            ConditionValue.invalidSpec(
                "spec.protect: Everything requires an owner, because otherwise no client could write;"
                    + " set spec.owner"))
        : Optional.empty();
  }
}
