package dev.quorate.tenant.znode.plan;

import static dev.quorate.tenant.acl.ZnodePath.wasProvisioned;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.validation.NamespaceReference;
import dev.quorate.ensemble.validation.NamespaceReference.Target;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.tenant.acl.DesiredSubtree;
import dev.quorate.tenant.acl.PathRules;
import dev.quorate.tenant.acl.ProtectionState;
import dev.quorate.tenant.acl.SubtreeEntry;
import dev.quorate.tenant.acl.UserReferences;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Relates one ZookeeperZnode to those with overlapping paths: which one owns a path and its quota,
 * and which znodes this one must leave alone. A <em>tenant</em> is a namespace other than the
 * ensemble's. A resource is <em>provisioned</em> once the operator has given it its path.
 *
 * <ul>
 *   <li>Within a namespace, the innermost resource owns a znode.
 *   <li>A resource of the ensemble's namespace wins over a tenant's at, above and below its path.
 *   <li>A tenant keeps the paths that it had when such a resource was provisioned above them. They
 *       are recorded in the ensemble's data, because a restore changes the age and order of
 *       resources.
 * </ul>
 *
 * <p>Resources that may not use their path are ignored, because anyone can create a resource that
 * requests the path of another.
 *
 * @param candidates the other resources at, above or below the path that are provisioned or may use
 *     their path, even if their spec has other errors
 * @param clusterNamespace the namespace of the ensemble
 * @param keptPaths the recorded paths of tenants, by the path of the resource above them
 * @param rules the protection rules that the members enforce at and above the path
 * @param subtrees what the operator knows about the subtrees of this resource and the candidates
 */
public record CompetingZnodes(
    ZookeeperZnode znode,
    List<ZookeeperZnode> candidates,
    String clusterNamespace,
    Map<String, List<String>> keptPaths,
    PathRules rules,
    Map<ResourceID, SubtreeEntry> subtrees) {
  private static final List<String> PENDING_REASONS =
      List.of(Reason.WAITING_FOR_CLUSTER.text(), Reason.CLUSTER_MISSING.text());

  public CompetingZnodes {
    candidates = List.copyOf(candidates);
    keptPaths = Map.copyOf(keptPaths);
  }

  /** Returns whether a resource with an overlapping path is one of the candidates. */
  public static boolean isCandidate(ZookeeperZnode other, CachedEnsemble ensemble) {
    return ZnodePath.isAllowed(other, ensemble.ensemble().names().namespace())
        && (wasProvisioned(other) || mayUsePath(other, ensemble));
  }

  /** Returns whether the path was provisioned, even if the cached status does not show it yet. */
  private boolean hasPath(ZookeeperZnode resource) {
    return wasProvisioned(resource) || subtreeOf(resource).path().equals(ZnodePath.of(resource));
  }

  private SubtreeEntry subtreeOf(ZookeeperZnode resource) {
    return subtrees.getOrDefault(ResourceID.fromResource(resource), SubtreeEntry.NONE);
  }

  /** Returns whether a tenant can have paths below this resource, which must then be recorded. */
  public boolean mayContainTenant(Ensemble ensemble) {
    var tenant = ZnodePath.namespaceOf(ZnodePath.of(znode));
    return !isTenant(znode)
        && !tenant.equals(clusterNamespace)
        && (ensemble.admitsNamespace(tenant) || candidates.stream().anyMatch(this::isTenant));
  }

  /**
   * Returns the paths below this resource that a tenant keeps: those whose znode or resource
   * exists.
   *
   * @param existing those of {@link #recordedBelow} whose znode exists
   */
  public List<String> findKeptPaths(Set<String> existing) {
    if (sharesItsSubtree(znode)) {
      return List.of(ZnodePath.of(znode));
    }
    var kept = new TreeSet<>(existing);
    nestedZnodes()
        .filter(other -> isTenant(other) && ZnodePath.validate(other, clusterNamespace).isEmpty())
        .map(ZnodePath::of)
        .forEach(kept::add);
    return kept.stream()
        .filter(path -> kept.stream().noneMatch(top -> ZnodePath.isBelow(path, top)))
        .toList();
  }

  /** Returns the recorded paths of tenants below this resource. */
  public Stream<String> recordedBelow() {
    var path = ZnodePath.of(znode);
    return keptPaths.getOrDefault(path, List.of()).stream()
        .filter(kept -> !isTenant(znode) && ZnodePath.isBelow(kept, path));
  }

  /** A resource without an owner that adopts a top-level znode only sets the quota there. */
  private static boolean sharesItsSubtree(ZookeeperZnode resource) {
    return ZnodePath.of(resource).lastIndexOf('/') == 0
        && Boolean.TRUE.equals(resource.getSpec().adopt())
        && UserReferences.owner(resource).isEmpty();
  }

  /** Returns whether this resource is the quota for a tenant that the ensemble lists by name. */
  boolean isQuotaOfTenant(Ensemble ensemble) {
    var tenant = ZnodePath.namespaceOf(ZnodePath.of(znode));
    return sharesItsSubtree(znode)
        && znode.getSpec().quota() != null
        && !tenant.equals(clusterNamespace)
        && ensemble.access().admittedNamespaces().contains(tenant);
  }

  private Stream<ZookeeperZnode> validCandidates() {
    return candidates.stream()
        .filter(other ->
            wasProvisioned(other)
                || ZnodePolicyValidator.validate(other, clusterNamespace).isEmpty());
  }

  private static boolean mayUsePath(ZookeeperZnode znode, CachedEnsemble ensemble) {
    return NamespaceReference.ZNODE_CLUSTER
            .findViolation(znode.getMetadata().getNamespace(), Target.of(ensemble.ensemble()))
            .isEmpty()
        && ZnodePath.validate(znode, ensemble.ensemble().names().namespace()).isEmpty();
  }

  /** Returns whether a resource is outside the ensemble's namespace. */
  public boolean isTenant(ZookeeperZnode resource) {
    return !resource.getMetadata().getNamespace().equals(clusterNamespace);
  }

  /**
   * Returns whether a resource of the ensemble's namespace manages the path of this tenant's
   * resource. The path then does not count as provisioned, whatever the status and ConfigMap claim.
   */
  public boolean isOverridden() {
    return candidates.stream().anyMatch(other -> hasPath(other) && overrides(other, znode));
  }

  private boolean outranks(ZookeeperZnode first, ZookeeperZnode second) {
    return !isTenant(first) && isTenant(second);
  }

  /** Returns whether a resource of the ensemble's namespace displaces a tenant's at or below it. */
  private boolean overrides(ZookeeperZnode outer, ZookeeperZnode inner) {
    var path = ZnodePath.of(inner);
    return outranks(outer, inner)
        && (path.equals(ZnodePath.of(outer))
            || (ZnodePath.isBelow(path, ZnodePath.of(outer)) && !isKept(outer, inner)));
  }

  /** Returns whether a tenant keeps its path below a resource of the ensemble's namespace. */
  private boolean isKept(ZookeeperZnode outer, ZookeeperZnode inner) {
    if (sharesItsSubtree(outer) || (hasPath(inner) && !hasPath(outer))) {
      return true;
    }
    var recorded = keptPaths.get(ZnodePath.of(outer));
    if (recorded == null) {
      // Earlier releases compared the ages, so the first record after an upgrade does too.
      return hasPath(inner) && createdAt(inner).compareTo(createdAt(outer)) < 0;
    }
    return recorded.stream().anyMatch(kept -> ZnodePath.isWithin(ZnodePath.of(inner), kept));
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
  public Optional<ConditionValue> findPathConflict(boolean isProvisioned) {
    return validCandidates()
        .filter(other -> losesPathTo(other, isProvisioned))
        .min(Comparator.comparing(CompetingZnodes::creationOrderKey))
        .map(other ->
            ConditionValue.ofFalse(
                Reason.PATH_TAKEN,
                "path %s is already managed by ZookeeperZnode %s; choose a different spec.path"
                    .formatted(ZnodePath.of(other), name(other))));
  }

  /** Returns a new resource above this one, which must be provisioned before its path is in use. */
  Optional<String> findPendingOuterZnode() {
    return validCandidates()
        .filter(other -> !hasPath(other) && !other.isMarkedForDeletion())
        .filter(other -> !isTenant(other) && !isTenant(znode))
        .filter(other -> ZnodePath.isBelow(ZnodePath.of(znode), ZnodePath.of(other)))
        .filter(other -> readyReason(other).stream().allMatch(PENDING_REASONS::contains))
        .map(other -> "ZookeeperZnode " + name(other))
        .findFirst();
  }

  /**
   * Returns the name of the enclosing resource if it protects all of its znodes and this one does
   * not. It would rewrite the ACLs of this subtree as soon as this resource is deleted.
   */
  Optional<String> findStricterOuterZnode() {
    return candidates.stream()
        .filter(
            other -> other.getMetadata().getNamespace().equals(znode.getMetadata().getNamespace()))
        .filter(
            other -> hasPath(other) && ZnodePath.isBelow(ZnodePath.of(znode), ZnodePath.of(other)))
        .max(Comparator.comparingInt(other -> ZnodePath.of(other).length()))
        .filter(outer -> protectsEverything(outer) && !protectsEverything(znode))
        .map(outer -> outer.getMetadata().getName());
  }

  private boolean protectsEverything(ZookeeperZnode resource) {
    return subtreeOf(resource).savedState().protection() == ProtectionState.EVERYTHING;
  }

  private static Optional<String> readyReason(ZookeeperZnode znode) {
    return Optional.ofNullable(znode.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), StatusConditions.READY))
        .map(Condition::reason);
  }

  private boolean losesPathTo(ZookeeperZnode other, boolean isProvisioned) {
    var path = ZnodePath.of(znode);
    if (outranks(other, znode)) {
      return !wasRefusedItsPath(other)
          && (overrides(other, znode) || ZnodePath.isBelow(ZnodePath.of(other), path));
    }
    if (outranks(znode, other) || !path.equals(ZnodePath.of(other))) {
      return false;
    }
    // With equal rank and path, the provisioned resource wins, and otherwise the older one.
    return wasProvisioned(other) == isProvisioned ? isOlder(other) : wasProvisioned(other);
  }

  private boolean isOlder(ZookeeperZnode other) {
    return creationOrderKey(other).compareTo(creationOrderKey(znode)) < 0;
  }

  private static String creationOrderKey(ZookeeperZnode znode) {
    return createdAt(znode) + " " + znode.getMetadata().getUid();
  }

  private static String createdAt(ZookeeperZnode znode) {
    return znode.getMetadata().getCreationTimestamp();
  }

  /**
   * Returns the paths that other resources restrict: nested paths that they manage or request,
   * parents below which a tenant must not delete, and ancestors whose ACLs must stay unchanged.
   */
  public DesiredSubtree.Neighbors neighbors() {
    var path = ZnodePath.of(znode);
    var nested = nestedZnodes().collect(Collectors.partitioningBy(this::hasPath));
    var provisioned = nested.get(true);
    var unprovisioned = nested.get(false);
    var managed =
        Stream.concat(provisioned.stream().map(ZnodePath::of), recordedBelow())
            .collect(Collectors.toSet());
    var requested =
        unprovisioned.stream()
            .map(ZnodePath::of)
            .filter(inner -> managed.stream().noneMatch(top -> ZnodePath.isWithin(inner, top)))
            .collect(Collectors.toSet());
    var guardedParents =
        provisioned.stream()
            .filter(other -> outranks(other, znode))
            .map(ZnodePath::of)
            .map(child -> child.substring(0, child.lastIndexOf('/')))
            .collect(Collectors.toSet());
    var foreignAncestors =
        ZnodeBrowser.pathAndAncestors(path).headSet(path).stream()
            .filter(ancestor -> rules.isGated(ancestor) || hasAclOfOtherResource(ancestor))
            .collect(Collectors.toSet());
    return new DesiredSubtree.Neighbors(managed, requested, guardedParents, foreignAncestors);
  }

  /** If two resources granted permissions on one znode, each would undo the other's changes. */
  private boolean hasAclOfOtherResource(String ancestor) {
    return candidates.stream()
        .filter(other -> hasPath(other) && !UserReferences.all(other).isEmpty())
        .anyMatch(other -> ZnodePath.isWithin(ancestor, ZnodePath.of(other)));
  }

  private Stream<ZookeeperZnode> nestedZnodes() {
    var path = ZnodePath.of(znode);
    return validCandidates()
        .filter(other -> ZnodePath.isBelow(ZnodePath.of(other), path))
        .filter(other -> !overrides(znode, other) && !wasRefusedItsPath(other));
  }

  /** Returns whether a resource of a different namespace was rejected with PathTaken. */
  private boolean wasRefusedItsPath(ZookeeperZnode other) {
    return !hasPath(other)
        && !other.getMetadata().getNamespace().equals(znode.getMetadata().getNamespace())
        && readyReason(other).equals(Optional.of(Reason.PATH_TAKEN.text()));
  }

  /** Returns the name of a resource that would lose its data if this path were deleted. */
  public Optional<String> findNestedZnode() {
    return nestedZnodes()
        .filter(other -> !other.isMarkedForDeletion())
        .map(CompetingZnodes::name)
        .findFirst();
  }

  /** Returns whether another resource requests the same path, as it does after a rename. */
  public boolean hasSuccessor() {
    var path = ZnodePath.of(znode);
    return candidates.stream()
        .anyMatch(other -> !other.isMarkedForDeletion() && ZnodePath.of(other).equals(path));
  }

  /** Returns InvalidSpec if a resource with priority has a quota above or below this path. */
  Optional<ConditionValue> findQuotaConflict() {
    var path = ZnodePath.of(znode);
    return validCandidates()
        .filter(other -> other.getSpec().quota() != null && !wasRefusedItsPath(other))
        .filter(other -> outranks(other, znode) || (!outranks(znode, other) && isOlder(other)))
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
