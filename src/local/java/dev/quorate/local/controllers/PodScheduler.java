package dev.quorate.local.controllers;

import io.fabric8.kubernetes.api.model.BindingBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.PodConditionBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * The scheduler of the local cluster. It binds a pod to a node that meets its {@link
 * PlacementConstraints} when the pod's PVCs are bound, and spreads the pods of one owner across the
 * nodes. It skips cordoned and unreachable nodes. A pod that fits no node stays Pending with
 * PodScheduled=False. Resources, taints and preferences are ignored.
 */
public final class PodScheduler implements AutoCloseable {
  private final KubernetesClient client;
  private final ClusterInformers informers;
  private final MergePatcher patcher;
  private final LocalEventRecorder eventRecorder;
  private final ControllerWorkQueue loop;

  /**
   * The node that last received a pod of each owner, because the informers see the binding only
   * later.
   */
  private final Map<String, String> lastNodeByOwner = new ConcurrentHashMap<>();

  /** Starts the scheduler. */
  public PodScheduler(KubernetesClient client, ClusterInformers informers) {
    this.client = client;
    this.informers = informers;
    this.patcher = new MergePatcher(client);
    this.eventRecorder = new LocalEventRecorder(client, "default-scheduler");
    this.loop = new ControllerWorkQueue("scheduler", this::reconcile);
    // A pod that terminates can free a node for a pod with anti-affinity.
    informers.onChange(Pod.class, pod -> enqueuePending());
    informers.onChange(Node.class, node -> enqueuePending());
    informers.onChange(PersistentVolumeClaim.class, pvc -> enqueuePending());
  }

  private void enqueuePending() {
    informers
        .list(Pod.class)
        .filter(pod -> pod.getSpec().getNodeName() == null)
        .forEach(pod -> loop.enqueue(NamespacedName.of(pod)));
  }

  private void reconcile(NamespacedName key) {
    var pod = informers.get(Pod.class, key);
    if (pod == null || pod.getSpec().getNodeName() != null || PodStatuses.isTerminating(pod)) {
      return;
    }
    var unschedulableReason = checkPvcsBound(pod).or(() -> checkAnyNodeFits(pod));
    if (unschedulableReason.isPresent()) {
      markUnschedulable(pod, unschedulableReason.get());
    } else {
      bind(pod, selectNode(pod));
    }
  }

  private Optional<String> checkPvcsBound(Pod pod) {
    return pod.getSpec().getVolumes().stream()
        .map(Volume::getPersistentVolumeClaim)
        .filter(Objects::nonNull)
        .map(source -> checkPvcBound(pod.getMetadata().getNamespace(), source.getClaimName()))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<String> checkPvcBound(String namespace, String name) {
    var pvc = informers.get(PersistentVolumeClaim.class, new NamespacedName(namespace, name));
    if (pvc == null) {
      return Optional.of(
          "0/%d nodes are available: persistentvolumeclaim \"%s\" not found."
              .formatted(nodeCount(), name));
    }
    boolean bound = pvc.getStatus() != null && "Bound".equals(pvc.getStatus().getPhase());
    return bound
        ? Optional.empty()
        : Optional.of(
            "0/%d nodes are available: pod has unbound immediate PersistentVolumeClaims."
                .formatted(nodeCount()));
  }

  private Optional<String> checkAnyNodeFits(Pod pod) {
    if (feasibleNodes(pod).findFirst().isPresent()) {
      return Optional.empty();
    }
    long cordoned = informers.list(Node.class).filter(PodScheduler::isCordoned).count();
    long unreachable =
        informers
            .list(Node.class)
            .filter(node -> !isCordoned(node) && NodeLifecycleController.isUnreachable(node))
            .count();
    long others = nodeCount() - cordoned - unreachable;
    var reasons =
        Stream.of(
                cordoned == 0 ? "" : cordoned + " node(s) were unschedulable",
                unreachable == 0 ? "" : unreachable + " node(s) had untolerated taint(s)",
                others == 0 ? "" : others + " node(s) didn't match Pod's node affinity/selector")
            .filter(reason -> !reason.isEmpty())
            .toList();
    return Optional.of(
        "0/%1$d nodes are available: %2$s. preemption: 0/%1$d nodes are available: %1$d Preemption is not helpful for scheduling."
            .formatted(nodeCount(), String.join(", ", reasons)));
  }

  private String selectNode(Pod pod) {
    var owner = ownerUid(pod);
    var node =
        feasibleNodes(pod)
            .map(candidate -> candidate.getMetadata().getName())
            .min(
                Comparator.comparingLong((String name) -> countPodsOnNode(owner, name))
                    .thenComparing(name -> name.equals(lastNodeByOwner.get(owner)))
                    .thenComparing(Comparator.naturalOrder()))
            .orElseThrow();
    lastNodeByOwner.put(owner, node);
    return node;
  }

  private long countPodsOnNode(String owner, String node) {
    return informers
        .list(Pod.class)
        .filter(pod -> node.equals(pod.getSpec().getNodeName()) && ownerUid(pod).equals(owner))
        .count();
  }

  private static String ownerUid(Pod pod) {
    return pod.getMetadata().getOwnerReferences().stream()
        .map(OwnerReference::getUid)
        .findFirst()
        .orElseGet(() -> pod.getMetadata().getUid());
  }

  private Stream<Node> feasibleNodes(Pod pod) {
    var constraints = new PlacementConstraints(pod, client);
    return informers
        .list(Node.class)
        .filter(node -> !NodeLifecycleController.isUnreachable(node))
        .filter(node -> !isCordoned(node) && constraints.allow(node));
  }

  private static boolean isCordoned(Node node) {
    return node.getSpec() != null && Boolean.TRUE.equals(node.getSpec().getUnschedulable());
  }

  private long nodeCount() {
    return informers.list(Node.class).count();
  }

  private void bind(Pod pod, String node) {
    var meta = pod.getMetadata();
    client.raw(
        "/api/v1/namespaces/%s/pods/%s/binding".formatted(meta.getNamespace(), meta.getName()),
        "POST",
        new BindingBuilder()
            .withNewMetadata()
            .withName(meta.getName())
            .withNamespace(meta.getNamespace())
            .withUid(meta.getUid())
            .endMetadata()
            .withNewTarget()
            .withApiVersion("v1")
            .withKind("Node")
            .withName(node)
            .endTarget()
            .build());
    eventRecorder.recordNormal(
        pod,
        "Scheduled",
        "Successfully assigned %s/%s to %s".formatted(meta.getNamespace(), meta.getName(), node));
  }

  private void markUnschedulable(Pod pod, String message) {
    var before = PodStatuses.findCondition(pod, "PodScheduled");
    if (before.filter(c -> message.equals(c.getMessage())).isPresent()) {
      return;
    }
    var since =
        before
            .filter(c -> !PodStatuses.isTrue(c))
            .map(PodCondition::getLastTransitionTime)
            .orElseGet(() -> Instant.now().truncatedTo(ChronoUnit.SECONDS).toString());
    var condition =
        new PodConditionBuilder()
            .withType("PodScheduled")
            .withStatus("False")
            .withReason("Unschedulable")
            .withMessage(message)
            .withLastTransitionTime(since)
            .build();
    patcher.patchStatus(pod, Map.of("phase", "Pending", "conditions", List.of(condition)));
    eventRecorder.recordWarning(pod, "FailedScheduling", message);
  }

  @Override
  public void close() {
    loop.close();
    eventRecorder.close();
  }
}
