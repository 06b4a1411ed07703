package dev.quorate.e2e.install;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.e2e.RealCluster;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Informable;
import io.fabric8.kubernetes.client.dsl.LogWatch;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Records everything that asks for a person's attention: warning events, reported repairs,
 * problems, and the warnings and errors in the logs of the operator and of the backup pods. It
 * watches, because pods and events are deleted before the test ends.
 */
final class NoiseRecorder implements AutoCloseable {
  /** The operator's text format, the JVM's two formats, and an uncaught exception. */
  private static final Pattern NOISY_LINE =
      Pattern.compile("^\\S+ (WARN|ERROR) |^WARNING|\\[(warning|error) *]|^Exception in thread");

  private final KubernetesClient client;
  private final String image;
  private final List<SharedIndexInformer<?>> informers = new ArrayList<>();
  private final Map<String, PodLog> logsByContainerId = new ConcurrentHashMap<>();
  private final Set<Noise> reported = new CopyOnWriteArraySet<>();
  private volatile String step = "installation";

  /**
   * One message.
   *
   * @param origin the step of the test, or the pod that has logged the message
   */
  record Noise(String origin, String text) {}

  private record PodLog(String pod, ByteArrayOutputStream content, LogWatch watch) {}

  /** Starts to record. Only pods with the image of the installed operator count. */
  NoiseRecorder(RealCluster cluster, String namespace) {
    client = cluster.client();
    image =
        cluster
            .kubectlIn(
                cluster.operatorNamespace(),
                "get",
                "deployment/quorate",
                "-o=jsonpath={.spec.template.spec.containers[0].image}")
            .strip();
    watch(client.v1().events().inNamespace(namespace), this::recordEvent);
    watch(client.resources(ZookeeperCluster.class).inNamespace(namespace), this::recordProblems);
    watch(client.pods().inNamespace(namespace), this::followLog);
    watch(client.pods().inNamespace(cluster.operatorNamespace()), this::followLog);
  }

  void beginStep(String name) {
    step = name;
  }

  List<Noise> noise() {
    return Stream.concat(
            reported.stream(), logLines().filter(line -> NOISY_LINE.matcher(line.text()).find()))
        .toList();
  }

  /** Returns the pods of which at least one log line was read. */
  List<String> podsWithLog() {
    return logLines().map(Noise::origin).distinct().toList();
  }

  private Stream<Noise> logLines() {
    return logsByContainerId.values().stream()
        .flatMap(
            log -> log.content().toString(UTF_8).lines().map(line -> new Noise(log.pod(), line)));
  }

  private void recordEvent(Event event) {
    if (event.getType().equals("Warning") || event.getReason().equals("ObjectRepaired")) {
      String source =
          Labels.MANAGER.equals(event.getSource().getComponent()) ? "Quorate" : "Kubernetes";
      String text =
          "%s event %s on %s: %s"
              .formatted(
                  source,
                  event.getReason(),
                  event.getInvolvedObject().getName(),
                  event.getMessage());
      reported.add(new Noise(step, text.strip()));
    }
  }

  private void recordProblems(ZookeeperCluster resource) {
    Stream.ofNullable(resource.getStatus())
        .flatMap(status -> Stream.ofNullable(status.problems()))
        .flatMap(List::stream)
        .map(problem -> "problem %s: %s".formatted(problem.rule(), problem.message()))
        .forEach(text -> reported.add(new Noise(step, text)));
  }

  private void followLog(Pod pod) {
    if (pod.getSpec().getContainers().getFirst().getImage().equals(image)
        && !pod.isMarkedForDeletion()) {
      pod.getStatus().getContainerStatuses().stream()
          .filter(container -> container.getContainerID() != null)
          .forEach(container ->
              logsByContainerId.computeIfAbsent(container.getContainerID(), _ -> openLog(pod)));
    }
  }

  private PodLog openLog(Pod pod) {
    var content = new ByteArrayOutputStream();
    var watch = client.pods().resource(pod).withReadyWaitTimeout(0).watchLog(content);
    return new PodLog(pod.getMetadata().getName(), content, watch);
  }

  private <T> void watch(Informable<T> objects, Consumer<T> onChange) {
    informers.add(
        objects.inform(
            new ResourceEventHandler<>() {
              @Override
              public void onAdd(T object) {
                onChange.accept(object);
              }

              @Override
              public void onUpdate(T previous, T object) {
                onChange.accept(object);
              }

              @Override
              public void onDelete(T object, boolean finalStateUnknown) {
                // Its last state is already recorded.
              }
            }));
  }

  @Override
  public void close() {
    informers.forEach(SharedIndexInformer::close);
    logsByContainerId.values().forEach(log -> log.watch().close());
  }
}
