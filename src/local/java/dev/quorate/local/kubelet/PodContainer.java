package dev.quorate.local.kubelet;

import dev.quorate.local.kubelet.LocalContainerState.Exited;
import dev.quorate.local.kubelet.LocalContainerState.Running;
import dev.quorate.local.kubelet.LocalContainerState.Terminated;
import dev.quorate.local.kubelet.LocalContainerState.Waiting;
import dev.quorate.local.process.ProcessWaiter;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.ContainerStatusBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntPredicate;

/**
 * The state machine of one container in the local kubelet, across all its restarts. {@link #tick}
 * advances it as far as currently possible. The caller must use a single thread, and must tick
 * again when the process exits, when a probe result changes, or at the returned time.
 */
final class PodContainer {
  static final Instant NEVER = Instant.MAX;

  private final PodSandbox sandbox;
  private final Container container;
  private final IntPredicate shouldRestart;
  private final Runnable wakeUp;
  private RestartBackoff restartBackoff;
  private boolean lostInReboot;
  private volatile LocalContainerState state;
  private volatile boolean killedForMemory;
  private Terminated lastTermination;
  private final AtomicInteger runCount = new AtomicInteger();
  private String containerId;

  /**
   * Creates a container that has not started.
   *
   * @param shouldRestart decides from the exit code whether the container is restarted
   * @param wakeUp called from any thread when the container needs a tick
   */
  PodContainer(
      PodSandbox sandbox, Container container, IntPredicate shouldRestart, Runnable wakeUp) {
    this.sandbox = sandbox;
    this.container = container;
    this.shouldRestart = shouldRestart;
    this.wakeUp = wakeUp;
    this.restartBackoff = new RestartBackoff(sandbox.services().settings());
    this.state = notCreated();
  }

  private Waiting notCreated() {
    boolean hasInit = !sandbox.pod().getSpec().getInitContainers().isEmpty();
    return new Waiting(hasInit ? "PodInitializing" : "ContainerCreating", null, Instant.MIN);
  }

  /**
   * Starts, restarts or kills the process, or records its exit. It takes at most one step, so that
   * the caller can report each state. Returns the latest time for the next tick.
   */
  Instant tick(Instant now) {
    if (state instanceof Running running) {
      superviseProcess(running, now);
    } else if (state instanceof Exited exited && !exited.nextSync().isAfter(now)) {
      restartOrBackOff(exited, now);
    } else if (state instanceof Waiting waiting && !waiting.retryAt().isAfter(now)) {
      start(now);
    }
    return switch (state) {
      case Waiting w -> w.retryAt();
      case Running r -> r.isStopping() && r.killAt().isAfter(now) ? r.killAt() : NEVER;
      case Exited e -> e.nextSync();
      case Terminated t -> NEVER;
    };
  }

  private void superviseProcess(Running running, Instant now) {
    if (!running.process().isAlive()) {
      onProcessExit(running, now);
    } else if (running.isStopping()) {
      if (!running.killAt().isAfter(now)) {
        signal("KILL");
      }
    } else if (running.probes().failedProbe() != null) {
      recordEvent(
          "Killing",
          "Container %s failed %s probe, will be restarted"
              .formatted(container.getName(), running.probes().failedProbe()));
      stop(now, terminationGracePeriod());
    }
  }

  private void onProcessExit(Running running, Instant now) {
    running.probes().close();
    int exitCode = running.process().exitValue();
    var terminated =
        new Terminated(
            exitCode,
            exitReason(exitCode),
            running.startedAt(),
            now,
            readTerminationMessage(exitCode));
    killedForMemory = false;
    state = terminated;
    if (!shouldRestart.test(terminated.exitCode())) {
      return;
    }
    var delay = restartBackoff.nextDelay(Duration.between(terminated.startedAt(), now));
    var untilSync = delay.isZero() ? delay : sandbox.services().settings().initialBackOff();
    state = new Exited(terminated, now.plus(untilSync), delay);
    if (!delay.isZero()) {
      sandbox
          .services()
          .eventRecorder()
          .recordWarning(
              sandbox.pod(),
              container.getName(),
              "BackOff",
              "Back-off restarting failed container %s in pod %s"
                  .formatted(container.getName(), sandbox.pod().getMetadata().getName()));
    }
  }

  private String exitReason(int exitCode) {
    if (killedForMemory) {
      return "OOMKilled";
    }
    return exitCode == 0 ? "Completed" : "Error";
  }

  private void restartOrBackOff(Exited exited, Instant now) {
    lastTermination = exited.exit();
    var delay = exited.backOff();
    if (delay.isZero()) {
      start(now);
    } else {
      // The real kubelet also restarts the container only in a sync, and therefore late.
      var lateness = sandbox.services().settings().initialBackOff().dividedBy(2);
      var retryAt = exited.exit().finishedAt().plus(delay).plus(lateness);
      state = new Waiting("CrashLoopBackOff", backOffMessage(delay), retryAt);
    }
  }

  private String readTerminationMessage(int exitCode) {
    return TerminationMessageReader.read(
        container, exitCode, sandbox.volumes().terminationMessageFile(container), logFile(false));
  }

  private String backOffMessage(Duration delay) {
    return "back-off %s restarting failed container=%s pod=%s"
        .formatted(
            delay.toString().substring(2).toLowerCase(Locale.ROOT),
            container.getName(),
            sandbox.pod().getMetadata().getName());
  }

  private void start(Instant now) {
    var image = sandbox.services().imageRegistry().find(container.getImage());
    if (image.isEmpty()) {
      onImageNotFound(now);
      return;
    }
    recordEvent(
        "Pulled",
        "Container image \"%s\" already present on machine".formatted(container.getImage()));
    try {
      var context = sandbox.prepareContainer(container, image.get());
      var logs = Files.createDirectories(sandbox.logDirectory(container));
      var process = context.launcher().startWithLog(logs.resolve(runCount.get() + ".log").toFile());
      runCount.incrementAndGet();
      if (lostInReboot) {
        lastTermination = null;
        lostInReboot = false;
      }
      containerId = "process://" + process.pid();
      Thread.startVirtualThread(() -> {
        ProcessWaiter.awaitExit(process);
        wakeUp.run();
      });
      var probes =
          new ContainerProbes(
              sandbox.pod(),
              container,
              context::createProber,
              sandbox.services().eventRecorder(),
              wakeUp);
      state = new Running(context, process, probes, now, null);
      probes.start();
      recordEvent("Created", "Created container: " + container.getName());
      recordEvent("Started", "Started container " + container.getName());
    } catch (ContainerConfigException | IOException e) {
      waitAndRetry("CreateContainerConfigError", e.getMessage(), now);
      sandbox
          .services()
          .eventRecorder()
          .recordWarning(sandbox.pod(), container.getName(), "Failed", "Error: " + e.getMessage());
    }
  }

  private void onImageNotFound(Instant now) {
    var image = container.getImage();
    boolean failedBefore = state instanceof Waiting w && w.reason().startsWith("Err");
    var failure = "failed to pull and unpack image \"%s\": not found".formatted(image);
    if (failedBefore) {
      waitAndRetry("ImagePullBackOff", "Back-off pulling image \"%s\"".formatted(image), now);
    } else {
      waitAndRetry("ErrImagePull", failure, now);
      sandbox
          .services()
          .eventRecorder()
          .recordWarning(
              sandbox.pod(),
              container.getName(),
              "Failed",
              "Failed to pull image \"%s\": %s".formatted(image, failure));
    }
  }

  private void waitAndRetry(String reason, String message, Instant now) {
    state = new Waiting(reason, message, now.plus(sandbox.services().settings().imageBackOff()));
  }

  /**
   * Sends SIGTERM to a running process, and kills it if it is still running after the grace period.
   */
  void stop(Instant now, Duration grace) {
    if (!(state instanceof Running running)) {
      return;
    }
    var killAt = now.plus(grace);
    if (!running.isStopping()) {
      sandbox.services().processSupervisor().signal(running.process().pid(), "TERM");
    }
    if (!running.isStopping() || killAt.isBefore(running.killAt())) {
      state =
          new Running(
              running.context(), running.process(), running.probes(), running.startedAt(), killAt);
    }
  }

  /** Sends a signal to every process of the container, if it is running. */
  void signal(String signal) {
    if (state instanceof Running running) {
      sandbox.services().processSupervisor().signal(-running.process().pid(), signal);
    }
  }

  /** Kills the container as the kernel does when it exceeds its memory limit. */
  void killForMemory() {
    killedForMemory = isRunning();
    signal("KILL");
  }

  /** Starts an additional command in the container, if it is running. */
  Optional<Process> exec(List<String> command) throws IOException {
    return state instanceof Running running
        ? Optional.of(running.context().exec(command))
        : Optional.empty();
  }

  /** Stops the probes, so that they start no more processes. */
  void stopProbes() {
    if (state instanceof Running running) {
      running.probes().close();
    }
  }

  /** Kills every process of the container and waits until they have exited. */
  void killAndWait() {
    stopProbes();
    if (state instanceof Running running) {
      signal("KILL");
      ProcessWaiter.awaitExit(running.process());
    }
  }

  /**
   * Forgets the container, as the runtime does in a reboot. The kubelet does not learn how the last
   * run ended, so it keeps reporting the earlier exit until the container starts again.
   */
  void loseInReboot() {
    if (state instanceof Running) {
      state = notCreated();
      if (lastTermination == null) {
        lastTermination = notLocated("deleted.  The container used to be Running");
      }
    }
    lostInReboot = true;
    restartBackoff = new RestartBackoff(sandbox.services().settings());
  }

  /** Reports a container that does not exist as terminated, because its pod has terminated. */
  void terminateIfLost() {
    if (lostInReboot && state instanceof Waiting) {
      state = notLocated("terminated");
    }
  }

  /** The kubelet removes the earlier run of a deleted pod's container when the last run ends. */
  void forgetEarlierRun() {
    if (state instanceof Terminated && !lostInReboot) {
      lastTermination = null;
    }
  }

  private static Terminated notLocated(String podEvent) {
    var message = "The container could not be located when the pod was " + podEvent;
    return new Terminated(137, "ContainerStatusUnknown", null, null, message);
  }

  /** Records an event that the container is about to be stopped because its pod terminates. */
  void recordKillingEvent() {
    if (state instanceof Running) {
      recordEvent("Killing", "Stopping container " + container.getName());
    }
  }

  private void recordEvent(String reason, String message) {
    sandbox
        .services()
        .eventRecorder()
        .recordNormal(sandbox.pod(), container.getName(), reason, message);
  }

  private Duration terminationGracePeriod() {
    var seconds = sandbox.pod().getSpec().getTerminationGracePeriodSeconds();
    return Duration.ofSeconds(seconds == null ? 30 : seconds);
  }

  String name() {
    return container.getName();
  }

  /** Returns the log of the latest or the previous run, or empty if there was no such run. */
  Optional<Path> logFile(boolean previous) {
    int run = runCount.get() - (previous ? 2 : 1);
    return run < 0
        ? Optional.empty()
        : Optional.of(sandbox.logDirectory(container).resolve(run + ".log"));
  }

  boolean isRunning() {
    return state instanceof Running;
  }

  /** Runs an init container again if a reboot has removed its completed run. */
  void repeatIfLost(Instant now) {
    if (lostInReboot && hasSucceeded()) {
      start(now);
    }
  }

  boolean hasSucceeded() {
    return state instanceof Terminated t && t.exitCode() == 0;
  }

  /** Returns the process ID, or empty if the container is not running. */
  OptionalLong pid() {
    return state instanceof Running r ? OptionalLong.of(r.process().pid()) : OptionalLong.empty();
  }

  private boolean isInit() {
    return sandbox.pod().getSpec().getInitContainers().contains(container);
  }

  /** Returns the container's status in its Kubernetes API form. */
  ContainerStatus toStatus() {
    var running = state instanceof Running r ? r : null;
    return new ContainerStatusBuilder()
        .withName(container.getName())
        .withImage(container.getImage())
        .withImageID(runCount.get() == 0 ? "" : container.getImage())
        .withContainerID(containerId)
        .withRestartCount(Math.max(0, runCount.get() - 1))
        .withStarted(running != null && running.probes().isStarted())
        .withReady(isInit() ? hasSucceeded() : running != null && running.probes().isReady())
        .withState(state.toApi())
        .withLastState(lastTermination == null ? null : lastTermination.toApi())
        .build();
  }
}
