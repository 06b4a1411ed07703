package dev.quorate.resource.application;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.Reason;
import dev.quorate.resource.EnsembleLookup;
import dev.quorate.resource.Finding;
import dev.quorate.resource.KnownEnsemble;
import dev.quorate.validation.NamespaceReference;
import dev.quorate.validation.NamespaceReference.Target;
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
 * The other znodes of the same ensemble that have a place there, or may get one. Anybody can make a
 * resource that asks for the path of others, and those are in nobody's way.
 *
 * @param asking those that may name their path, whatever else is wrong with them
 * @param home namespace of the ensemble
 */
record Neighbours(ZookeeperZnode znode, List<ZookeeperZnode> asking, String home) {
  Neighbours {
    asking = List.copyOf(asking);
  }

  static Neighbours of(ZookeeperZnode znode, KnownEnsemble ensemble, Directory directory) {
    return new Neighbours(
        znode,
        directory
            .znodesOf(EnsembleLookup.id(znode, znode.getSpec().clusterRef()))
            .filter(other -> !Objects.equals(uid(other), uid(znode)))
            .filter(other -> wasMade(other) || mayBeMade(other, ensemble))
            .toList(),
        ensemble.ensemble().names().namespace());
  }

  private Stream<ZookeeperZnode> others() {
    return asking.stream()
        .filter(other -> wasMade(other) || ZnodeObjections.toRights(other, home).isEmpty());
  }

  private static String uid(ZookeeperZnode znode) {
    return znode.getMetadata().getUid();
  }

  /** As its status tells: a path that was made leads there until the resource is gone. */
  static boolean wasMade(ZookeeperZnode znode) {
    return znode.getStatus() != null && znode.getStatus().configMapName() != null;
  }

  private static boolean mayBeMade(ZookeeperZnode znode, KnownEnsemble ensemble) {
    return NamespaceReference.ZNODE_CLUSTER
            .objection(znode.getMetadata().getNamespace(), Target.of(ensemble.ensemble()))
            .isEmpty()
        && ZnodePath.objection(znode, ensemble.ensemble().names().namespace()).isEmpty();
  }

  private static String name(ZookeeperZnode znode) {
    return EnsembleLookup.text(ResourceID.fromResource(znode));
  }

  /**
   * Who has the path already.
   *
   * @param ours whether it was made for this znode: after a restore, resources are as old as that
   */
  Optional<Finding> inTheWay(boolean ours) {
    return others()
        .filter(this::isInTheWay)
        .filter(other -> wasMade(other) == ours ? isOlder(other) : wasMade(other))
        .min(Comparator.comparing(Neighbours::age))
        .map(other ->
            Finding.bad(
                Reason.PATH_TAKEN,
                "%s belongs to ZookeeperZnode %s; choose another spec.path"
                    .formatted(ZnodePath.of(other), name(other))));
  }

  /** Below its own path a namespace may have further ones, and nobody else may. */
  private boolean isInTheWay(ZookeeperZnode other) {
    var path = ZnodePath.of(znode);
    var taken = ZnodePath.of(other);
    return path.equals(taken)
        || (ZnodePath.isBelow(path, taken)
            && !other.getMetadata().getNamespace().equals(znode.getMetadata().getNamespace()));
  }

  private boolean isOlder(ZookeeperZnode other) {
    return age(other).compareTo(age(znode)) < 0;
  }

  private static String age(ZookeeperZnode znode) {
    return znode.getMetadata().getCreationTimestamp() + " " + uid(znode);
  }

  /** Paths below that are other resources' own. */
  SortedSet<String> pathsBelow() {
    return below().map(ZnodePath::of).collect(Collectors.toCollection(TreeSet::new));
  }

  private Stream<ZookeeperZnode> below() {
    var path = ZnodePath.of(znode);
    return others()
        .filter(other -> ZnodePath.isBelow(ZnodePath.of(other), path))
        .filter(other -> !isKeptOut(other));
  }

  /** One of another namespace gets no place below this one, and has been told so. */
  private boolean isKeptOut(ZookeeperZnode other) {
    return !wasMade(other)
        && !other.getMetadata().getNamespace().equals(znode.getMetadata().getNamespace())
        && other.getStatus() != null
        && other.getStatus().conditions() != null
        && other.getStatus().conditions().stream()
            .anyMatch(condition -> Reason.PATH_TAKEN.text().equals(condition.reason()));
  }

  /** Somebody who would lose data with this path. */
  Optional<String> dependent() {
    return below().filter(other -> !other.isMarkedForDeletion()).map(Neighbours::name).findFirst();
  }

  /** Whether another resource asks for the same path, as after a change of its name. */
  boolean hasHeir() {
    var path = ZnodePath.of(znode);
    return asking.stream()
        .anyMatch(other -> !other.isMarkedForDeletion() && ZnodePath.of(other).equals(path));
  }

  /** An older quota above or below. */
  Optional<Finding> quota() {
    var path = ZnodePath.of(znode);
    return others()
        .filter(other -> other.getSpec().quota() != null && isOlder(other))
        .filter(other ->
            ZnodePath.isBelow(path, ZnodePath.of(other))
                || ZnodePath.isBelow(ZnodePath.of(other), path))
        .findFirst()
        .map(other ->
            Finding.invalid(
                "spec.quota: %s has a quota already (ZookeeperZnode %s); servers look at the nearest one only, so set one on each path"
                    .formatted(ZnodePath.of(other), name(other))));
  }
}
