package dev.quorate.local.controllers;

import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/**
 * The StatefulSet controller of the local cluster. It reconciles the pods, PVCs,
 * ControllerRevisions and status of every StatefulSet with its spec.
 */
public final class StatefulSetController implements AutoCloseable {
  private final KubernetesClient client;
  private final ClusterInformers informers;
  private final InstantSource clock;
  private final OwnerReferenceManager ownerReferences;
  private final StatefulSetPvcManager pvcs;
  private final MergePatcher patcher;
  private final LocalEventRecorder eventRecorder;
  private final ControllerWorkQueue loop;
  private final PodDelays delays;

  /** The time at which each missing pod will be created, after its simulated delay. */
  private final Map<String, Instant> podCreationTimes = new HashMap<>();

  /** Starts the controller. */
  public StatefulSetController(
      KubernetesClient client, ClusterInformers informers, InstantSource clock, PodDelays delays) {
    this.client = client;
    this.delays = delays;
    this.informers = informers;
    this.clock = clock;
    this.ownerReferences = new OwnerReferenceManager(client);
    this.pvcs = new StatefulSetPvcManager(client, informers);
    this.patcher = new MergePatcher(client);
    this.eventRecorder = new LocalEventRecorder(client, "statefulset-controller");
    this.loop = new ControllerWorkQueue("statefulset-controller", this::reconcile);
    informers.onChange(
        StatefulSet.class, statefulSet -> loop.enqueue(NamespacedName.of(statefulSet)));
    informers.onChange(Pod.class, this::enqueueStatefulSetsOf);
    informers.onChange(PersistentVolumeClaim.class, this::enqueueStatefulSetsOf);
  }

  private void enqueueStatefulSetsOf(HasMetadata object) {
    informers
        .listInNamespace(StatefulSet.class, object.getMetadata().getNamespace())
        .filter(statefulSet ->
            LabelMatcher.matches(statefulSet.getSpec().getSelector(), object)
                || OwnerReferenceManager.isControlledBy(object, statefulSet))
        .forEach(statefulSet -> loop.enqueue(NamespacedName.of(statefulSet)));
  }

  private void reconcile(NamespacedName key) {
    var statefulSet = informers.get(StatefulSet.class, key);
    if (statefulSet == null || statefulSet.getMetadata().getDeletionTimestamp() != null) {
      return;
    }
    var now = clock.instant();
    var pods = findOwnedPods(statefulSet);
    var statefulSetRevisions = syncRevisions(statefulSet);
    pods.forEach((ordinal, pod) -> pvcs.applyRetentionPolicy(statefulSet, pod, ordinal));
    StatefulSetPlanner.nextSteps(statefulSet, pods, statefulSetRevisions, now)
        .forEach(step -> execute(statefulSet, step));
    var status =
        StatefulSetStatusCalculator.calculate(
            statefulSet, pods.values(), statefulSetRevisions, now);
    if (!status.equals(statefulSet.getStatus())) {
      patcher.patchStatus(statefulSet, status);
    }
    int minReadySeconds = StatefulSetPlanner.minReadySeconds(statefulSet);
    if (minReadySeconds > 0
        && pods.values().stream().anyMatch(p -> isReadyButNotAvailable(p, minReadySeconds))) {
      loop.enqueueAfter(key, Duration.ofSeconds(minReadySeconds));
    }
  }

  private boolean isReadyButNotAvailable(Pod pod, int minReadySeconds) {
    return PodStatuses.isReady(pod)
        && !PodStatuses.isAvailable(pod, minReadySeconds, clock.instant());
  }

  /**
   * Returns the pods that the StatefulSet controls, by ordinal. Adopts matching orphans and
   * releases pods that no longer match.
   */
  private NavigableMap<Integer, Pod> findOwnedPods(StatefulSet statefulSet) {
    NavigableMap<Integer, Pod> pods = new TreeMap<>();
    informers
        .listInNamespace(Pod.class, statefulSet.getMetadata().getNamespace())
        .forEach(pod ->
            StatefulSetOrdinals.ordinalOf(statefulSet, pod)
                .ifPresent(ordinal -> {
                  if (adoptOrRelease(statefulSet, pod)) {
                    pods.put(ordinal, pod);
                  }
                }));
    return pods;
  }

  private boolean adoptOrRelease(StatefulSet statefulSet, Pod pod) {
    boolean matches = LabelMatcher.matches(statefulSet.getSpec().getSelector(), pod);
    if (OwnerReferenceManager.isControlledBy(pod, statefulSet)) {
      if (!matches) {
        ownerReferences.removeOwners(
            pod, o -> o.getUid().equals(statefulSet.getMetadata().getUid()));
      }
      return matches;
    }
    boolean adopt =
        matches
            && OwnerReferenceManager.isOrphan(pod)
            && !PodStatuses.isTerminating(pod)
            && canAdopt(statefulSet);
    if (adopt) {
      ownerReferences.adopt(pod, statefulSet);
    }
    return adopt;
  }

  /**
   * Reads the StatefulSet from the API server before an adoption, because its own deletion may have
   * orphaned the object.
   */
  private boolean canAdopt(StatefulSet statefulSet) {
    return ownerReferences
        .readFresh(statefulSet)
        .filter(live -> live.getMetadata().getDeletionTimestamp() == null)
        .isPresent();
  }

  private StatefulSetRevisions syncRevisions(StatefulSet statefulSet) {
    List<ControllerRevision> existing =
        informers
            .listInNamespace(ControllerRevision.class, statefulSet.getMetadata().getNamespace())
            .filter(r -> isRevisionOf(statefulSet, r))
            .toList();
    var statefulSetRevisions =
        StatefulSetRevisions.of(statefulSet, existing, client.getKubernetesSerialization());
    if (statefulSetRevisions.needsWrite(existing)) {
      var revision = statefulSetRevisions.update();
      if (revision.getMetadata().getResourceVersion() == null) {
        IdempotentCreator.createIfAbsent(client, revision);
      } else {
        client.resource(revision).update();
      }
    }
    return statefulSetRevisions;
  }

  private boolean isRevisionOf(StatefulSet statefulSet, ControllerRevision revision) {
    if (OwnerReferenceManager.isControlledBy(revision, statefulSet)) {
      return true;
    }
    boolean adopt =
        OwnerReferenceManager.isOrphan(revision)
            && LabelMatcher.matches(statefulSet.getSpec().getSelector(), revision)
            && canAdopt(statefulSet);
    if (adopt) {
      ownerReferences.adopt(revision, statefulSet);
    }
    return adopt;
  }

  private void execute(StatefulSet statefulSet, StatefulSetStep step) {
    switch (step) {
      case StatefulSetStep.CreatePod createPod -> create(statefulSet, createPod);
      case StatefulSetStep.DeletePod deletePod -> delete(statefulSet, deletePod);
    }
  }

  private void create(StatefulSet statefulSet, StatefulSetStep.CreatePod step) {
    var revision = step.revision();
    var template = StatefulSetRevisions.templateOf(revision, client.getKubernetesSerialization());
    var pod =
        StatefulSetPodFactory.buildPod(
            statefulSet, template, step.ordinal(), revision.getMetadata().getName());
    if (!isCreationDue(statefulSet, pod) || !ensurePvcs(statefulSet, pod, step.ordinal())) {
      return;
    }
    if (!create(statefulSet, pod)) {
      loop.enqueueAfter(NamespacedName.of(statefulSet), Duration.ofSeconds(1));
      return;
    }
    eventRecorder.recordNormal(
        statefulSet,
        "SuccessfulCreate",
        "create Pod %s in StatefulSet %s successful"
            .formatted(pod.getMetadata().getName(), statefulSet.getMetadata().getName()));
  }

  private boolean isCreationDue(StatefulSet statefulSet, Pod pod) {
    var meta = pod.getMetadata();
    var name = meta.getNamespace() + "/" + meta.getName();
    var now = clock.instant();
    var time = podCreationTimes.computeIfAbsent(name, _ -> now.plus(delays.nextDelay()));
    if (time.isAfter(now)) {
      loop.enqueueAfter(NamespacedName.of(statefulSet), Duration.between(now, time));
      return false;
    }
    podCreationTimes.remove(name);
    return true;
  }

  private boolean create(StatefulSet statefulSet, Pod pod) {
    try {
      return IdempotentCreator.createIfAbsent(client, pod);
    } catch (KubernetesClientException e) {
      recordCreateFailure(statefulSet, pod, errorMessage(e));
      throw e;
    }
  }

  private boolean ensurePvcs(StatefulSet statefulSet, Pod pod, int ordinal) {
    try {
      return pvcs.ensurePvcs(statefulSet, ordinal);
    } catch (KubernetesClientException e) {
      if (e.getStatus() != null && e.getStatus().getDetails() != null) {
        var pvcName = e.getStatus().getDetails().getName();
        recordCreateFailure(
            statefulSet, pod, "failed to create PVC %s: %s".formatted(pvcName, errorMessage(e)));
      }
      throw e;
    }
  }

  private void recordCreateFailure(StatefulSet statefulSet, Pod pod, String detail) {
    eventRecorder.recordWarning(
        statefulSet,
        "FailedCreate",
        "create Pod %s in StatefulSet %s failed error: %s"
            .formatted(pod.getMetadata().getName(), statefulSet.getMetadata().getName(), detail));
  }

  private static String errorMessage(KubernetesClientException e) {
    return e.getStatus() == null ? e.getMessage() : e.getStatus().getMessage();
  }

  private void delete(StatefulSet statefulSet, StatefulSetStep.DeletePod step) {
    var meta = step.pod().getMetadata();
    client.raw(
        "/api/v1/namespaces/%s/pods/%s".formatted(meta.getNamespace(), meta.getName()),
        "DELETE",
        new DeleteOptionsBuilder()
            .withNewPreconditions()
            .withUid(meta.getUid())
            .endPreconditions()
            .build());
    eventRecorder.recordNormal(
        statefulSet,
        step.eventReason(),
        "delete Pod %s in StatefulSet %s successful"
            .formatted(meta.getName(), statefulSet.getMetadata().getName()));
  }

  @Override
  public void close() {
    loop.close();
    eventRecorder.close();
  }
}
