package dev.quorate.ensemble.lookup;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.validation.NamespaceReference;
import dev.quorate.ensemble.validation.NamespaceReference.Target;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.HttpURLConnection;
import java.util.Optional;

/**
 * Resolves the {@code spec.clusterRef} of a {@code ZookeeperUser}, {@code ZookeeperZnode}, {@code
 * ZookeeperBackup} or {@code ZookeeperBackupSchedule} to its ensemble. Also checks that the
 * namespace of the resource is allowed to use that ensemble.
 *
 * @param installation the name that identifies this installation of the operator to other
 *     installations
 */
public record EnsembleLookup(
    EnsembleCache ensembles, KubernetesClient client, String installation) {

  /** The result of resolving a cluster reference. */
  public sealed interface Result {
    /** The ensemble has formed and can be used. */
    record Found(CachedEnsemble ensemble) implements Result {}

    /** The ensemble cannot be used, and the condition says why. */
    sealed interface Unavailable extends Result {
      ConditionValue condition();
    }

    /**
     * The ensemble is paused or stopped. The operator must not change its data, and existing access
     * stays valid.
     */
    record Paused(ConditionValue condition) implements Unavailable {}

    /**
     * The ensemble cannot be used yet: it has not formed, has not been reconciled, or the reference
     * is incomplete.
     */
    record NotReady(ConditionValue condition) implements Unavailable {}

    /**
     * The namespace of the resource has no access to the ensemble. The condition reveals nothing
     * about the ensemble.
     */
    record Denied(ConditionValue condition) implements Unavailable {}

    /** The ZookeeperCluster does not exist. */
    record NotFound(ConditionValue condition) implements Unavailable {}

    /**
     * Another installation of the operator manages the ensemble, including its users and znodes.
     */
    record OtherInstallation() implements Result {}
  }

  public static ResourceID clusterId(HasMetadata resource, ClusterReferenceSpec reference) {
    return new ResourceID(reference.name().strip(), reference.namespaceFor(resource));
  }

  /** Returns the name in a reference; an empty string if an invalid spec has none. */
  public static String nameOf(ClusterReferenceSpec reference) {
    return reference == null || reference.name() == null ? "" : reference.name().strip();
  }

  /** Returns whether the reference of a resource, which may be null, names the given cluster. */
  public static boolean refersTo(
      ResourceID cluster, HasMetadata resource, ClusterReferenceSpec reference) {
    return reference != null
        && reference.name() != null
        && clusterId(resource, reference).equals(cluster);
  }

  /**
   * Resolves a reference. Controllers must use this class for every reference, so that the
   * namespace check always applies. An admitted user or owned znode also makes the ensemble enforce
   * access rules.
   */
  public Result find(HasMetadata resource, ClusterReferenceSpec reference) {
    if (nameOf(reference).isEmpty()) {
      return new Result.NotReady(
          ConditionValue.invalidSpec(
              "spec.clusterRef.name: is required; set it to the name of a ZookeeperCluster"));
    }
    var id = clusterId(resource, reference);
    var cached = ensembles.find(id);
    if (cached.isEmpty() && NamespaceReference.clusterRefOf(resource).canBeAdmitted()) {
      return lookUpUncached(id);
    }
    var denial = findAccessDenial(resource, id, cached);
    if (denial.isPresent()) {
      return new Result.Denied(denial.get());
    }
    if (needsAccessRules(resource)) {
      cached.ifPresent(ensembles::requestAccessRules);
    }
    return cached.isPresent() ? toResult(id, cached.get()) : lookUpUncached(id);
  }

  private static boolean needsAccessRules(HasMetadata resource) {
    return resource instanceof ZookeeperUser
        || (resource instanceof ZookeeperZnode znode && znode.getSpec().owner() != null);
  }

  /**
   * Returns why the resource has no access to the ensemble. Uses only cached state and sends no
   * request.
   */
  public Optional<ConditionValue> findAccessDenial(
      HasMetadata resource, ClusterReferenceSpec reference) {
    if (reference == null || reference.name() == null) {
      return Optional.empty();
    }
    var id = clusterId(resource, reference);
    return findAccessDenial(resource, id, ensembles.find(id));
  }

  private static Optional<ConditionValue> findAccessDenial(
      HasMetadata resource, ResourceID id, Optional<CachedEnsemble> cached) {
    var target =
        cached
            .map(found -> Target.of(found.ensemble()))
            .orElseGet(() -> Target.unknown(id.getNamespace().orElseThrow(), id.getName()));
    return findAccessDenial(
        NamespaceReference.clusterRefOf(resource), resource.getMetadata().getNamespace(), target);
  }

  /**
   * Checks whether a namespace may use an ensemble, and returns the reason if it may not.
   *
   * @param namespace the namespace that would get access to the ensemble
   */
  public static Optional<ConditionValue> findAccessDenial(
      NamespaceReference reference, String namespace, Target ensemble) {
    var reason = reference.canBeAdmitted() ? Reason.NAMESPACE_NOT_ADMITTED : Reason.INVALID_SPEC;
    return reference
        .findViolation(namespace, ensemble)
        .map(violation -> ConditionValue.ofFalse(reason, violation.message()));
  }

  /**
   * Returns the cached ensemble in any state; empty if it is not cached or the resource has no
   * access.
   */
  public Optional<CachedEnsemble> findCached(HasMetadata resource, ClusterReferenceSpec reference) {
    return isCached(resource, reference) && findAccessDenial(resource, reference).isEmpty()
        ? ensembles.find(clusterId(resource, reference))
        : Optional.empty();
  }

  /**
   * Returns whether a reconciliation of the ensemble has completed since the operator started. None
   * completes while the spec of the ensemble is invalid and no accepted spec is known.
   */
  public boolean isCached(HasMetadata resource, ClusterReferenceSpec reference) {
    return reference != null
        && reference.name() != null
        && ensembles.find(clusterId(resource, reference)).isPresent();
  }

  /** Reports that a ZookeeperRestore may have written older ACLs, so that they are checked now. */
  public void reportRestoredSubtree(
      HasMetadata restore, ClusterReferenceSpec reference, String path) {
    if (findCached(restore, reference).isPresent()) {
      ensembles.onSubtreeRestored(clusterId(restore, reference), path);
    }
  }

  private static Result toResult(ResourceID id, CachedEnsemble cached) {
    if (cached.ensemble().paused() || cached.ensemble().requests().stopped()) {
      var state = cached.ensemble().paused() ? "paused" : "stopped";
      return new Result.Paused(
          ConditionValue.ofFalse(
              Reason.WAITING_FOR_CLUSTER,
              "ZookeeperCluster %s is %s; the operator continues when you resume it"
                  .formatted(format(id), state)));
    }
    return cached.topology().formed()
        ? new Result.Found(cached)
        : waitingForCluster(
            "waiting for ZookeeperCluster %s to form its first quorum".formatted(format(id)));
  }

  private Result lookUpUncached(ResourceID id) {
    try {
      return readFromApiServer(id);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return waitingForCluster(
          ("spec.clusterRef.namespace: the operator has no RBAC permission to read"
                  + " ZookeeperCluster %s; use a namespace that the operator watches")
              .formatted(format(id)));
    }
  }

  private Result readFromApiServer(ResourceID id) {
    var cluster =
        client
            .resources(ZookeeperCluster.class)
            .inNamespace(id.getNamespace().orElseThrow())
            .withName(id.getName())
            .get();
    if (cluster == null) {
      return new Result.NotFound(
          ConditionValue.ofFalse(
              Reason.CLUSTER_MISSING,
              "ZookeeperCluster %s does not exist; create it, or correct spec.clusterRef"
                  .formatted(format(id))));
    }
    var operator = cluster.getStatus() == null ? null : cluster.getStatus().operator();
    return operator != null && operator.name() != null && !operator.name().equals(installation)
        ? new Result.OtherInstallation()
        : waitingForCluster(
            "the operator has not reconciled ZookeeperCluster %s yet; check its conditions"
                .formatted(format(id)));
  }

  private static Result waitingForCluster(String message) {
    return new Result.NotReady(ConditionValue.ofFalse(Reason.WAITING_FOR_CLUSTER, message));
  }

  public static String format(ResourceID id) {
    return id.getNamespace().orElse("") + "/" + id.getName();
  }
}
