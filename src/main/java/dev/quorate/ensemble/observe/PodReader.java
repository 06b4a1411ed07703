package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.Bootstrap;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.PodFacts.Phase;
import dev.quorate.ensemble.state.PodFacts.Placement;
import dev.quorate.ensemble.state.PodFacts.VolumeContent;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.RestartMarkers;
import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.Revision;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts a member's Kubernetes pod to {@link PodFacts}. */
final class PodReader {
  /** Covers most elections. Kubernetes rounds the time of a condition down to a whole second. */
  private static final Duration ELECTION_TIME = Duration.ofSeconds(3);

  private static final String ZONE = "topology.kubernetes.io/zone";

  private static final Set<String> SELECTOR_LABELS = Labels.memberLabels("", Role.VOTER).keySet();

  private static final Pattern JUTE_MAX_BUFFER =
      Pattern.compile("-Djute\\.maxbuffer=([0-9]{1,10})(?!\\S)");

  private PodReader() {}

  /**
   * @param statefulSet the StatefulSet of the pod, if it exists
   * @param replaceRequestPodUid see {@link UserRequestReader}
   */
  static PodFacts read(
      Pod pod,
      Optional<StatefulSet> statefulSet,
      VoterHostAliases hostAliases,
      Optional<String> replaceRequestPodUid) {
    var meta = pod.getMetadata();
    Optional<ContainerStatus> container = serverContainerStatus(pod);
    return new PodFacts(
        new PodFacts.Metadata(
            meta.getNamespace(),
            meta.getName(),
            meta.getUid(),
            meta.getResourceVersion(),
            Instant.parse(meta.getCreationTimestamp()),
            meta.getDeletionTimestamp() != null),
        new PodFacts.StartDelay(
            annotation(pod, Labels.START_AWAITED),
            InjectedInitContainer.findUnfinished(pod, statefulSet),
            problem(pod)),
        phase(pod),
        new PodFacts.Readiness(
            container.map(c -> Boolean.TRUE.equals(c.getReady())).orElse(false),
            unreadySince(pod),
            conditionSince(pod, "Ready", "True"),
            PodReadinessIssueFinder.find(pod)),
        new PodFacts.Settings(
            annotation(pod, Labels.REVISION)
                .map(text -> Revision.parse(text).withStaleAddresses(hostAliases.areStaleOn(pod))),
            ObservedPodTemplate.configMapName(new PodTemplateSpec(meta, pod.getSpec())),
            annotation(pod, Labels.VERSION).flatMap(ZooKeeperVersion::parse),
            TlsStage.of(NullSafe.annotations(meta)),
            ClientTls.of(NullSafe.annotations(meta)),
            AuthStage.of(NullSafe.annotations(meta)),
            annotation(pod, Labels.RESTART_AT)),
        Optional.ofNullable(pod.getStatus()).map(s -> s.getPodIP()).filter(ip -> !ip.isEmpty()),
        placement(pod),
        new PodFacts.Limits(
            cpuLimit(pod),
            serverContainer(pod).findFirst().flatMap(PodReader::memory),
            juteMaxBuffer(pod)),
        new PodFacts.ServerProcess(
            container.map(c -> serverState(pod, c)).orElseGet(ContainerState.NotReported::new),
            container.flatMap(PodReader::runningSince),
            container.map(PodReader::restarts).orElse(0),
            container.flatMap(PodReader::lastExit),
            container.map(c -> wasReadySinceStart(pod, c)).orElse(false)),
        new Bootstrap(volumeContent(pod), annotation(pod, Labels.BOOTSTRAP).map("true"::equals)),
        UserRequestReader.read(pod, statefulSet, replaceRequestPodUid),
        flags(pod, statefulSet, hostAliases));
  }

  private static Set<PodFacts.Flag> flags(
      Pod pod, Optional<StatefulSet> statefulSet, VoterHostAliases hostAliases) {
    var flags = EnumSet.noneOf(PodFacts.Flag.class);
    if (annotation(pod, Labels.CANARY).filter(Labels.ACCEPTED::equals).isPresent()) {
      flags.add(PodFacts.Flag.CANARY_ACCEPTED);
    }
    if (hostAliases.areAllSetOn(pod)) {
      flags.add(PodFacts.Flag.VOTER_HOST_ALIASES);
    }
    if (annotation(pod, Labels.PLAINTEXT).filter(Labels.REFUSED::equals).isPresent()) {
      flags.add(PodFacts.Flag.REJECTS_PLAINTEXT);
    }
    flags.addAll(ExtensionFlags.of(pod));
    if (AdminServerAddress.isLoopback(pod.getSpec())) {
      flags.add(PodFacts.Flag.ADMIN_ON_LOOPBACK);
    }
    if (statefulSet.filter(set -> lacksLabel(pod, set)).isPresent()) {
      flags.add(PodFacts.Flag.LACKS_LABEL);
    }
    if (isEvicted(pod)) {
      flags.add(PodFacts.Flag.EVICTED);
    }
    if (statefulSet.filter(set -> hasOutdatedRestore(pod, set)).isPresent()) {
      flags.add(PodFacts.Flag.OUTDATED_RESTORE);
    }
    statefulSet
        .map(set -> set.getSpec().getTemplate())
        .filter(template -> RestartMarkers.isRestartRequested(template, pod))
        .ifPresent(_ -> flags.add(PodFacts.Flag.RESTART_IN_TEMPLATE));
    return Set.copyOf(flags);
  }

  /** A pod without a revision is from before an adoption, and keeps the labels that it had. */
  private static boolean lacksLabel(Pod pod, StatefulSet set) {
    var labels = NullSafe.labels(pod.getMetadata());
    return annotation(pod, Labels.REVISION).isPresent()
        && Stream.ofNullable(set.getSpec().getTemplate())
            .flatMap(template -> Stream.ofNullable(template.getMetadata()))
            .flatMap(metadata -> NullSafe.labels(metadata).entrySet().stream())
            .filter(label -> SELECTOR_LABELS.contains(label.getKey()))
            .anyMatch(label -> !label.getValue().equals(labels.get(label.getKey())));
  }

  private static boolean hasOutdatedRestore(Pod pod, StatefulSet set) {
    var desired =
        Optional.ofNullable(set.getSpec().getTemplate())
            .map(PodTemplateSpec::getMetadata)
            .map(metadata -> NullSafe.annotations(metadata).get(Labels.RESTORE_SOURCE));
    return !desired.equals(annotation(pod, Labels.RESTORE_SOURCE))
        && initContainerStatus(pod, ResourceKeys.RESTORE_CONTAINER)
            .noneMatch(restore -> mustFinish(restore, desired.isPresent()));
  }

  /**
   * A running restore finishes, because the user may have removed the field early. Only a different
   * source interrupts one that has failed before, since each attempt can take minutes.
   */
  private static boolean mustFinish(ContainerStatus restore, boolean hasOtherSource) {
    return switch (state(restore)) {
      case ContainerState.Running _ -> !hasOtherSource || restarts(restore) == 0;
      case ContainerState.Terminated(Exit exit) -> exit.code() == 0;
      default -> false;
    };
  }

  private static boolean isEvicted(Pod pod) {
    return pod.isMarkedForDeletion()
        && pod.getStatus() != null
        && pod.getStatus().getConditions().stream()
            .anyMatch(condition -> "EvictionByEvictionAPI".equals(condition.getReason()));
  }

  /**
   * If the init container that checks the volumes cannot start, its waiting reason applies to the
   * ZooKeeper container too, which uses the same image and starts after it.
   */
  private static ContainerState serverState(Pod pod, ContainerStatus server) {
    return volumeCheckStatus(pod)
        .filter(c -> c.getState().getWaiting() != null)
        .map(PodReader::state)
        .findFirst()
        .orElseGet(() -> state(server));
  }

  private static Stream<ContainerStatus> volumeCheckStatus(Pod pod) {
    return initContainerStatus(pod, ResourceKeys.VOLUMES_CONTAINER);
  }

  private static Stream<ContainerStatus> initContainerStatus(Pod pod, String name) {
    return Optional.ofNullable(pod.getStatus()).stream()
        .flatMap(s -> s.getInitContainerStatuses().stream())
        .filter(c -> name.equals(c.getName()) && c.getState() != null);
  }

  /**
   * The volume content that the init container reported in its termination message; empty if the
   * message is not a known value.
   */
  private static Optional<VolumeContent> volumeContent(Pod pod) {
    return volumeCheckStatus(pod)
        .flatMap(c -> Optional.ofNullable(c.getState().getTerminated()).stream())
        .map(terminated -> NullSafe.text(terminated.getMessage()).strip())
        .flatMap(message ->
            Stream.of(VolumeContent.values())
                .filter(v -> v.name().toLowerCase(Locale.ROOT).equals(message)))
        .findFirst();
  }

  private static Placement placement(Pod pod) {
    return new Placement(
        Optional.ofNullable(pod.getSpec()).map(s -> s.getNodeName()),
        Optional.ofNullable(NullSafe.labels(pod.getMetadata()).get(ZONE)));
  }

  private static OptionalDouble cpuLimit(Pod pod) {
    return serverContainer(pod).flatMapToDouble(c -> cpuLimit(c).stream()).findFirst();
  }

  private static OptionalLong juteMaxBuffer(Pod pod) {
    return serverContainer(pod)
        .flatMap(c -> c.getEnv().stream())
        .flatMapToLong(variable -> juteMaxBuffer(variable).stream())
        .findFirst();
  }

  static OptionalLong juteMaxBuffer(EnvVar variable) {
    return Optional.ofNullable(variable.getValue()).stream()
        .map(JUTE_MAX_BUFFER::matcher)
        .filter(Matcher::find)
        .mapToLong(found -> Long.parseLong(found.group(1)))
        .findFirst();
  }

  private static Stream<Container> serverContainer(Pod pod) {
    return Optional.ofNullable(pod.getSpec()).stream()
        .flatMap(s -> s.getContainers().stream())
        .filter(c -> ResourceKeys.SERVER_CONTAINER.equals(c.getName()));
  }

  private static OptionalDouble cpuLimit(Container container) {
    return limit(container, "cpu").stream().mapToDouble(BigDecimal::doubleValue).findFirst();
  }

  private static Optional<PodFacts.Memory> memory(Container container) {
    var heap =
        container.getEnv().stream()
            .filter(variable -> ResourceKeys.HEAP_VARIABLE.equals(variable.getName()))
            .flatMap(variable -> Stream.ofNullable(variable.getValue()))
            .filter(value -> value.matches("[0-9]{1,9}"))
            .map(Long::parseLong)
            .findFirst();
    return limit(container, "memory")
        .flatMap(limit -> heap.map(size -> new PodFacts.Memory(size, limit.longValue() >> 20)));
  }

  private static Optional<BigDecimal> limit(Container container, String resource) {
    return Optional.ofNullable(container.getResources())
        .map(ResourceRequirements::getLimits)
        .map(limits -> limits.get(resource))
        .map(Quantity::getNumericalAmount)
        .filter(amount -> amount.signum() > 0);
  }

  private static Optional<ContainerStatus> serverContainerStatus(Pod pod) {
    return Optional.ofNullable(pod.getStatus()).stream()
        .flatMap(s -> s.getContainerStatuses().stream())
        .filter(c -> ResourceKeys.SERVER_CONTAINER.equals(c.getName()))
        .findFirst();
  }

  private static Phase phase(Pod pod) {
    String phase = pod.getStatus() == null ? null : pod.getStatus().getPhase();
    return Stream.of(Phase.values())
        .filter(p -> p.name().equals(phase == null ? "PENDING" : phase.toUpperCase(Locale.ROOT)))
        .findFirst()
        .orElse(Phase.UNKNOWN);
  }

  static int restarts(ContainerStatus container) {
    return container.getRestartCount() == null ? 0 : container.getRestartCount();
  }

  /**
   * Returns how much longer the election may last if this pod is a leader that has failed. The
   * readiness probe ends with its container, so a crash makes the pod unready long before the
   * kubelet reports the exit. A time in the future comes from a wrong clock, and is ignored.
   */
  static Duration remainingElectionTime(Pod pod, Instant now) {
    return conditionSince(pod, "Ready", "False")
        .filter(time -> pod.getMetadata().getDeletionTimestamp() == null && !time.isAfter(now))
        .map(time -> Duration.between(now, time.plus(ELECTION_TIME)))
        .filter(Duration::isPositive)
        .orElse(Duration.ZERO);
  }

  static Optional<Exit> lastExit(ContainerStatus container) {
    return Optional.ofNullable(container.getLastState())
        .flatMap(s -> Optional.ofNullable(s.getTerminated()))
        .map(PodReader::toExit);
  }

  static ContainerState state(ContainerStatus container) {
    var state = container.getState();
    if (state == null) {
      return new ContainerState.NotReported();
    }
    if (state.getRunning() != null) {
      return new ContainerState.Running(Boolean.TRUE.equals(container.getStarted()));
    }
    if (state.getTerminated() != null) {
      return new ContainerState.Terminated(toExit(state.getTerminated()));
    }
    return state.getWaiting() == null
        ? new ContainerState.NotReported()
        : new ContainerState.Waiting(
            NullSafe.text(state.getWaiting().getReason()),
            NullSafe.text(state.getWaiting().getMessage()));
  }

  /**
   * If the containers became unready after the last start, they must also have been ready after
   * that start.
   */
  private static boolean wasReadySinceStart(Pod pod, ContainerStatus container) {
    if (Boolean.TRUE.equals(container.getReady())) {
      return true;
    }
    Optional<Instant> started = runningSince(container);
    return started.isPresent()
        && pod.getStatus().getConditions().stream()
            .filter(c -> "ContainersReady".equals(c.getType()) && c.getLastTransitionTime() != null)
            .anyMatch(c -> Instant.parse(c.getLastTransitionTime()).isAfter(started.get()));
  }

  static Optional<Instant> runningSince(ContainerStatus container) {
    return Optional.ofNullable(container.getState())
        .flatMap(s -> Optional.ofNullable(s.getRunning()))
        .flatMap(r -> Timestamps.parse(r.getStartedAt()));
  }

  /**
   * Uses the later transition, because an unmet readiness gate or an unreachable node may have made
   * the pod unready long before its containers.
   */
  private static Optional<Instant> unreadySince(Pod pod) {
    return Stream.of("Ready", "ContainersReady")
        .flatMap(type -> conditionSince(pod, type, "False").stream())
        .max(Comparator.naturalOrder());
  }

  /** Since when a pod condition has had this status; empty if it has a different one. */
  private static Optional<Instant> conditionSince(Pod pod, String type, String value) {
    return Optional.ofNullable(pod.getStatus()).stream()
        .flatMap(s -> s.getConditions().stream())
        .filter(c -> type.equals(c.getType()) && value.equals(c.getStatus()))
        .flatMap(c -> Timestamps.parse(c.getLastTransitionTime()).stream())
        .findFirst();
  }

  private static Optional<String> annotation(Pod pod, String key) {
    return Optional.ofNullable(NullSafe.annotations(pod.getMetadata()).get(key));
  }

  private static Exit toExit(ContainerStateTerminated terminated) {
    return new Exit(
        terminated.getExitCode(),
        NullSafe.text(terminated.getReason()),
        NullSafe.text(terminated.getMessage()),
        Timestamps.parse(terminated.getFinishedAt()));
  }

  private static Optional<String> problem(Pod pod) {
    var status = pod.getStatus();
    if (status == null) {
      return Optional.empty();
    }
    if (status.getReason() != null) {
      return Optional.of(status.getReason() + ": " + NullSafe.text(status.getMessage()));
    }
    return status.getConditions().stream()
        .filter(c -> "PodScheduled".equals(c.getType()) && "False".equals(c.getStatus()))
        .map(c -> NullSafe.text(c.getReason()) + ": " + NullSafe.text(c.getMessage()))
        .findFirst();
  }
}
