package dev.quorate.cli.cluster;

import dev.quorate.api.ZookeeperCluster;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Looks up ZookeeperCluster resources. If a name does not exist, the error message lists the
 * ZookeeperClusters that do.
 */
public final class ClusterFinder {
  private static final String CRD_MISSING_MESSAGE =
      "The ZookeeperCluster CRD is not installed in this Kubernetes cluster."
          + " Install the operator first; see docs/install/install.md.";

  private final KubernetesClient client;
  private final String namespace;

  public ClusterFinder(ApiConnection apiConnection) {
    this.client = apiConnection.client();
    this.namespace = apiConnection.namespace();
  }

  public ZookeeperCluster require(String name) {
    var cluster =
        client.resources(ZookeeperCluster.class).inNamespace(namespace).withName(name).get();
    if (cluster == null) {
      throw new CommandException(notFoundMessage(name));
    }
    return cluster;
  }

  private String notFoundMessage(String name) {
    var local = listInNamespace();
    var names =
        local.stream().map(c -> c.getMetadata().getName()).collect(Collectors.joining(", "));
    var hint =
        local.isEmpty() ? describeOtherNamespaces() : " Found in this namespace: " + names + ".";
    return "There is no ZookeeperCluster %s in namespace %s.%s".formatted(name, namespace, hint);
  }

  /** A user who may not list all namespaces gets a shorter message. */
  private String describeOtherNamespaces() {
    try {
      var all = listInAllNamespaces();
      return all.isEmpty()
          ? " No namespace has a ZookeeperCluster."
          : " Found in other namespaces: %s."
              .formatted(
                  all.stream()
                      .map(c ->
                          "%s -n %s"
                              .formatted(c.getMetadata().getName(), c.getMetadata().getNamespace()))
                      .collect(Collectors.joining(", ")));
    } catch (KubernetesClientException _) {
      return " This namespace has no ZookeeperCluster; select a different one with -n.";
    }
  }

  public List<ZookeeperCluster> listInNamespace() {
    try {
      return client.resources(ZookeeperCluster.class).inNamespace(namespace).list().getItems();
    } catch (KubernetesClientException e) {
      throw translateMissingCrd(e);
    }
  }

  public List<ZookeeperCluster> listInAllNamespaces() {
    try {
      return client.resources(ZookeeperCluster.class).inAnyNamespace().list().getItems();
    } catch (KubernetesClientException e) {
      throw translateMissingCrd(e);
    }
  }

  private static RuntimeException translateMissingCrd(KubernetesClientException e) {
    return e.getCode() == HttpURLConnection.HTTP_NOT_FOUND
        ? new CommandException(CRD_MISSING_MESSAGE)
        : e;
  }
}
