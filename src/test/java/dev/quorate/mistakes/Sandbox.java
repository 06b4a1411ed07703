package dev.quorate.mistakes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.ensemble.observe.ClusterObjectReader;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.NamespacedKubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A namespace with at most one ensemble, which has the name {@code zk}. */
final class Sandbox implements AutoCloseable {
  static final String ENSEMBLE = "zk";

  private static final String QUOTA =
      """
      apiVersion: v1
      kind: ResourceQuota
      metadata: {name: team}
      spec: {hard: {requests.storage: 50Gi}}
      """;

  private final Platform platform;
  private final String namespace;
  private final KubernetesClient client;
  private final Map<String, String> variables = new HashMap<>();

  Sandbox(Platform platform, String namespace) {
    this.platform = platform;
    this.namespace = namespace;
    client =
        platform.local().client().adapt(NamespacedKubernetesClient.class).inNamespace(namespace);
    client
        .resource(new NamespaceBuilder().withNewMetadata().withName(namespace).and().build())
        .create();
    define("NAMESPACE", namespace);
    apply(QUOTA);
  }

  Platform platform() {
    return platform;
  }

  String namespace() {
    return namespace;
  }

  /** Returns a client whose default namespace is this one. */
  KubernetesClient client() {
    return client;
  }

  Clients clients() {
    return new Clients(client);
  }

  List<Pod> memberPods() {
    var labels = Labels.clusterSelector(ENSEMBLE);
    return client.pods().withLabels(labels).withLabel(Labels.ROLE).list().getItems();
  }

  /** Returns the objects that the operator maintains for all resources, with their PVCs. */
  Stream<HasMetadata> managedObjects() {
    var builtIn =
        ClusterObjectReader.TYPES.stream()
            .filter(type -> type != Pod.class)
            .<HasMetadata>flatMap(type -> client.resources(type).list().getItems().stream())
            .filter(object ->
                object.getMetadata().getLabels().keySet().stream()
                    .anyMatch(label -> label.startsWith(Labels.GROUP)));
    var certificates = client.genericKubernetesResources(FakeCertManager.CERTIFICATES).list();
    return Stream.concat(builtIn, certificates.getItems().stream());
  }

  /** Returns the pods of backups, schedules and restores. */
  Stream<Pod> jobPods() {
    return client.pods().withLabel(Labels.BACKUP_OF).list().getItems().stream();
  }

  /** Defines what {@code $NAME} stands for in manifests and messages. */
  void define(String name, Object value) {
    variables.put("$" + name, value.toString());
  }

  String expand(String text) {
    String result = text;
    for (var variable : variables.entrySet()) {
      result = result.replace(variable.getKey(), variable.getValue());
    }
    return result;
  }

  /** Applies manifests as {@code kubectl apply --server-side} does. */
  void apply(String manifests) {
    var text = new ByteArrayInputStream(expand(manifests).getBytes(StandardCharsets.UTF_8));
    for (var object : client.load(text).items()) {
      client.resource(object).fieldManager("user").forceConflicts().serverSideApply();
    }
  }

  void applyFile(String name) throws IOException {
    apply(Files.readString(Table.FOLDER.resolve(name)));
  }

  /** Applies a correct resource, and waits until its status contains the text. */
  Subject create(String kind, String name, ObjectNode spec, String text) {
    var subject = new Subject(this, kind, name);
    subject.apply(spec);
    subject.awaitStatus(List.of(text));
    return subject;
  }

  /** Waits until the PVC is bound, and returns the folder with its files. */
  Path volume(String pvc) {
    Eventually.holds(
        pvc + " is bound",
        () ->
            "Bound"
                .equals(
                    client.persistentVolumeClaims().withName(pvc).get().getStatus().getPhase()));
    return platform.local().kubelet().volumeDirectory(namespace, pvc);
  }

  @Override
  public void close() {
    client.namespaces().withName(namespace).delete();
  }
}
