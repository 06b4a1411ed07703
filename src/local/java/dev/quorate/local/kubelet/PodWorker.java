package dev.quorate.local.kubelet;

import dev.quorate.local.controllers.PodStatuses;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.IntPredicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs one pod in the local kubelet from its binding until it has terminated, on a dedicated
 * thread. Each sync starts from the current state of the API object and the processes. The thread
 * sleeps until something changes or a deadline is reached.
 */
final class PodWorker {
  private static final Logger LOG = LoggerFactory.getLogger(PodWorker.class);
  private static final Duration RETRY_DELAY = Duration.ofMillis(500);
  private static final Duration FORCED_GRACE = Duration.ofSeconds(1);
  private static final long DEFAULT_GRACE_SECONDS = 30;

  private final KubeletContext services;
  private final PodSandbox sandbox;
  private final PodStatusManager statusManager;
  private final Runnable onTerminated;
  private final WakeupSignal wakeupSignal;
  private final List<PodContainer> initContainers = new ArrayList<>();
  private final List<PodContainer> mainContainers = new ArrayList<>();
  private final Instant startedAt;
  private final Instant startTime;

  private volatile Pod pod;
  private volatile boolean removedFromApi;
  private volatile Instant nextVolumeSync = Instant.MIN;
  private volatile boolean terminated;
  private volatile String evictionMessage;
  private boolean poweredOff;
  private boolean hasReportedSinceBoot;
  private boolean volumesPrepared;
  private boolean terminating;
  private Instant removalTime = PodContainer.NEVER;

  PodWorker(KubeletContext services, PodSandbox sandbox, Runnable onTerminated) {
    this.services = services;
    this.sandbox = sandbox;
    this.statusManager = new PodStatusManager(services.client());
    this.onTerminated = onTerminated;
    this.wakeupSignal = new WakeupSignal(services.runtimeServices().clock());
    this.pod = sandbox.pod();
    this.startedAt = now();
    this.startTime = startedAt.plus(services.settings().delays().nextDelay());
    boolean never = restartPolicy().equals("Never");
    boolean always = restartPolicy().equals("Always");
    var spec = pod.getSpec();
    spec.getInitContainers()
        .forEach(c -> initContainers.add(newContainer(c, code -> code != 0 && !never)));
    spec.getContainers()
        .forEach(c -> mainContainers.add(newContainer(c, code -> always || (code != 0 && !never))));
    Thread.ofVirtual().name("pod " + pod.getMetadata().getName()).start(this::run);
  }

  private PodContainer newContainer(Container container, IntPredicate shouldRestart) {
    return new PodContainer(
        sandbox, container, code -> !terminating && shouldRestart.test(code), wakeupSignal::wake);
  }

  private String restartPolicy() {
    return Objects.requireNonNullElse(pod.getSpec().getRestartPolicy(), "Always");
  }

  private Instant now() {
    return services.runtimeServices().clock().instant();
  }

  /** Passes the latest version of the pod to the worker. */
  void onPodUpdated(Pod latest) {
    var annotations = pod.getMetadata().getAnnotations();
    pod = latest;
    if (!Objects.equals(annotations, latest.getMetadata().getAnnotations())) {
      nextVolumeSync = Instant.MIN; // Updates the downward API files.
    }
    wakeupSignal.wake();
  }

  /** Notifies the worker that the pod no longer exists in the API. */
  void onPodRemoved() {
    removedFromApi = true;
    wakeupSignal.wake();
  }

  /** Schedules a delayed update of the volumes after a ConfigMap or Secret has changed. */
  void scheduleVolumeSync() {
    if (nextVolumeSync.equals(PodContainer.NEVER)) {
      nextVolumeSync = now().plus(services.settings().volumeUpdateDelay());
    }
    wakeupSignal.wake();
  }

  /** Returns whether all containers have stopped and the API server has been informed. */
  boolean isTerminated() {
    return terminated;
  }

  PodSandbox sandbox() {
    return sandbox;
  }

  Pod pod() {
    return pod;
  }

  Stream<PodContainer> containers() {
    return Stream.concat(initContainers.stream(), mainContainers.stream());
  }

  /** Simulates a power loss: all processes are killed immediately, and no status is reported. */
  void powerOff() {
    synchronized (this) {
      poweredOff = true;
    }
    containers().forEach(PodContainer::killAndWait);
  }

  /** Simulates the return of the node after a reboot: the init containers run again. */
  synchronized void reboot() {
    containers().forEach(PodContainer::loseInReboot);
    statusManager.forgetPublished();
    hasReportedSinceBoot = false;
    powerOn();
  }

  /** Evicts the pod as the kubelet does: its containers stop, and it stays in the API as Failed. */
  void evict(String message) {
    evictionMessage = message;
    wakeupSignal.wake();
  }

  /** Resumes after {@link #powerOff}, and treats the killed containers as crashed. */
  void powerOn() {
    synchronized (this) {
      poweredOff = false;
    }
    wakeupSignal.wake();
  }

  /**
   * Stops starting containers and reporting status. The {@link ProcessSupervisor} kills the
   * remaining processes.
   */
  void shutDown() {
    synchronized (this) {
      poweredOff = true;
      terminated = true;
    }
    containers().forEach(PodContainer::stopProbes);
    wakeupSignal.wake();
  }

  private void run() {
    try {
      while (!terminated) {
        wakeupSignal.await(syncOrRetry());
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private synchronized Instant syncOrRetry() {
    try {
      return poweredOff ? PodContainer.NEVER : sync(now());
    } catch (KubernetesClientException | IOException e) {
      LOG.warn("pod {}: {}", pod.getMetadata().getName(), e.getMessage());
      return now().plus(RETRY_DELAY);
    }
  }

  private Instant sync(Instant now) throws IOException {
    if (!hasReportedSinceBoot) {
      publishStatus(now);
      hasReportedSinceBoot = true;
    }
    if (isDeleted() || evictionMessage != null) {
      return terminate(now);
    }
    if (startTime.isAfter(now)) {
      return startTime;
    }
    var volumesDeadline = prepareVolumes(now);
    var containersDeadline = volumesPrepared ? tickContainers(now) : PodContainer.NEVER;
    publishStatus(now);
    return volumesDeadline.isBefore(containersDeadline) ? volumesDeadline : containersDeadline;
  }

  private boolean isDeleted() {
    return removedFromApi || PodStatuses.isTerminating(pod);
  }

  /** Returns whether the pod no longer exists in the API, although it may still run. */
  boolean isRemovedFromApi() {
    return removedFromApi;
  }

  private Instant prepareVolumes(Instant now) {
    var due = nextVolumeSync;
    if (volumesPrepared && due.isAfter(now)) {
      return due;
    }
    nextVolumeSync = PodContainer.NEVER;
    try {
      sandbox.volumes().prepare(pod, sandbox.ip());
      volumesPrepared = true;
    } catch (ContainerConfigException | IOException e) {
      services
          .eventRecorder()
          .recordWarning(pod, "FailedMount", "MountVolume.SetUp failed: " + e.getMessage());
    }
    return volumesPrepared ? PodContainer.NEVER : now.plus(RETRY_DELAY);
  }

  /** Runs the init containers one after the other, and then all other containers. */
  private Instant tickContainers(Instant now) {
    for (var container : initContainers) {
      container.repeatIfLost(now);
      if (!container.hasSucceeded()) {
        var due = container.tick(now);
        // The kubelet reports that an init container has completed before it starts the next one.
        return container.hasSucceeded() ? now : due;
      }
    }
    return mainContainers.stream()
        .map(c -> c.tick(now))
        .min(Instant::compareTo)
        .orElse(PodContainer.NEVER);
  }

  private void publishStatus(Instant now) {
    if (!removedFromApi) {
      var generator =
          new PodStatusGenerator(
              initContainers.stream().map(PodContainer::toStatus).toList(),
              mainContainers.stream().map(PodContainer::toStatus).toList(),
              restartPolicy(),
              terminating,
              evictionMessage,
              sandbox.ip(),
              startedAt);
      statusManager.publish(pod, generator, now);
    }
  }

  private Instant terminate(Instant now) throws IOException {
    if (!terminating) {
      terminating = true;
      containers().forEach(PodContainer::recordKillingEvent);
    }
    var grace = gracePeriod();
    containers().forEach(c -> c.stop(now, grace));
    var due =
        containers().filter(PodContainer::isRunning).map(c -> c.tick(now)).min(Instant::compareTo);
    if (isDeleted() && evictionMessage == null) {
      containers().forEach(PodContainer::forgetEarlierRun);
    }
    publishStatus(now);
    if (containers().anyMatch(PodContainer::isRunning)) {
      return due.orElse(PodContainer.NEVER);
    }
    containers().forEach(PodContainer::terminateIfLost);
    publishStatus(now);
    return isDeleted() ? remove(now) : PodContainer.NEVER;
  }

  private Instant remove(Instant now) throws IOException {
    if (removalTime.equals(PodContainer.NEVER)) {
      removalTime = now.plus(services.settings().delays().nextDelay());
    }
    if (removalTime.isAfter(now) && !removedFromApi) {
      return removalTime;
    }
    sandbox.remove();
    if (!removedFromApi) {
      statusManager.confirmDeletion(pod);
    }
    terminated = true;
    onTerminated.run();
    return PodContainer.NEVER;
  }

  private Duration gracePeriod() {
    return removedFromApi || evictionMessage != null
        ? FORCED_GRACE
        : Duration.ofSeconds(
            Objects.requireNonNullElse(
                pod.getMetadata().getDeletionGracePeriodSeconds(), DEFAULT_GRACE_SECONDS));
  }
}
