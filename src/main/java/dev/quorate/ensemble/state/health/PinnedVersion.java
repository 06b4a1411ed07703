package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.RecordedMembership;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines the ZooKeeper version that an ensemble has while its spec names none. That is the
 * newest version that a member last ran, so removing {@code spec.version} withdraws a change that
 * has reached no member, and never downgrades one.
 *
 * <p>The membership ConfigMap records the desired version and, until that has taken effect, the
 * previous one. An upgrade takes effect when the first server starts, even if it crashes, because
 * it may have written data. A downgrade takes effect when all members serve.
 */
public record PinnedVersion(ObservedState state, ResourceNames names) {
  /** The previous version of a new ensemble. It is older than every real one. */
  private static final ZooKeeperVersion NONE = new ZooKeeperVersion(0, 0, 0);

  /** Returns empty if no member has started yet, so that the default applies. */
  public Optional<ZooKeeperVersion> find() {
    var recorded = state.knownMembership();
    if (recorded.isPresent()) {
      return fromRecord(recorded.get());
    }
    return isRunByPreviousOperator() ? Optional.empty() : withoutRecord();
  }

  /**
   * Returns the previous version to record with the desired one; empty if the desired one stays.
   * Adopted servers keep the version of their adoption, because the default could be older.
   */
  public Optional<ZooKeeperVersion> previousOf(ZooKeeperVersion desired) {
    return find()
        .or(() -> names.isAdopted() ? Optional.empty() : Optional.of(NONE))
        .filter(version -> !version.equals(desired));
  }

  private Optional<ZooKeeperVersion> fromRecord(RecordedMembership recorded) {
    var desired = recorded.version();
    var kept =
        recorded
            .previousVersion()
            .filter(previous -> !hasTakenEffect(desired, previous))
            .orElse(desired);
    var started =
        state.members().values().stream().flatMap(member -> versionOf(member, desired).stream());
    return newest(Stream.concat(Stream.of(kept), started)).filter(found -> !found.equals(NONE));
  }

  private boolean hasTakenEffect(ZooKeeperVersion desired, ZooKeeperVersion previous) {
    if (desired.compareTo(previous) > 0) {
      return state.runningVersions().anyMatch(desired::equals);
    }
    var members = state.expectedMembers().toList();
    return !members.isEmpty()
        && members.stream()
            .allMatch(member ->
                member.serving().isPresent()
                    && versionOf(member, desired).equals(Optional.of(desired)));
  }

  /**
   * A pod can run the desired version without having been created for it, if {@code spec.image} was
   * changed first. Any other version that a server reports belongs only to that image.
   */
  private static Optional<ZooKeeperVersion> versionOf(
      ObservedMember member, ZooKeeperVersion desired) {
    return member
        .serving()
        .flatMap(serving -> ZooKeeperVersion.parse(serving.version()))
        .filter(desired::equals)
        .or(() -> member.pod().flatMap(PodFacts::startedVersion));
  }

  /** Nothing shows that the version of a pod template has never run, so it counts too. */
  private Optional<ZooKeeperVersion> withoutRecord() {
    var ofPods = state.pods().flatMap(pod -> pod.startedVersion().stream());
    var ofTemplates =
        state.statefulSets().values().stream()
            .flatMap(set -> set.template().flatMap(ObservedPodTemplate::version).stream());
    return newest(Stream.of(state.runningVersions(), ofPods, ofTemplates).flatMap(found -> found))
        .or(() -> state.statefulSet(Role.VOTER).map(_ -> RecordedMembership.FALLBACK_VERSION));
  }

  private boolean isRunByPreviousOperator() {
    return names.isAdopted()
        && state
            .findObject("StatefulSet", names.votersStatefulSet())
            .filter(LiveObject::managed)
            .isEmpty();
  }

  private static Optional<ZooKeeperVersion> newest(Stream<ZooKeeperVersion> versions) {
    return versions.max(Comparator.naturalOrder());
  }
}
