package dev.quorate.cli.adopt.steps;

import dev.quorate.cli.adopt.source.SourceEnsembleReader;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.cli.adopt.source.SourcePreparation;
import dev.quorate.cli.adopt.source.StatefulSetSettings;
import dev.quorate.cli.cluster.PodSummaries;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.ServerMode;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetUpdateStrategy;
import io.fabric8.kubernetes.client.readiness.Readiness;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Performs a rolling restart of a StatefulSet that the operator does not manage, in the {@link
 * RestartOrder}. The StatefulSet has the strategy OnDelete in the meantime, so that Kubernetes
 * restarts nothing itself.
 */
final class SourceRestart {
  private final Steps steps;
  private final StatefulSet statefulSet;
  private final Optional<String> dominantPod;
  private final int clientPort;

  private Consumer<Pod> restartedPodCheck = _ -> {};

  /** When the leader may restart, as a value of {@link System#nanoTime}; empty until it is next. */
  private OptionalLong leaderDue = OptionalLong.empty();

  /**
   * Creates the restart.
   *
   * @param dominantPod the pod that must restart first
   */
  SourceRestart(Steps steps, StatefulSet statefulSet, Optional<String> dominantPod) {
    this.steps = steps;
    this.statefulSet = statefulSet;
    this.dominantPod = dominantPod;
    clientPort =
        SourceEnsembleReader.clientPort(StatefulSetSettings.of(steps.client(), statefulSet));
  }

  /** Changes the template of a StatefulSet object in a way that restarts no pod yet. */
  static void begin(
      StatefulSet statefulSet, PodTemplateSpec template, KubernetesSerialization json) {
    var strategy =
        Objects.requireNonNullElseGet(
            statefulSet.getSpec().getUpdateStrategy(), StatefulSetUpdateStrategy::new);
    statefulSet
        .getMetadata()
        .getAnnotations()
        .putIfAbsent(SourcePreparation.SAVED_STRATEGY, json.asJson(strategy));
    statefulSet.getSpec().setUpdateStrategy(new StatefulSetUpdateStrategy(null, "OnDelete"));
    statefulSet.getSpec().setTemplate(template);
  }

  /** Sets a check of each pod with the new template, which can stop the next restart. */
  SourceRestart checking(Consumer<Pod> check) {
    restartedPodCheck = check;
    return this;
  }

  /**
   * Restarts the outdated pods, and restores the update strategy.
   *
   * @param beforeRestart is called with each pod just before it is deleted
   */
  void run(Consumer<Pod> beforeRestart) {
    if (steps.isDryRun()) {
      observe(Optional.empty())
          .remaining()
          .forEach(server -> steps.change(describe(server), () -> {}));
      return;
    }
    steps.await(() -> restartNext(beforeRestart));
    steps.change(
        "Restore the update strategy of the StatefulSet",
        () ->
            steps.edit(
                statefulSet,
                live ->
                    Optional.ofNullable(
                            live.getMetadata()
                                .getAnnotations()
                                .remove(SourcePreparation.SAVED_STRATEGY))
                        .ifPresent(saved ->
                            live.getSpec()
                                .setUpdateStrategy(
                                    steps
                                        .client()
                                        .getKubernetesSerialization()
                                        .unmarshal(saved, StatefulSetUpdateStrategy.class)))));
  }

  private Optional<String> restartNext(Consumer<Pod> beforeRestart) {
    var live = steps.client().resource(statefulSet).require();
    if (live.getStatus() == null
        || !live.getMetadata().getGeneration().equals(live.getStatus().getObservedGeneration())) {
      return Optional.of("Kubernetes has not seen the new pod template yet");
    }
    var revision = Optional.of(live.getStatus().getUpdateRevision());
    // Querying a server starts a process in its container, so the cheap checks come first.
    return findStartingPod(revision)
        .or(this::findDnsWait)
        .or(() -> restartNext(revision, beforeRestart));
  }

  private Optional<String> findStartingPod(Optional<String> revision) {
    return podNames()
        .filter(name -> {
          var pod = pod(name);
          return !isOutdated(pod, revision)
              && (pod == null || pod.isMarkedForDeletion() || !Readiness.isPodReady(pod));
        })
        .findFirst()
        .map(name ->
            name
                + " is not ready yet"
                + Optional.ofNullable(pod(name))
                    .map(pod -> ": its pod is " + PodSummaries.of(pod).describe())
                    .orElse(""));
  }

  private Optional<String> findDnsWait() {
    return Optional.of(
            "the leader restarts after %d s, when servers and clients no longer cache the old pod addresses"
                .formatted(Steps.DNS_CACHE_TIME.toSeconds()))
        .filter(_ -> leaderDue.isPresent() && leaderDue.getAsLong() - System.nanoTime() > 0);
  }

  private Optional<String> restartNext(Optional<String> revision, Consumer<Pod> beforeRestart) {
    var order = observe(revision);
    var blocker = order.findBlocker();
    if (blocker.isPresent() || order.remaining().isEmpty()) {
      return blocker;
    }
    if (leaderDue.isEmpty()) {
      order.servers().stream()
          .filter(server -> !server.outdated())
          .flatMap(server -> Stream.ofNullable(pod(server.pod())))
          .forEach(restartedPodCheck);
    }
    var next = order.remaining().getFirst();
    if (next.leads()
        && leaderDue.isEmpty()
        && order.servers().stream().anyMatch(server -> !server.outdated())) {
      leaderDue = OptionalLong.of(System.nanoTime() + Steps.DNS_CACHE_TIME.toNanos());
      return findDnsWait();
    }
    var pod = pod(next.pod());
    if (isOutdated(pod, revision)) {
      SourceObjects.pvcNames(pod).forEach(pvc -> requirePvcOutlivesPod(pvc, next.pod()));
      steps.change(
          describe(next),
          () -> {
            beforeRestart.accept(pod);
            steps.client().resource(pod).delete();
          });
    }
    leaderDue = OptionalLong.empty();
    return Optional.of(next.pod() + " is restarting");
  }

  private void requirePvcOutlivesPod(String name, String pod) {
    var pvc =
        steps
            .resource(PersistentVolumeClaim.class, statefulSet.getMetadata().getNamespace(), name)
            .get();
    if (pvc == null || pvc.isMarkedForDeletion()) {
      throw new Steps.Stopped(
          ("%s was not restarted, because PVC %s is being deleted and would be lost with the pod. Back up its data, delete the pod"
                  + " yourself, and run the same command again.")
              .formatted(pod, name));
    }
  }

  private Stream<String> podNames() {
    return IntStream.range(0, statefulSet.getSpec().getReplicas())
        .mapToObj(n -> statefulSet.getMetadata().getName() + "-" + n);
  }

  private static String describe(RestartOrder.Server server) {
    return "Restart " + server.pod() + (server.leads() ? ", the leader" : "");
  }

  private RestartOrder observe(Optional<String> desiredRevision) {
    return new RestartOrder(
        podNames()
            .map(name -> {
              var pod = pod(name);
              return new RestartOrder.Server(
                  name,
                  isOutdated(pod, desiredRevision),
                  mode(pod),
                  dominantPod.equals(Optional.of(name)));
            })
            .toList());
  }

  private static boolean isOutdated(Pod pod, Optional<String> desiredRevision) {
    return pod != null
        && !pod.isMarkedForDeletion()
        && desiredRevision
            .filter(revision ->
                revision.equals(pod.getMetadata().getLabels().get("controller-revision-hash")))
            .isEmpty();
  }

  /**
   * Services route clients only to a ready pod, so a server counts only if its pod is ready too.
   */
  private Probed<ServerMode> mode(Pod pod) {
    var mode = steps.servers().mode(pod, clientPort);
    return mode.ifKnown().isPresent() && !Readiness.isPodReady(pod)
        ? Probed.unknown("its pod is not ready")
        : mode;
  }

  private Pod pod(String name) {
    return steps.resource(Pod.class, statefulSet.getMetadata().getNamespace(), name).get();
  }
}
