package dev.quorate.ensemble.state;

import dev.quorate.model.spec.CommonMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Optional;
import java.util.Set;

/**
 * The facts about one Kubernetes object that exists under a name that the {@code ZookeeperCluster}
 * needs, regardless of its owner.
 *
 * @param managed whether the object has this ensemble's labels
 * @param controllerUid UID of the controller owner; empty if the object has none
 * @param clusterOwnerUid UID of the {@code ZookeeperCluster} among its owners, controller or not
 * @param clusterIp the cluster IP, for a Service that has one
 * @param restoreTrial the result so far, for a pod that checks a backup before a restore
 * @param staleAddressUser a pod of another ensemble that still expects one of its own members at
 *     this Service's address; determined only before this ensemble has members
 * @param flags the relevant properties of the object's content
 * @param storageRequest the size that a PVC requests
 * @param serverConfig the settings in a configuration ConfigMap
 * @param commonMetadata what a Secret or ConfigMap has from {@code spec.commonMetadata}
 * @param controllerRevision the template revision of the StatefulSet controller: for a pod, the one
 *     in its label; for a StatefulSet, that of its current template
 * @param sourceDirectories where the server keeps its files, for a pod that is to be adopted
 */
public record LiveObject(
    String kind,
    String name,
    String uid,
    String resourceVersion,
    boolean managed,
    Optional<String> controllerUid,
    Optional<String> controllerName,
    Optional<String> clusterOwnerUid,
    boolean terminating,
    Optional<String> clusterIp,
    Optional<RestoreTrialFacts> restoreTrial,
    Optional<String> staleAddressUser,
    Set<Flag> flags,
    Optional<Quantity> storageRequest,
    Optional<ServerConfig> serverConfig,
    Optional<CommonMetadata> commonMetadata,
    Optional<String> controllerRevision,
    Optional<SourceDirectories> sourceDirectories) {
  /** A fact about the content of an object. */
  public enum Flag {
    /** A PVC is annotated as belonging to a member that has left. */
    LEFT,
    /** A PDB has {@code maxUnavailable: 0}. */
    BLOCKS_EVICTIONS,
    /** A StatefulSet has the PVC retention policy {@code whenScaled: Delete}. */
    DELETES_CLAIMS_WHEN_SCALED,
    /** A StatefulSet has {@code ordinals.start} above 0. */
    SKIPS_ORDINALS,
    /** A pod archives the transaction log of an ensemble with this name. */
    ARCHIVES_LOG,
    /** A Secret or ConfigMap lacks the annotation that makes Reloader ignore it. */
    VISIBLE_TO_RELOADER
  }

  public boolean has(Flag flag) {
    return flags.contains(flag);
  }
}
