package dev.quorate.local.kubelet;

import dev.quorate.local.LocalCluster;
import dev.quorate.local.LocalClusterOptions;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A test fixture with a local cluster whose only image is {@code shell}, so that containers run
 * scripts with this machine's bash.
 */
final class KubeletFixture implements AutoCloseable {
  static final String NAMESPACE = "default";
  static final Duration INITIAL_BACK_OFF = Duration.ofMillis(300);

  final LocalCluster cluster;
  final KubernetesClient client;

  KubeletFixture(Path workDirectory) {
    var options =
        LocalClusterOptions.defaults(workDirectory)
            .withImages(ImageRegistry.withEmptyImage("shell"));
    var kubelet =
        options
            .kubelet()
            .withBackOff(INITIAL_BACK_OFF, Duration.ofSeconds(1), Duration.ofMinutes(1))
            .withVolumeUpdateDelay(Duration.ofMillis(50));
    cluster = LocalCluster.start(options.withKubelet(kubelet));
    client = cluster.client();
  }

  /** Creates a pod with one container that runs a script. */
  static Pod pod(String name, String script) {
    return pod(name, script, "");
  }

  /** Creates a pod with one container that runs a script and has additional fields. */
  static Pod pod(String name, String script, String extraFields) {
    var pod =
        Yaml.parse(
            Pod.class,
            "{metadata: {name: %s}, spec: {containers: [{name: main, image: shell, %s}]}}",
            name,
            extraFields);
    pod.getSpec().getContainers().getFirst().setCommand(List.of("bash", "-c", script));
    return pod;
  }

  void create(Pod pod) {
    client.resource(pod).create();
  }

  Pod get(String name) {
    return client.pods().withName(name).get();
  }

  ContainerStatus containerStatus(String pod) {
    var status = get(pod).getStatus();
    return status == null || status.getContainerStatuses().isEmpty()
        ? new ContainerStatus()
        : status.getContainerStatuses().getFirst();
  }

  /** Returns the status of each pod condition, by type. */
  Map<String, String> conditions(String pod) {
    var status = get(pod).getStatus();
    return status == null
        ? Map.of()
        : status.getConditions().stream()
            .collect(Collectors.toMap(PodCondition::getType, PodCondition::getStatus));
  }

  boolean isReady(String pod) {
    return "True".equals(conditions(pod).get("Ready"));
  }

  int restartCount(String pod) {
    var count = containerStatus(pod).getRestartCount();
    return count == null ? 0 : count;
  }

  /** Passes every version of a pod to the consumer, until the watch is closed. */
  Watch watch(String pod, Consumer<Pod> versions) {
    return client
        .pods()
        .withName(pod)
        .watch(
            new Watcher<>() {
              @Override
              public void eventReceived(Action action, Pod version) {
                versions.accept(version);
              }

              @Override
              public void onClose(WatcherException cause) {}
            });
  }

  /** Returns the output of the container's latest run. */
  String log(String pod) {
    return cluster
        .kubelet()
        .findLogFile(NAMESPACE, pod, "main", false)
        .map(KubeletFixture::read)
        .orElse("");
  }

  private static String read(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void awaitCondition(Callable<Boolean> condition) {
    Eventually.holds("what the kubelet does", condition);
  }

  @Override
  public void close() {
    cluster.close();
  }
}
