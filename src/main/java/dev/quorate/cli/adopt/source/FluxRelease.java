package dev.quorate.cli.adopt.source;

import dev.quorate.ensemble.state.Probed;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.net.HttpURLConnection;
import java.util.Optional;

/** The Flux resource of the kind {@code HelmRelease} that has installed an object. */
public record FluxRelease(String namespace, String name) {
  private static final String GROUP = "helm.toolkit.fluxcd.io";
  private static final ResourceDefinitionContext KIND =
      new ResourceDefinitionContext.Builder()
          .withGroup(GROUP)
          .withVersion("v2")
          .withKind("HelmRelease")
          .withPlural("helmreleases")
          .withNamespaced(true)
          .build();

  /** Reads the labels that Flux adds to every object of a release. */
  public static Optional<FluxRelease> of(HasMetadata object) {
    var labels = object.getMetadata().getLabels();
    return Optional.ofNullable(labels.get(GROUP + "/name"))
        .map(name ->
            new FluxRelease(
                labels.getOrDefault(GROUP + "/namespace", object.getMetadata().getNamespace()),
                name));
  }

  /** Returns the namespace of Helm's records, which does not follow {@code targetNamespace}. */
  String storageNamespace(KubernetesClient client) {
    return read(client)
        .map(release -> release.<String>get("spec", "storageNamespace"))
        .orElse(namespace);
  }

  /**
   * A missing resource is unknown too, because Flux may serve only an older API version, or manage
   * this Kubernetes cluster from a different one.
   */
  public Probed<Boolean> isSuspended(KubernetesClient client) {
    return read(client)
        .map(release -> Probed.known(Boolean.TRUE.equals(release.get("spec", "suspend"))))
        .orElse(Probed.unknown("it was not found, or you may not read it"));
  }

  /** Returns empty if the resource does not exist, or if the user may not read it. */
  private Optional<GenericKubernetesResource> read(KubernetesClient client) {
    try {
      return Optional.ofNullable(
          client.genericKubernetesResources(KIND).inNamespace(namespace).withName(name).get());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return Optional.empty();
    }
  }
}
