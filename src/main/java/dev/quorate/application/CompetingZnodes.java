package dev.quorate.application;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.validation.NamespaceReference;
import dev.quorate.ensemble.validation.NamespaceReference.Target;
import dev.quorate.model.ConditionValue;
import dev.quorate.model.Reason;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds conflicts between one ZookeeperZnode and the other ZookeeperZnodes of the same ensemble:
 * equal znode paths, nested paths and nested quotas. Resources that may not use their path are
 * ignored, because anyone can create a resource that requests the path of another.
 *
 * @param candidates the other resources that are provisioned or may use their path, even if their
 *     spec has other errors
 * @param clusterNamespace the namespace of the ensemble
 */
record CompetingZnodes(
    ZookeeperZnode znode, List<ZookeeperZnode> candidates, String clusterNamespace) {
  CompetingZnodes {
    candidates = List.copyOf(candidates);
  }

  static CompetingZnodes of(ZookeeperZnode znode, CachedEnsemble ensemble, UserZnodeIndex index) {
    return new CompetingZnodes(
        znode,
        index
            .znodesOf(EnsembleLookup.clusterId(znode, znode.getSpec().clusterRef()))
            .filter(other -> !Objects.equals(uid(other), uid(znode)))
            .filter(other -> ZnodePath.isAllowed(other, ensemble.ensemble().names().namespace()))
            .filter(other -> wasProvisioned(other) || mayUsePath(other, ensemble))
            .toList(),
        ensemble.ensemble().names().namespace());
  }

  private Stream<ZookeeperZnode> validCandidates() {
    return candidates.stream()
        .filter(other ->
            wasProvisioned(other)
                || ZnodePolicyValidator.validate(other, clusterNamespace).isEmpty());
  }

  private static String uid(ZookeeperZnode znode) {
    return znode.getMetadata().getUid();
  }

  /**
   * Returns whether the status shows that the path was provisioned. The resource then keeps the
   * path until it is deleted. A tenant can write the status, so see also {@link #isOverridden}.
   */
  static boolean wasProvisioned(ZookeeperZnode znode) {
    return znode.getStatus() != null && znode.getStatus().configMapName() != null;
  }

  private static boolean mayUsePath(ZookeeperZnode znode, CachedEnsemble ensemble) {
    return NamespaceReference.ZNODE_CLUSTER
            .findViolation(znode.getMetadata().getNamespace(), Target.of(ensemble.ensemble()))
            .isEmpty()
        && ZnodePath.validate(znode, ensemble.ensemble().names().namespace()).isEmpty();
  }

  /** Returns whether a resource is outside the ensemble's namespace. */
  boolean isTenant(ZookeeperZnode resource) {
    return !resource.getMetadata().getNamespace().equals(clusterNamespace);
  }

  /**
   * Returns whether a resource of the ensemble's namespace manages the path of this tenant's
   * resource. The path then does not count as provisioned, whatever the status and ConfigMap claim.
   */
  boolean isOverridden() {
    return candidates.stream().anyMatch(other -> wasProvisioned(other) && overrides(other, znode));
  }

  /** A tenant keeps a nested path only if its resource is older, which it cannot forge. */
  private boolean overrides(ZookeeperZnode outer, ZookeeperZnode inner) {
    boolean isInnerOlder =
        inner
                .getMetadata()
                .getCreationTimestamp()
                .compareTo(outer.getMetadata().getCreationTimestamp())
            < 0;
    return !isTenant(outer)
        && isTenant(inner)
        && (ZnodePath.of(inner).equals(ZnodePath.of(outer))
            || (ZnodePath.isBelow(ZnodePath.of(inner), ZnodePath.of(outer)) && !isInnerOlder));
  }

  private static String name(ZookeeperZnode znode) {
    return EnsembleLookup.format(ResourceID.fromResource(znode));
  }

  /**
   * Returns a PathTaken condition if another resource has priority for the path.
   *
   * @param isProvisioned whether the path was provisioned for this resource; this takes precedence
   *     over age, because restored resources have the creation time of the restore
   */
  Optional<ConditionValue> findPathConflict(boolean isProvisioned) {
    return validCandidates()
        .filter(this::conflictsWith)
        .filter(other -> !isProvisioned || isTenant(znode) == isTenant(other))
        .filter(other ->
            wasProvisioned(other) == isProvisioned ? isOlder(other) : wasProvisioned(other))
        .min(Comparator.comparing(CompetingZnodes::creationOrderKey))
        .map(other ->
            ConditionValue.ofFalse(
                Reason.PATH_TAKEN,
                "path %s is already managed by ZookeeperZnode %s; choose a different spec.path"
                    .formatted(ZnodePath.of(other), name(other))));
  }

  /** Only resources of the same namespace may use a path below the path of another resource. */
  private boolean conflictsWith(ZookeeperZnode other) {
    var path = ZnodePath.of(znode);
    var taken = ZnodePath.of(other);
    return path.equals(taken)
        || (ZnodePath.isBelow(path, taken)
            && !other.getMetadata().getNamespace().equals(znode.getMetadata().getNamespace()));
  }

  private boolean isOlder(ZookeeperZnode other) {
    return creationOrderKey(other).compareTo(creationOrderKey(znode)) < 0;
  }

  private static String creationOrderKey(ZookeeperZnode znode) {
    return znode.getMetadata().getCreationTimestamp() + " " + uid(znode);
  }

  /** Returns the paths below this path that belong to other resources. */
  SortedSet<String> nestedPaths() {
    return nestedZnodes().map(ZnodePath::of).collect(Collectors.toCollection(TreeSet::new));
  }

  private Stream<ZookeeperZnode> nestedZnodes() {
    var path = ZnodePath.of(znode);
    return validCandidates()
        .filter(other -> ZnodePath.isBelow(ZnodePath.of(other), path))
        .filter(other -> !overrides(znode, other) && !wasRejectedAsNested(other));
  }

  /**
   * Returns whether the other resource is in a different namespace and was rejected with PathTaken.
   */
  private boolean wasRejectedAsNested(ZookeeperZnode other) {
    return !wasProvisioned(other)
        && !other.getMetadata().getNamespace().equals(znode.getMetadata().getNamespace())
        && other.getStatus() != null
        && other.getStatus().conditions() != null
        && other.getStatus().conditions().stream()
            .anyMatch(condition -> Reason.PATH_TAKEN.text().equals(condition.reason()));
  }

  /** Returns the name of a resource that would lose its data if this path were deleted. */
  Optional<String> findNestedZnode() {
    return nestedZnodes()
        .filter(other -> !other.isMarkedForDeletion())
        .map(CompetingZnodes::name)
        .findFirst();
  }

  /**
   * Returns whether another resource requests the same path, as happens when a resource is renamed.
   */
  boolean hasSuccessor() {
    var path = ZnodePath.of(znode);
    return candidates.stream()
        .anyMatch(other -> !other.isMarkedForDeletion() && ZnodePath.of(other).equals(path));
  }

  /** Returns an InvalidSpec condition if an older resource has a quota above or below this path. */
  Optional<ConditionValue> findQuotaConflict() {
    var path = ZnodePath.of(znode);
    return validCandidates()
        .filter(
            other -> other.getSpec().quota() != null && isOlder(other) && !overrides(znode, other))
        .filter(other ->
            ZnodePath.isBelow(path, ZnodePath.of(other))
                || ZnodePath.isBelow(ZnodePath.of(other), path))
        .findFirst()
        .map(other ->
            ConditionValue.invalidSpec(
                ("spec.quota: %s already has a quota (ZookeeperZnode %s), and ZooKeeper does not"
                        + " support nested quotas; remove one of the two quotas")
                    .formatted(ZnodePath.of(other), name(other))));
  }
}
