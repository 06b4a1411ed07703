package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the member pods that a plan was based on with those of an uncached read.
 *
 * @param current the pods of that read by UID
 */
record PodComparison(ObservedState state, Map<String, Pod> current) {
  static PodComparison of(ObservedState state, List<Pod> pods) {
    return new PodComparison(
        state,
        pods.stream().collect(Collectors.toMap(pod -> pod.getMetadata().getUid(), pod -> pod)));
  }

  boolean hasSameUids() {
    return state.pods().map(PodFacts::uid).collect(Collectors.toSet()).equals(current.keySet());
  }

  boolean isUnchanged() {
    return hasSameUids() && state.pods().allMatch(this::hasSameVersion);
  }

  /** The pods of configured members must be unchanged. The others must have had no setback. */
  boolean allowsJoin() {
    return hasSameUids() && state.members().values().stream().allMatch(this::isUnchangedOrStarting);
  }

  private boolean isUnchangedOrStarting(ObservedMember member) {
    boolean isNew =
        state.quorum().config().ifKnown().filter(c -> c.server(member.id()).isEmpty()).isPresent();
    return member.pod().stream()
        .allMatch(pod -> hasSameVersion(pod) || (isNew && !hasSetback(member, pod)));
  }

  private boolean hasSameVersion(PodFacts observed) {
    return observed
        .resourceVersion()
        .equals(current.get(observed.uid()).getMetadata().getResourceVersion());
  }

  private boolean hasSetback(ObservedMember member, PodFacts observed) {
    var pod = current.get(observed.uid());
    return pod.isMarkedForDeletion()
        || pod.getMetadata().getAnnotations().containsKey(Labels.REPLACE)
        || (member.serving().isPresent()
            && serverStatus(pod).noneMatch(server -> keepsRunning(observed, server)));
  }

  private static Stream<ContainerStatus> serverStatus(Pod pod) {
    return Stream.ofNullable(pod.getStatus())
        .flatMap(status -> status.getContainerStatuses().stream())
        .filter(container -> ResourceKeys.SERVER_CONTAINER.equals(container.getName()));
  }

  private static boolean keepsRunning(PodFacts observed, ContainerStatus server) {
    return server.getState() != null
        && server.getState().getRunning() != null
        && Objects.equals(server.getRestartCount(), observed.process().restarts())
        && (!observed.ready() || Boolean.TRUE.equals(server.getReady()));
  }
}
