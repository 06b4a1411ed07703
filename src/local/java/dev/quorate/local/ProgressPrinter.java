package dev.quorate.local;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CountDownLatch;

/**
 * Prints the progress of the quickstart: one line whenever a member or a whole ensemble becomes
 * ready or stops being ready.
 */
final class ProgressPrinter {
  private static final String CLUSTER_LABEL = "zookeeper.quorate.dev/cluster";

  /** The maximum width of the text that follows the object name. */
  private static final int TEXT_WIDTH = 80;

  /** Indents continuation lines to the column where that text starts. */
  private static final String INDENT = " ".repeat(34);

  private final PrintStream out;
  private final Instant start = Instant.now();
  private final Map<String, String> lastPrintedStates = new HashMap<>();
  private final CountDownLatch ready = new CountDownLatch(1);
  private final String awaitedCluster;

  private ProgressPrinter(String awaitedCluster, PrintStream out) {
    this.awaitedCluster = awaitedCluster;
    this.out = out;
  }

  /**
   * Watches all ensembles in the client's namespace until the client is closed.
   *
   * @param awaitedCluster the name of the ZookeeperCluster that {@link #awaitReady} waits for
   */
  static ProgressPrinter start(KubernetesClient client, String awaitedCluster, PrintStream out) {
    var progressPrinter = new ProgressPrinter(awaitedCluster, out);
    client
        .pods()
        .withLabel(CLUSTER_LABEL)
        .inform(eventHandler(progressPrinter::onPodChanged, _ -> {}));
    client
        .genericKubernetesResources("zookeeper.quorate.dev/v1beta1", "ZookeeperCluster")
        .inform(eventHandler(progressPrinter::onClusterChanged, progressPrinter::onClusterDeleted));
    return progressPrinter;
  }

  void awaitReady() throws InterruptedException {
    ready.await();
  }

  private void onPodChanged(Pod pod) {
    var status = pod.getStatus();
    boolean isReady =
        status != null
            && status.getConditions().stream()
                .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("True"));
    var phase = pod.getMetadata().getDeletionTimestamp() == null ? "starting" : "ending";
    var state = isReady ? "Ready" : phase;
    printIfChanged(pod.getMetadata().getName(), state, state);
  }

  private void onClusterChanged(GenericKubernetesResource resource) {
    List<?> conditions = resource.get("status", "conditions");
    if (conditions == null) {
      return;
    }
    for (var item : conditions) {
      if (item instanceof Map<?, ?> condition && "Ready".equals(condition.get("type"))) {
        var reason = String.valueOf(condition.get("reason"));
        printIfChanged(displayName(resource), reason, reason + ": " + condition.get("message"));
        if ("True".equals(condition.get("status"))
            && awaitedCluster.equals(resource.getMetadata().getName())) {
          ready.countDown();
        }
      }
    }
  }

  private void onClusterDeleted(GenericKubernetesResource resource) {
    printIfChanged(displayName(resource), "deleted", "deleted");
  }

  private static String displayName(GenericKubernetesResource resource) {
    return "zookeepercluster/" + resource.getMetadata().getName();
  }

  /** Prints a line only for a new state, because messages change too often to be useful. */
  private synchronized void printIfChanged(String objectName, String state, String text) {
    if (!state.equals(lastPrintedStates.put(objectName, state))) {
      var seconds = Duration.between(start, Instant.now()).toMillis() / 1000.0;
      out.printf("%5.1f s  %-24s %s%n", seconds, objectName, wrap(text));
    }
  }

  /**
   * Wraps the text and does not truncate it, because the cause is often at the end of a message.
   */
  static String wrap(String text) {
    return text.replaceAll("(.{1,%d})(?: +|$)".formatted(TEXT_WIDTH), "$1\n")
        .strip()
        .replace("\n", System.lineSeparator() + INDENT);
  }

  private interface Listener<T> {
    void onChange(T object);
  }

  private static <T> ResourceEventHandler<T> eventHandler(
      Listener<T> changeListener, Listener<T> deleteListener) {
    return new ResourceEventHandler<>() {
      @Override
      public void onAdd(T added) {
        changeListener.onChange(added);
      }

      @Override
      public void onUpdate(T before, T after) {
        changeListener.onChange(after);
      }

      @Override
      public void onDelete(T deleted, boolean unknownFinalState) {
        deleteListener.onChange(deleted);
      }
    };
  }
}
