package dev.quorate.tenant.shared;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.tenant.credential.revocation.DepartureCause;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Distinguishes the deliberate deletion of a user or znode from one caused by deleting its CRD, its
 * ZookeeperCluster or its namespace. Only a deliberate deletion may erase data or revoke
 * credentials. The resource looks the same in all cases, so this class queries the API server. It
 * needs no permission to read CRDs or namespaces, which a namespaced installation does not have.
 */
public record CascadingDeletionDetector(KubernetesClient client) {
  private static final Logger LOG = LoggerFactory.getLogger(CascadingDeletionDetector.class);

  /** How long the cached state of a deleted user counts as proof if it cannot be read again. */
  private static final Duration CACHE_TRUST = Duration.ofMinutes(1);

  /** API servers update their discovery information asynchronously. */
  public static final Duration DISCOVERY_DELAY = Duration.ofSeconds(2);

  /**
   * Status codes of rejections that occur after the NamespaceLifecycle admission plugin has
   * accepted a request.
   */
  private static final Set<Integer> LATER_REJECTIONS =
      Set.of(
          HttpURLConnection.HTTP_BAD_REQUEST,
          HttpURLConnection.HTTP_FORBIDDEN,
          HttpURLConnection.HTTP_CONFLICT,
          ApiRejection.INVALID);

  /** Whether the deletion is so recent that its cause may not be visible yet. */
  public static boolean isTooRecent(HasMetadata resource, Instant now) {
    var deleted = Instant.parse(resource.getMetadata().getDeletionTimestamp());
    return Duration.between(deleted, now).abs().compareTo(DISCOVERY_DELAY) < 0;
  }

  /**
   * Returns the larger deletion that this one is part of; empty if the deletion is deliberate.
   *
   * @throws KubernetesClientException if the cause cannot be determined
   */
  public Optional<String> findCascadeCause(ZookeeperZnode znode) {
    var cause =
        findDeletedCrdOrCluster(
            znode, EnsembleLookup.clusterId(znode, znode.getSpec().clusterRef()));
    if (cause.isPresent()) {
      return cause;
    }
    return !OwnedObjectMetadata.annotation(znode, Labels.ALLOW_DELETION).equals("true")
            && isNamespaceDeleted(znode)
        ? Optional.of("the namespace is being deleted")
        : Optional.empty();
  }

  /**
   * Returns why a user that is deleted or has a new ensemble leaves the previous one.
   *
   * @throws KubernetesClientException if the cause cannot be determined
   */
  public DepartureCause findDepartureCause(ZookeeperUser user, ResourceID cluster, Instant now) {
    if (user.isMarkedForDeletion() && isTooRecent(user, now)) {
      return DepartureCause.UNKNOWN;
    }
    if (isCascade(user, cluster)) {
      return DepartureCause.CASCADE;
    }
    // This check comes second, because a CRD can be recreated only when its resources are gone.
    return isCurrent(user, now) ? DepartureCause.DELIBERATE : DepartureCause.UNKNOWN;
  }

  /** The deletion of a user's namespace counts as deliberate. */
  public boolean isCascade(ZookeeperUser user, ResourceID cluster) {
    var cause = findDeletedCrdOrCluster(user, cluster);
    cause.ifPresent(text -> LOG.info("the credentials are not revoked, because {}", text));
    return cause.isPresent();
  }

  /**
   * The cache may show a resource that has changed or is gone. A namespaced installation cannot
   * check that after the deletion of the namespace, which takes its permissions away.
   */
  private boolean isCurrent(ZookeeperUser user, Instant now) {
    var metadata = user.getMetadata();
    try {
      var users = client.resources(ZookeeperUser.class).inNamespace(metadata.getNamespace());
      return users.withField("metadata.name", metadata.getName()).list().getItems().stream()
          .anyMatch(live ->
              live.getMetadata().getResourceVersion().equals(metadata.getResourceVersion()));
    } catch (KubernetesClientException e) {
      boolean wasJustDeleted =
          user.isMarkedForDeletion()
              && Instant.parse(metadata.getDeletionTimestamp()).plus(CACHE_TRUST).isAfter(now);
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN && wasJustDeleted) {
        return true;
      }
      throw e;
    }
  }

  private Optional<String> findDeletedCrdOrCluster(HasMetadata resource, ResourceID cluster) {
    if (isCrdDeleted(resource)) {
      return Optional.of("the %s CRD is being deleted".formatted(resource.getKind()));
    }
    return isClusterDeleted(resource, cluster)
        ? Optional.of("the ZookeeperCluster was deleted too")
        : Optional.empty();
  }

  /** Discovery omits the verb create for a CRD that is terminating. */
  private boolean isCrdDeleted(HasMetadata resource) {
    return Stream.ofNullable(client.getApiResources(resource.getApiVersion()))
        .flatMap(list -> list.getResources().stream())
        .filter(served -> served.getName().equals(resource.getPlural()))
        .noneMatch(served -> served.getVerbs().contains("create"));
  }

  /**
   * The PVCs of a deleted cluster are retained by default, and users expect them to contain all
   * data, also if they recreate the cluster before this check.
   */
  private boolean isClusterDeleted(HasMetadata resource, ResourceID id) {
    var cluster =
        client
            .resources(ZookeeperCluster.class)
            .inNamespace(id.getNamespace().orElseThrow())
            .withName(id.getName())
            .get();
    return cluster == null
        || cluster.isMarkedForDeletion()
        || (resource.isMarkedForDeletion()
            && !Instant.parse(cluster.getMetadata().getCreationTimestamp())
                .isBefore(Instant.parse(resource.getMetadata().getDeletionTimestamp())));
  }

  /** A terminating namespace rejects new objects with a dedicated cause, in a dry run too. */
  private boolean isNamespaceDeleted(ZookeeperZnode znode) {
    var probe =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withNamespace(znode.getMetadata().getNamespace())
            .withName(OwnedObjectMetadata.name(znode))
            .endMetadata()
            .build();
    try {
      new ObjectWriter(client).dryRunCreate(probe);
      return false;
    } catch (KubernetesClientException e) {
      if (!LATER_REJECTIONS.contains(e.getCode())) {
        throw e;
      }
      return ApiRejection.isNamespaceTerminating(e);
    }
  }
}
