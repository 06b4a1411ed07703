package dev.quorate.cli.cluster;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.kubernetes.MergePatch;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import io.fabric8.kubernetes.client.RequestConfigBuilder;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;

/**
 * Sets the documented annotations through which users request actions from the operator, such as a
 * restart or a restore.
 */
public final class AnnotationWriter {
  private static final int HTTP_UNPROCESSABLE = 422;

  private final KubernetesClient client;
  private final String namespace;

  public AnnotationWriter(ApiConnection apiConnection) {
    // No retries: a repeated request could arrive after the restart and cause a second one.
    var noRetries =
        new RequestConfigBuilder(apiConnection.client().getConfiguration().getRequestConfig())
            .withRequestRetryBackoffLimit(0)
            .build();
    this.client =
        apiConnection
            .client()
            .adapt(NamespacedKubernetesClient.class)
            .withRequestConfig(noRetries)
            .call(client -> client);
    this.namespace = apiConnection.namespace();
  }

  public void annotateCluster(String name, String key, String value) {
    write(clusterResource(name), name, MergePatch.EMPTY.withAnnotation(key, value));
  }

  /**
   * Sets one annotation and removes another in a single patch, for requests that exclude each
   * other.
   *
   * @param keyToRemove the key of the annotation to remove
   */
  public void annotateCluster(String name, String key, String value, String keyToRemove) {
    write(
        clusterResource(name),
        name,
        MergePatch.EMPTY.withAnnotation(key, value).withAnnotation(keyToRemove, null));
  }

  /** Removes an annotation of a cluster, unless it has been given a different value. */
  public void removeFromCluster(String name, String key, String value) {
    var path = "/metadata/annotations/" + key.replace("/", "~1");
    var patch = JsonNodeFactory.instance.arrayNode();
    patch.addObject().put("op", "test").put("path", path).put("value", value);
    patch.addObject().put("op", "remove").put("path", path);
    try {
      clusterResource(name).patch(PatchContext.of(PatchType.JSON), patch.toString());
    } catch (KubernetesClientException e) {
      if (e.getCode() != HTTP_UNPROCESSABLE || hasAnnotation(name, key, value)) {
        throw e;
      }
    }
  }

  private boolean hasAnnotation(String name, String key, String value) {
    return value.equals(clusterResource(name).require().getMetadata().getAnnotations().get(key));
  }

  private Resource<ZookeeperCluster> clusterResource(String name) {
    return client.resources(ZookeeperCluster.class).inNamespace(namespace).withName(name);
  }

  public void annotatePod(String name, String key, String value) {
    write(
        client.pods().inNamespace(namespace).withName(name),
        name,
        MergePatch.EMPTY.withAnnotation(key, value));
  }

  private static void write(Resource<?> resource, String name, MergePatch patch) {
    try {
      resource.patch(PatchContext.of(PatchType.JSON_MERGE), patch.toJson());
    } catch (KubernetesClientException e) {
      throw e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
          ? new CommandException("%s no longer exists. Nothing was changed.".formatted(name))
          : e;
    }
  }
}
