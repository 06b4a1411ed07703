package dev.quorate.local.controllers;

import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeConditionBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.Toleration;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Handles a node whose kubelet has stopped reporting, like kube-controller-manager. After a grace
 * period, the node's Ready condition becomes Unknown and that of its pods False. Each pod is
 * deleted when its toleration has expired. The container statuses stay as the kubelet last reported
 * them.
 */
public final class NodeLifecycleController implements AutoCloseable {
  private static final String UNREACHABLE = "node.kubernetes.io/unreachable";
  private static final long DEFAULT_TOLERATION_SECONDS = 300;

  private final KubernetesClient client;
  private final MergePatcher patcher;
  private final Duration gracePeriod;
  private final ControllerWorkQueue loop;
  private final Map<String, Instant> unreachableFrom = new HashMap<>();

  /**
   * Starts the controller.
   *
   * @param gracePeriod the time from a node's last heartbeat until it counts as unreachable
   */
  public NodeLifecycleController(KubernetesClient client, Duration gracePeriod) {
    this.client = client;
    this.patcher = new MergePatcher(client);
    this.gracePeriod = gracePeriod;
    this.loop = new ControllerWorkQueue("node-lifecycle", this::reconcile);
  }

  /** Notifies the controller that a node has sent its last heartbeat. */
  public synchronized void onHeartbeatsStopped(String node) {
    unreachableFrom.putIfAbsent(node, Instant.now().plus(gracePeriod));
    loop.enqueue(new NamespacedName("", node));
  }

  /** Notifies the controller that a node sends heartbeats again. */
  public synchronized void onHeartbeatsResumed(String node) {
    unreachableFrom.remove(node);
  }

  /** Returns whether this controller has marked the node as unreachable. */
  static boolean isUnreachable(Node node) {
    return node.getStatus() != null
        && node.getStatus().getConditions().stream()
            .anyMatch(c -> c.getType().equals("Ready") && c.getStatus().equals("Unknown"));
  }

  private synchronized void reconcile(NamespacedName key) {
    var since = unreachableFrom.get(key.name());
    if (since == null) {
      return;
    }
    var now = Instant.now();
    if (now.isBefore(since)) {
      loop.enqueueAfter(key, Duration.between(now, since));
      return;
    }
    markUnreachable(client.nodes().withName(key.name()).get(), since);
    for (var pod : client.pods().inAnyNamespace().list().getItems()) {
      if (key.name().equals(pod.getSpec().getNodeName())) {
        markNotReady(pod, now);
        var untilEviction = Duration.between(now, since.plusSeconds(tolerationSeconds(pod)));
        if (untilEviction.isPositive()) {
          loop.enqueueAfter(key, untilEviction);
        } else if (!PodStatuses.isTerminating(pod)) {
          evict(pod, now);
        }
      }
    }
  }

  private void markUnreachable(Node node, Instant since) {
    var condition =
        new NodeConditionBuilder()
            .withType("Ready")
            .withStatus("Unknown")
            .withReason("NodeStatusUnknown")
            .withMessage("Kubelet stopped posting node status.")
            .withLastTransitionTime(format(since))
            .build();
    patcher.patchStatus(node, Map.of("conditions", List.of(condition)));
  }

  private void markNotReady(Pod pod, Instant now) {
    PodStatuses.findCondition(pod, "Ready")
        .filter(PodStatuses::isTrue)
        .ifPresent(ready -> {
          ready.setStatus("False");
          ready.setLastTransitionTime(format(now));
          patcher.patchStatus(pod, Map.of("conditions", pod.getStatus().getConditions()));
        });
  }

  private static long tolerationSeconds(Pod pod) {
    return pod.getSpec().getTolerations().stream()
        .filter(toleration -> UNREACHABLE.equals(toleration.getKey()))
        .map(Toleration::getTolerationSeconds)
        .map(seconds -> seconds == null ? Integer.MAX_VALUE : seconds)
        .findFirst()
        .orElse(DEFAULT_TOLERATION_SECONDS);
  }

  private void evict(Pod pod, Instant now) {
    List<PodCondition> conditions = new ArrayList<>(pod.getStatus().getConditions());
    conditions.removeIf(c -> c.getType().equals("DisruptionTarget"));
    conditions.add(
        new PodConditionBuilder()
            .withType("DisruptionTarget")
            .withStatus("True")
            .withReason("DeletionByTaintManager")
            .withMessage("Taint manager: deleting due to NoExecute taint")
            .withLastTransitionTime(format(now))
            .build());
    patcher.patchStatus(pod, Map.of("conditions", conditions));
    client.resource(pod).delete();
  }

  private static String format(Instant time) {
    return time.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  @Override
  public void close() {
    loop.close();
  }
}
