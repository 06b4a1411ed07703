package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.execute.admission.PodDryRun;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.PodReplacement;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Asks the API server whether it would admit the new pod, if a plan replaces the pod of a working
 * member or gives a StatefulSet a new revision. Other plans cause no request.
 */
final class PodAdmissionCheck {
  /**
   * An answer is valid for this long, plus the time that it took. A slow webhook can outlast the
   * observed state of the members, so that only the next reconciliation can use the answer.
   */
  private static final Duration MIN_VALIDITY = Duration.ofSeconds(5);

  private record Question(String pod, Optional<String> podUid, StatefulSet update) {}

  private record Answer(List<Question> questions, Optional<Blocker> blocker, long validUntil) {}

  private final Map<ResourceID, Answer> answers;
  private final LongSupplier nanoTime;

  PodAdmissionCheck(PerClusterState memory, LongSupplier nanoTime) {
    this.answers = memory.newMap();
    this.nanoTime = nanoTime;
  }

  /**
   * Returns why the plan must neither replace the pod nor change the pod template.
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
    Map<Question, StatefulSet> questions = new LinkedHashMap<>();
    for (var role : Role.values()) {
      if (objects.apply("StatefulSet", names.statefulSet(role)).orElse(null)
          instanceof StatefulSet live) {
        var update = findUpdate(plan, live);
        PodReplacement.findMember(plan, state)
            .filter(member -> member.role() == role)
            .or(() ->
                changesRevision(plan, live, update)
                    ? Optional.of(chooseMember(role, state))
                    : Optional.empty())
            .map(member ->
                new Question(
                    names.pod(member), state.member(member).pod().map(PodFacts::uid), update))
            .ifPresent(question -> questions.put(question, live));
      }
    }
    if (questions.isEmpty() || isSkipped(cluster)) {
      answers.remove(id);
      return Optional.empty();
    }
    return ask(id, questions, client);
  }

  /**
   * Returns the members whose event says that their pod is denied, although a dry run of the live
   * template does not confirm that. A StatefulSet waits up to 17 minutes before it tries again, so
   * its event outlives the cause. Only a plan that changes their template causes a request.
   */
  static Set<MemberId> findEndedDenials(
      HasMetadata cluster,
      ResourceNames names,
      Plan plan,
      ObservedState state,
      BiFunction<String, String, Optional<HasMetadata>> objects,
      KubernetesClient client) {
    return state
        .expectedMembers()
        .filter(member -> member.podDenial().isPresent() && !isSkipped(cluster))
        .map(ObservedMember::id)
        .filter(id ->
            objects.apply("StatefulSet", names.statefulSet(id.role())).orElse(null)
                    instanceof StatefulSet live
                && changesRevision(plan, live, findUpdate(plan, live))
                && !new PodDryRun(client).confirmsDenial(live, names.pod(id)))
        .collect(Collectors.toSet());
  }

  /** An ensemble that has never formed has no settings that are worth keeping. */
  private static boolean changesRevision(Plan plan, StatefulSet live, StatefulSet update) {
    return plan.formedVersion().isPresent() && !revision(live).equals(revision(update));
  }

  private static Optional<String> revision(StatefulSet set) {
    return new ObservedPodTemplate(set.getSpec().getTemplate(), Map.of()).revision();
  }

  /** A member without a pod is the first to get the new template, and then one that is down. */
  private static MemberId chooseMember(Role role, ObservedState state) {
    return state
        .expectedMembers()
        .filter(member -> member.id().role() == role && member.serving().isEmpty())
        .min(Comparator.comparing(member -> member.pod().isPresent()))
        .map(ObservedMember::id)
        .orElseGet(() -> state.numbering().idOf(role, 0));
  }

  private static boolean isSkipped(HasMetadata cluster) {
    var annotations = cluster.getMetadata().getAnnotations();
    return annotations != null && "true".equals(annotations.get(Labels.SKIP_ADMISSION_CHECK));
  }

  /**
   * @param liveSets the live StatefulSet for each question
   */
  private Optional<Blocker> ask(
      ResourceID id, Map<Question, StatefulSet> liveSets, KubernetesClient client) {
    var questions = List.copyOf(liveSets.keySet());
    long start = nanoTime.getAsLong();
    var last = answers.get(id);
    if (last != null && last.questions().equals(questions) && start - last.validUntil() < 0) {
      return last.blocker();
    }
    var dryRun = new PodDryRun(client);
    var blocker =
        questions.stream()
            .flatMap(q -> dryRun.findBlocker(liveSets.get(q), q.update(), q.pod()).stream())
            .findFirst();
    long end = nanoTime.getAsLong();
    answers.put(id, new Answer(questions, blocker, end + (end - start) + MIN_VALIDITY.toNanos()));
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
