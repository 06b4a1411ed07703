package dev.quorate.cli.adopt.source;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Reads the {@link SourceObjects} of a StatefulSet with the user's permissions.
 *
 * @param unread receives a message for each optional object that the user may not read
 */
record SourceObjectsReader(KubernetesClient client, StatefulSet statefulSet, List<String> unread) {

  SourceObjects read(String targetNamespace) {
    var pvcs =
        client.persistentVolumeClaims().inNamespace(namespace()).list().getItems().stream()
            .filter(pvc -> SourceObjects.isPvcOf(statefulSet, pvc))
            .toList();
    boolean isPravega = SourceInstaller.of(statefulSet) == SourceInstaller.PRAVEGA;
    var pravegaResource =
        Optional.ofNullable(isPravega ? PravegaResource.of(client, statefulSet).get() : null);
    HasMetadata installed = pravegaResource.isPresent() ? pravegaResource.get() : statefulSet;
    var revisions =
        readOptional(
            "Helm's Secrets, which name the parent chart",
            () -> HelmRelease.revisionsOf(client, installed));
    return new SourceObjects(
        StatefulSetSettings.of(client, statefulSet),
        SourceOwner.of(installed, revisions.orElse(List.of())),
        pravegaResource,
        pvcs,
        isPravega && pvcs.stream().limit(1).anyMatch(this::ignoresFsGroup),
        readNeighbors(targetNamespace));
  }

  private String namespace() {
    return statefulSet.getMetadata().getNamespace();
  }

  private boolean ignoresFsGroup(PersistentVolumeClaim pvc) {
    return Optional.ofNullable(pvc.getSpec().getVolumeName())
        .flatMap(name ->
            readOptional(
                "PersistentVolumes, which show whether fsGroup gives members access to root's files",
                () -> client.persistentVolumes().withName(name).get()))
        .filter(
            volume -> volume.getSpec().getHostPath() != null || volume.getSpec().getNfs() != null)
        .isPresent();
  }

  private List<HasMetadata> readNeighbors(String targetNamespace) {
    List<HasMetadata> objects =
        new ArrayList<>(client.services().inNamespace(namespace()).list().getItems());
    objects.addAll(
        client.policy().v1().podDisruptionBudget().inNamespace(namespace()).list().getItems());
    Stream.of(namespace(), targetNamespace)
        .distinct()
        .forEach(each ->
            objects.addAll(client.network().networkPolicies().inNamespace(each).list().getItems()));
    for (String kind : List.of("ServiceMonitor", "PodMonitor")) {
      var monitors =
          client.genericKubernetesResources(
              new ResourceDefinitionContext.Builder()
                  .withGroup("monitoring.coreos.com")
                  .withVersion("v1")
                  .withKind(kind)
                  .withPlural(kind.toLowerCase(Locale.ROOT) + "s")
                  .withNamespaced(true)
                  .build());
      readOptional(
              kind + "s in all namespaces, which may lose their targets",
              () -> monitors.inAnyNamespace().list().getItems())
          .ifPresent(objects::addAll);
    }
    return objects;
  }

  /** Returns empty if the read is forbidden, or if the kind is not installed. */
  private <T> Optional<T> readOptional(String subject, Supplier<T> read) {
    try {
      return Optional.ofNullable(read.get());
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
        unread.add("You have no permission to read " + subject + ".");
      } else if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
