package dev.quorate.backup.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.List;
import java.util.Map;

/** Schedules the job pods in the namespace {@code ns}, and sets their status. */
record FakeKubelet(KubernetesClient client) {
  private static final String NAMESPACE = "ns";

  Pod awaitPod(String name) {
    Eventually.passes(() -> assertThat(pod(name)).isNotNull());
    var pod = pod(name);
    client.raw(
        "/api/v1/namespaces/ns/pods/%s/binding".formatted(name),
        "POST",
        Map.of(
            "apiVersion",
            "v1",
            "kind",
            "Binding",
            "metadata",
            Map.of("name", name),
            "target",
            Map.of("kind", "Node", "name", "node-1")));
    return pod;
  }

  Pod pod(String name) {
    return client.pods().inNamespace(NAMESPACE).withName(name).get();
  }

  /** Sets the status of a pod, as its kubelet would. */
  void setPodStatus(String name, String status) {
    client
        .pods()
        .inNamespace(NAMESPACE)
        .withName(name)
        .editStatus(pod ->
            new PodBuilder(pod)
                .withStatus(
                    Serialization.unmarshal("status: {%s}".formatted(status), Pod.class)
                        .getStatus())
                .build());
  }

  void terminatePod(String name, int code, String message) throws Exception {
    setPodStatus(
        name,
        "phase: Running, containerStatuses: [{name: backup, state: {terminated: {exitCode: %d, message: %s}}}]"
            .formatted(code, new ObjectMapper().writeValueAsString(message)));
  }

  /** Lets the storage check of a schedule succeed. */
  void passStorageCheck(String schedule) {
    var name = schedule + "-storage-check";
    Eventually.passes(() -> assertThat(pod(name)).isNotNull());
    setPodStatus(
        name,
        "phase: Succeeded, containerStatuses: [{name: backup, state: {terminated: {exitCode: 0}}}]");
  }

  /** Returns for each pod whether it deletes expired backups. */
  List<Boolean> retentionOfPods() {
    return client.pods().inNamespace(NAMESPACE).list().getItems().stream()
        .map(BackupPodLauncher::appliesRetention)
        .toList();
  }
}
