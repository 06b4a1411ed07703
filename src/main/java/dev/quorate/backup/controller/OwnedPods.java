package dev.quorate.backup.controller;

import dev.quorate.ensemble.observe.JobPodStatus;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The pods that belong to one backup or schedule. A pod on a lost node never finishes terminating,
 * so it is abandoned after a timeout and its replacement gets a different name, as with a Job.
 *
 * @param all the pods, oldest first
 */
record OwnedPods(List<Pod> all, Instant now) {
  /**
   * Kubernetes deletes a pod on an unreachable node after five minutes, unless the pod tolerates
   * the taint.
   */
  private static final Duration UNREACHABLE_TIMEOUT = Duration.ofMinutes(6);

  /** Allows for an image pull and for attaching a volume. */
  static final Duration START_TIMEOUT = Duration.ofMinutes(2);

  private static final Duration TERMINATION_TIMEOUT = Duration.ofMinutes(1);

  /**
   * Selects the pods of the owner.
   *
   * @param pods may include pods of an earlier owner with the same name
   */
  static OwnedPods of(HasMetadata owner, Collection<Pod> pods, Instant now) {
    return new OwnedPods(
        pods.stream()
            .filter(pod -> pod.hasOwnerReferenceFor(owner))
            .sorted(Comparator.comparing(OwnedPods::creationTime).thenComparing(OwnedPods::name))
            .toList(),
        now);
  }

  static String name(HasMetadata object) {
    return object.getMetadata().getName();
  }

  static String describeCommand(Pod pod) {
    return ShellLine.format(
        "kubectl describe pod %s -n %s", name(pod), pod.getMetadata().getNamespace());
  }

  static String logsCommand(Pod pod) {
    return ShellLine.format("kubectl logs %s -n %s", name(pod), pod.getMetadata().getNamespace());
  }

  static Instant creationTime(HasMetadata object) {
    return Instant.parse(object.getMetadata().getCreationTimestamp());
  }

  static Optional<PodCondition> findCondition(Pod pod, String type) {
    return Stream.ofNullable(pod.getStatus())
        .flatMap(status -> status.getConditions().stream())
        .filter(condition -> type.equals(condition.getType()))
        .findFirst();
  }

  static boolean hasCondition(Pod pod, String type, String status) {
    return findCondition(pod, type).filter(c -> status.equals(c.getStatus())).isPresent();
  }

  /**
   * On an unreachable node, ContainersReady keeps its last value, and Kubernetes sets only Ready to
   * False.
   */
  static boolean isReady(Pod pod) {
    return JobPodStatus.isReady(pod)
        && (hasCondition(pod, "Ready", "True") || !hasCondition(pod, "ContainersReady", "True"));
  }

  OwnedPods filter(Predicate<Pod> condition) {
    return new OwnedPods(all.stream().filter(condition).toList(), now);
  }

  /** Returns whether the pod should have started by now. */
  boolean isLate(Pod pod) {
    return creationTime(pod).plus(START_TIMEOUT).isBefore(now);
  }

  /** Returns the pods that are not abandoned. */
  List<Pod> active() {
    return all.stream().filter(pod -> !isAbandoned(pod)).toList();
  }

  /** Returns the active pods whose job is not known to have finished. */
  List<Pod> unfinished() {
    return active().stream().filter(pod -> !hasFinished(pod)).toList();
  }

  /** Returns whether the job has ended, and the kubelet will not restart it. */
  static boolean hasFinished(Pod pod) {
    return hasTerminated(pod)
        || switch (String.valueOf(pod.getSpec().getRestartPolicy())) {
          case "Always" -> false;
          case "OnFailure" -> JobPodStatus.hasSucceeded(pod);
          default -> JobPodStatus.termination(pod).isPresent();
        };
  }

  /** Returns whether both pods were created from the same settings. */
  static boolean hasSameRevision(Pod one, Pod other) {
    return OwnedObjectMetadata.annotation(one, Labels.REVISION)
        .equals(OwnedObjectMetadata.annotation(other, Labels.REVISION));
  }

  private boolean isAbandoned(Pod pod) {
    return pod.isMarkedForDeletion()
        && Instant.parse(pod.getMetadata().getDeletionTimestamp())
            .plus(TERMINATION_TIMEOUT)
            .isBefore(now);
  }

  /**
   * Returns whether the node of the pod has been unreachable for a long time. Kubernetes then sets
   * Ready to False and leaves ContainersReady unchanged.
   */
  boolean isOnUnreachableNode(Pod pod) {
    return !pod.isMarkedForDeletion()
        && hasCondition(pod, "ContainersReady", "True")
        && findCondition(pod, "Ready")
            .filter(ready -> "False".equals(ready.getStatus()))
            .filter(ready ->
                Instant.parse(ready.getLastTransitionTime())
                    .plus(UNREACHABLE_TIMEOUT)
                    .isBefore(now))
            .isPresent();
  }

  /**
   * Returns the first unused pod name. The suffix cannot clash with the name of a StatefulSet pod.
   */
  String nextFreeName(String base) {
    return IntStream.iterate(1, i -> i + 1)
        .mapToObj(i -> i == 1 ? base : base + "-r" + i)
        .filter(name -> all.stream().noneMatch(pod -> name(pod).equals(name)))
        .findFirst()
        .orElseThrow();
  }

  /** Returns an informer that reconciles a resource when one of its pods changes. */
  static <P extends HasMetadata> EventSource<Pod, P> eventSource(EventSourceContext<P> context) {
    return OwnedObjectMetadata.eventSource(Pod.class, Labels.BACKUP_OF, context);
  }

  /** Returns whether the pod is in the Failed or Succeeded phase. */
  static boolean hasTerminated(Pod pod) {
    return pod.getStatus() != null
        && List.of("Failed", "Succeeded").contains(pod.getStatus().getPhase());
  }
}
