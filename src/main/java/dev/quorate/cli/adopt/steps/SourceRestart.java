package dev.quorate.cli.adopt.steps;

import static dev.quorate.cli.adopt.steps.Progress.Done.DONE;
import static dev.quorate.cli.adopt.steps.Progress.waiting;

import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.cli.cluster.PodSummaries;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.ServerMode;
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
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Performs a rolling restart of a StatefulSet that the operator does not manage, in the {@link
 * RestartOrder}. The StatefulSet has the strategy OnDelete in the meantime, so that Kubernetes
 * restarts nothing itself.
 */
final class SourceRestart {
  private static final Progress WAITING_FOR_DNS =
      waiting(
          "the leader restarts after %d s, when servers and clients no longer cache the old pod addresses"
              .formatted(Steps.DNS_CACHE_TIME.toSeconds()));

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
    clientPort = steps.clientPort(statefulSet);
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
        .putIfAbsent(Labels.UPDATE_STRATEGY, json.asJson(strategy));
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
      observe(SourceRestart::exists)
          .remaining()
          .forEach(server -> steps.change(describe(server), () -> {}));
      return;
    }
    steps.runUntilDone(() -> decide(beforeRestart));
    steps.change(
        "Restore the update strategy of the StatefulSet", statefulSet, this::restoreStrategy);
  }

  private void restoreStrategy(StatefulSet live) {
    String saved = live.getMetadata().getAnnotations().remove(Labels.UPDATE_STRATEGY);
    if (saved != null) {
      var json = steps.json();
      live.getSpec().setUpdateStrategy(json.unmarshal(saved, StatefulSetUpdateStrategy.class));
    }
  }

  private NextStep decide(Consumer<Pod> beforeRestart) {
    var live = steps.client().resource(statefulSet).require();
    if (live.getStatus() == null
        || !live.getMetadata().getGeneration().equals(live.getStatus().getObservedGeneration())) {
      return waiting("Kubernetes has not seen the new pod template yet");
    }
    String revision = live.getStatus().getUpdateRevision();
    // Querying a server starts a process in its container, so the cheap checks come first.
    if (checkRestartedPods(revision).and(this::checkDnsCaches) instanceof Progress.Waiting wait) {
      return wait;
    }
    var order = observe(pod -> isOutdated(pod, revision));
    if (order.checkHealth() instanceof Progress.Waiting unhealthy) {
      return unhealthy;
    }
    if (order.remaining().isEmpty()) {
      return DONE;
    }
    var next = order.remaining().getFirst();
    if (leaderDue.isEmpty()) {
      var restarted = order.servers().stream().filter(server -> !server.outdated()).toList();
      restarted.stream()
          .flatMap(server -> Stream.ofNullable(pod(server.pod())))
          .forEach(restartedPodCheck);
      if (next.leads() && !restarted.isEmpty()) {
        leaderDue = OptionalLong.of(System.nanoTime() + Steps.DNS_CACHE_TIME.toNanos());
        return WAITING_FOR_DNS;
      }
    }
    return new NextStep.Change(
        () -> restart(next, revision, beforeRestart), waiting(next.pod() + " is restarting"));
  }

  private Progress checkRestartedPods(String revision) {
    for (String name : podNames().toList()) {
      var pod = pod(name);
      if (pod == null) {
        return waiting(name + " is not ready yet");
      }
      if (!isOutdated(pod, revision) && (pod.isMarkedForDeletion() || !Readiness.isPodReady(pod))) {
        return waiting(name + " is not ready yet: its pod is " + PodSummaries.of(pod).describe());
      }
    }
    return DONE;
  }

  private Progress checkDnsCaches() {
    boolean mayBeStale = leaderDue.isPresent() && leaderDue.getAsLong() - System.nanoTime() > 0;
    return mayBeStale ? WAITING_FOR_DNS : DONE;
  }

  private void restart(RestartOrder.Server server, String revision, Consumer<Pod> beforeRestart) {
    var pod = pod(server.pod());
    if (isOutdated(pod, revision)) {
      SourceObjects.pvcNames(pod).forEach(pvc -> requirePvcOutlivesPod(pvc, server.pod()));
      steps.change(
          describe(server),
          () -> {
            beforeRestart.accept(pod);
            steps.client().resource(pod).delete();
          });
    }
    leaderDue = OptionalLong.empty();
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

  private RestartOrder observe(Predicate<Pod> isOutdated) {
    return new RestartOrder(
        podNames()
            .map(name -> {
              var pod = pod(name);
              return new RestartOrder.Server(
                  name, isOutdated.test(pod), mode(pod), dominantPod.equals(Optional.of(name)));
            })
            .toList());
  }

  private static boolean exists(Pod pod) {
    return pod != null && !pod.isMarkedForDeletion();
  }

  private static boolean isOutdated(Pod pod, String revision) {
    return exists(pod)
        && !revision.equals(pod.getMetadata().getLabels().get(Labels.CONTROLLER_REVISION_HASH));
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
