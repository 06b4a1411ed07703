package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.ensemble.state.WarningEvent;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Reads the warning event that explains why a member has no pod or why its pod does not start.
 * Kubernetes reports a rejected pod creation or a failed volume mount only in events. Events are
 * too numerous to watch, so they are listed for a single object and only after a delay. They serve
 * as explanations, and show that a member needs a corrected spec. No working member is disturbed
 * because of them.
 *
 * @param missingPods names of the pods that were already missing in the previous reconciliation
 */
record MemberWarningReader(
    ResourceNames resourceNames, Set<String> missingPods, KubernetesClient client, Instant now) {
  /**
   * Longer than a pod needs to start if its image is present. The first mount attempt may fail and
   * be retried.
   */
  static final Duration NORMAL_START_TIME = Duration.ofSeconds(10);

  private static final Duration NORMAL_PVC_DELETION_TIME = Duration.ofMinutes(1);

  Probed<Optional<WarningEvent>> read(
      MemberId id, Optional<PodFacts> pod, Map<Role, StatefulSetFacts> sets) {
    if (pod.isPresent()) {
      return isSlowToStart(pod.get()) ? newestWarning(pod.get().uid(), _ -> true) : noWarning();
    }
    var set = sets.get(id.role());
    boolean isOverdue =
        set != null
            && resourceNames.serverIdMapping().isWithinReplicas(id, set.replicas())
            && !set.version().terminating()
            && missingPods.contains(resourceNames.pod(id));
    return isOverdue ? newestWarning(set.version().uid(), isAboutPodOf(id)) : noWarning();
  }

  private boolean isSlowToStart(PodFacts pod) {
    return pod.container() instanceof ContainerState.Waiting(String reason, _)
        && reason.equals("ContainerCreating")
        && !pod.terminating()
        && pod.createdAt().plus(NORMAL_START_TIME).isBefore(now);
  }

  /**
   * Matches the StatefulSet controller's message: "create Pod zk-0 in StatefulSet zk failed error:
   * …".
   */
  private Predicate<Event> isAboutPodOf(MemberId id) {
    String subject =
        "Pod %s in StatefulSet %s "
            .formatted(resourceNames.pod(id), resourceNames.statefulSet(id.role()));
    return event ->
        NullSafe.text(event.getMessage()).contains(subject) && !isNormalPvcDeletion(event);
  }

  /** In every replacement, the StatefulSet tries to create the pod before the old PVC is gone. */
  private boolean isNormalPvcDeletion(Event event) {
    return event.getMessage().endsWith(" is being deleted")
        && event.getFirstTimestamp() != null
        && Instant.parse(event.getFirstTimestamp()).plus(NORMAL_PVC_DELETION_TIME).isAfter(now);
  }

  private Probed<Optional<WarningEvent>> newestWarning(String uid, Predicate<Event> filter) {
    return WarningEventReader.newestWarning(client, resourceNames.namespace(), uid, filter);
  }

  private static Probed<Optional<WarningEvent>> noWarning() {
    return Probed.known(Optional.empty());
  }
}
