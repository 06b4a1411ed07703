package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.kubernetes.Labels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Updates the labels and annotations of the objects that the operator does not apply in every
 * reconciliation. A plan with a disruptive action has no such update, because a changed pod would
 * cancel that action (invariant I8).
 */
record MetadataUpdates(PlanInput input) {

  List<Action> actions() {
    return Stream.concat(
            input.state().objects().stream()
                .flatMap(object -> updateSecretOrConfigMap(object).stream()),
            input.state().members().values().stream()
                .filter(this::isUpToDate)
                .flatMap(member -> updateControllerRevision(member).stream()))
        .toList();
  }

  private Optional<Action> updateSecretOrConfigMap(LiveObject object) {
    var desired = input.ensemble().commonMetadata();
    var current = object.commonMetadata().orElse(desired);
    boolean needsReloaderAnnotation =
        object.has(LiveObject.Flag.VISIBLE_TO_RELOADER)
            && input.names().isMountedByMembers(object.name());
    if ((current.equals(desired) && !needsReloaderAnnotation) || !isWrittenOnlyOnDemand(object)) {
      return Optional.empty();
    }
    var annotations = changes(current.annotationsWithRecord(), desired.annotationsWithRecord());
    if (needsReloaderAnnotation) {
      annotations.putIfAbsent(Labels.RELOADER_IGNORE, "true");
    }
    return Optional.of(
        new Action.UpdateMetadata(
            object.kind(),
            object.name(),
            object.uid(),
            changes(current.labels(), desired.labels()),
            annotations,
            current.equals(desired)));
  }

  private boolean isWrittenOnlyOnDemand(LiveObject object) {
    return RoutineActions.isOwnedByCluster(input, object)
        && !RoutineActions.isDesired(input, object)
        && !RoutineActions.isRevisionConfigMap(input, object)
        && !object.name().equals(input.names().acceptedSpecConfigMap());
  }

  private static Map<String, String> changes(Map<String, String> from, Map<String, String> to) {
    var changes = new TreeMap<String, String>();
    from.keySet().forEach(key -> changes.put(key, null));
    changes.putAll(to);
    return changes;
  }

  private boolean isUpToDate(ObservedMember member) {
    return member.runsDesiredRevision(input.desired().revisions())
        && member
            .pod()
            .filter(pod -> !pod.terminating() && !pod.userRequests().restart())
            .isPresent();
  }

  /**
   * Many changes of the pod template need no restart. The StatefulSet controller would then count
   * the pod as outdated, and monitoring would report a stuck rollout. With {@code OnDelete}, the
   * controller uses this label only for its status.
   */
  private Optional<Action> updateControllerRevision(ObservedMember member) {
    var pod = member.pod().orElseThrow();
    var current = findControllerRevision("Pod", pod.name());
    return findControllerRevision("StatefulSet", input.names().statefulSet(member.id().role()))
        .filter(latest -> !current.equals(Optional.of(latest)) && matchesLiveTemplate(member, pod))
        .map(latest ->
            new Action.UpdateMetadata(
                "Pod",
                pod.name(),
                pod.uid(),
                Map.of(Labels.CONTROLLER_REVISION_HASH, latest),
                Map.of(),
                /* isOptional= */ true));
  }

  /** Until the controller has seen the template, its status names the revision of an older one. */
  private boolean matchesLiveTemplate(ObservedMember member, PodFacts pod) {
    return input
        .state()
        .statefulSet(member.id().role())
        .filter(set -> set.version().observed())
        .flatMap(set -> set.template())
        .flatMap(ObservedPodTemplate::revision)
        .filter(live -> pod.runsRevision(live) || areBothAccepted(member, live))
        .isPresent();
  }

  /** A single voter is up to date although its next pod skips TLS stages. */
  private boolean areBothAccepted(ObservedMember member, String templateRevision) {
    var revisions = input.desired().revisions();
    return revisions.votersAtCurrentTlsStage().isPresent()
        && member.runsDesiredRevision(revisions)
        && revisions.forMember(member.id()).equals(Optional.of(templateRevision));
  }

  private Optional<String> findControllerRevision(String kind, String name) {
    return input.state().findObject(kind, name).flatMap(LiveObject::controllerRevision);
  }
}
