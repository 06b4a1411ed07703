package dev.quorate.cli;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.local.api.ApiServer;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** An in-process API server with clusters that no operator manages, for tests of the CLI. */
public final class ApiServerFixture implements AutoCloseable {
  private static final List<String> KINDS =
      List.of("zookeeperclusters", "zookeeperbackups", "zookeeperbackupschedules");
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private final ApiServer server = ApiServer.start();
  private final KubernetesClient client = server.client();

  ApiServerFixture withCrds() throws IOException {
    for (String kind : KINDS) {
      try (InputStream crd =
          Files.newInputStream(Path.of("crds/%s.zookeeper.quorate.dev.yaml".formatted(kind)))) {
        client.load(crd).serverSideApply();
      }
    }
    return this;
  }

  ApiServer server() {
    return server;
  }

  public KubernetesClient client() {
    return client;
  }

  ApiServerFixture withNamespace(String name) {
    client
        .resource(new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build())
        .create();
    return this;
  }

  /** Creates a cluster with the status and the pods of a fixture. */
  ApiServerFixture withCluster(
      String namespace, String name, ClusterFactsFixture clusterFactsFixture) throws IOException {
    var facts = clusterFactsFixture.facts();
    ObjectNode resource = MAPPER.valueToTree(facts.resource());
    var metadata = MAPPER.createObjectNode().put("name", name).put("namespace", namespace);
    resource.set("metadata", metadata);
    var created =
        client
            .resource(MAPPER.treeToValue(resource, ZookeeperCluster.class))
            .inNamespace(namespace)
            .create();
    if (facts.resource().getStatus() != null) {
      created.setStatus(facts.resource().getStatus());
      client.resource(created).inNamespace(namespace).updateStatus();
    }
    facts.pods().ifKnown().orElse(Map.of()).values().forEach(p -> createPod(namespace, name, p));
    return this;
  }

  private void createPod(String namespace, String cluster, PodSummary summary) {
    var pod = client.resource(podYaml(namespace, cluster, summary)).inNamespace(namespace).create();
    if (pod instanceof Pod createdPod) {
      createdPod.setStatus(podStatus(summary));
      client.resource(createdPod).inNamespace(namespace).updateStatus();
    }
  }

  private static PodStatus podStatus(PodSummary summary) {
    return Yaml.parse(
        PodStatus.class,
        "{phase: Running, podIP: 127.0.0.1, containerStatuses: [{name: zookeeper, ready: %s, restartCount: %s}]}",
        summary.ready(),
        summary.restarts());
  }

  private static String podYaml(String namespace, String cluster, PodSummary summary) {
    return """
    apiVersion: v1
    kind: Pod
    metadata:
      name: %s
      namespace: %s
      labels:
        app.kubernetes.io/managed-by: quorate
        %s: %s
        %s: voter
    spec:
      containers:
      - name: zookeeper
        image: zookeeper:3.9.5
        env:
        - {name: KEYSTORE_PASSWORD, value: hunter2-env}
        args: ["-Dzookeeper.ssl.keyStore.password=hunter2-flag"]
    """
        .formatted(summary.name(), namespace, Labels.CLUSTER, cluster, Labels.ROLE);
  }

  /** Writes the server's kubeconfig into a directory, and returns its path. */
  public Path kubeconfig(Path folder) {
    return server.kubeconfig(folder.resolve("kubeconfig"));
  }

  @Override
  public void close() {
    client.close();
    server.close();
  }
}
