package dev.quorate.cli.adopt.source;

import dev.quorate.model.PravegaOperator;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;

/** Addresses the custom resource of the Pravega operator. Adobe's operator uses the same kind. */
public final class PravegaResource {
  /** The API version of the resource. */
  public static final String API_VERSION = PravegaOperator.GROUP + "/" + PravegaOperator.VERSION;

  /** The kind, for requests without a Java class. */
  public static final ResourceDefinitionContext KIND =
      new ResourceDefinitionContext.Builder()
          .withGroup(PravegaOperator.GROUP)
          .withVersion(PravegaOperator.VERSION)
          .withKind("ZookeeperCluster")
          .withPlural("zookeeperclusters")
          .withNamespaced(true)
          .build();

  private PravegaResource() {}

  /** Returns the resource that has the name of the StatefulSet. It may not exist. */
  public static Resource<GenericKubernetesResource> of(
      KubernetesClient client, HasMetadata statefulSet) {
    return client
        .genericKubernetesResources(KIND)
        .inNamespace(statefulSet.getMetadata().getNamespace())
        .withName(statefulSet.getMetadata().getName());
  }
}
