package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.execute.admission.PodDryRun;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.PodReplacement;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Labels;
import dev.quorate.model.ResourceNames;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;

/**
 * Asks the API server whether it would admit the new pod, if a plan replaces the pod of a working
 * member. Other plans cause no request.
 */
final class PodAdmissionCheck {
  /**
   * An answer is valid for this long, plus the time that it took. A slow webhook can outlast the
   * observed state of the members, so that only the next reconciliation can use the answer.
   */
  private static final Duration MIN_VALIDITY = Duration.ofSeconds(5);

  private record Question(String podUid, StatefulSet update) {}

  private record Answer(Question question, Optional<Blocker> blocker, long validUntil) {}

  private final Map<ResourceID, Answer> answers;
  private final LongSupplier nanoTime;

  PodAdmissionCheck(PerClusterState memory, LongSupplier nanoTime) {
    this.answers = memory.newMap();
    this.nanoTime = nanoTime;
  }

  /**
   * Returns why the plan must not replace the pod.
   *
   * @param objects looks up a cached object by kind and name
   */
  Optional<Blocker> findBlocker(
      HasMetadata cluster,
      ResourceNames names,
      Plan plan,
      ObservedState state,
      BiFunction<String, String, Optional<HasMetadata>> objects,
      KubernetesClient client) {
    var id = ResourceID.fromResource(cluster);
    var member = PodReplacement.findMember(plan, state);
    if (member.isEmpty() || isSkipped(cluster)) {
      answers.remove(id);
      return Optional.empty();
    }
    var pod = state.member(member.get()).pod().orElseThrow();
    return objects
        .apply("StatefulSet", names.statefulSet(member.get().role()))
        .flatMap(set -> ask(id, (StatefulSet) set, pod, plan, client));
  }

  private static boolean isSkipped(HasMetadata cluster) {
    var annotations = cluster.getMetadata().getAnnotations();
    return annotations != null && "true".equals(annotations.get(Labels.SKIP_ADMISSION_CHECK));
  }

  private Optional<Blocker> ask(
      ResourceID id, StatefulSet live, PodFacts pod, Plan plan, KubernetesClient client) {
    var question = new Question(pod.uid(), findUpdate(plan, live));
    long start = nanoTime.getAsLong();
    var last = answers.get(id);
    if (last != null && last.question().equals(question) && start - last.validUntil() < 0) {
      return last.blocker();
    }
    var blocker = new PodDryRun(client).findBlocker(live, question.update(), pod.name());
    long end = nanoTime.getAsLong();
    answers.put(id, new Answer(question, blocker, end + (end - start) + MIN_VALIDITY.toNanos()));
    return blocker;
  }

  private static StatefulSet findUpdate(Plan plan, StatefulSet live) {
    for (var action : plan.actions()) {
      if (action instanceof Action.Apply(StatefulSet set)
          && set.getMetadata().getName().equals(live.getMetadata().getName())) {
        return set;
      }
    }
    return live;
  }
}
