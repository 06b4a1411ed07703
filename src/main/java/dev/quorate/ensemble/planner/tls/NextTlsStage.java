package dev.quorate.ensemble.planner.tls;

import dev.quorate.ensemble.planner.auth.NextAuthStage;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.health.MemberTlsWait;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Determines the {@link TlsStage} of new pods while TLS is being enabled or disabled. A TLS stage
 * is one step of that switch, for example accepting TLS while still connecting in plaintext. The
 * stage of new pods is never more than one stage away from any running pod, so that a restarted
 * member can communicate with a majority. A step counts as started once the StatefulSet has it,
 * even if evicted pods are absent for a while. The change can therefore continue or roll back from
 * any state.
 */
public final class NextTlsStage {
  private static final Duration MAX_POD_START_TIME = Duration.ofMinutes(1);

  private NextTlsStage() {}

  public static TlsStage of(Ensemble ensemble, ObservedState state) {
    var wait = new MemberTlsWait(ensemble, state);
    var singleVoter = wait.stageOfSingleVoter();
    var currentStages =
        state.tlsStages().stream()
            .filter(stage -> singleVoter.stream().allMatch(stage::isCompatibleWith))
            .toList();
    boolean usesPreviousCa = state.authStages().stream().anyMatch(AuthStage::trustsPreviousCa);
    var kept = wait.findStageToKeep().filter(_ -> !usesPreviousCa);
    if (kept.isPresent()) {
      return kept.get();
    }
    if (currentStages.isEmpty()) {
      return ensemble.tlsStage();
    }
    var target = usesPreviousCa ? TlsStage.REQUIRED : targetStage(ensemble, state);
    return stageBesidePreviousServers(ensemble, state, target, usesPreviousCa)
        .orElseGet(() -> next(target, currentStages, ensemble, state));
  }

  /** Members need certificates as long as clients may use TLS. */
  private static TlsStage targetStage(Ensemble ensemble, ObservedState state) {
    return ensemble.tlsStage() == TlsStage.PLAIN && NextClientTls.of(ensemble, state).hasPort()
        ? TlsStage.ACCEPTING
        : ensemble.tlsStage();
  }

  /**
   * The pods from before an adoption have no annotation for their stage, and the first new member
   * must already match them.
   */
  private static Optional<TlsStage> stageBesidePreviousServers(
      Ensemble ensemble, ObservedState state, TlsStage target, boolean usesPreviousCa) {
    if (!NextAuthStage.hasPreviousServers(ensemble, state)) {
      return Optional.empty();
    }
    if (usesPreviousCa || ensemble.auth().previousServers().isPresent()) {
      return Optional.of(target);
    }
    return ensemble.auth().previousTlsPort().isPresent()
        ? Optional.of(TlsStage.ACCEPTING)
        : Optional.empty();
  }

  private static TlsStage next(
      TlsStage target, List<TlsStage> currentStages, Ensemble ensemble, ObservedState state) {
    var current = currentStages.getFirst();
    boolean isUniform = currentStages.stream().allMatch(current::equals);
    boolean mustWait =
        TlsClientCheck.findBlocker(ensemble, state).isPresent()
            || (target.compareTo(current) > 0
                ? !state.isFullyHealthy()
                : isAnyMemberStarting(state));
    return isUniform && (mustWait || isOtherChangeInProgress(ensemble, state))
        ? current
        : stepTowards(target, currentStages);
  }

  /**
   * Returns the stage nearest to the target that is at most one step away from every current stage.
   * The pod that is furthest behind therefore limits a step forward, and the one furthest ahead
   * limits a step back.
   */
  static TlsStage stepTowards(TlsStage target, List<TlsStage> currentStages) {
    var highest = Collections.min(currentStages).next();
    var lowest = Collections.max(currentStages).previous();
    if (target.compareTo(highest) > 0) {
      return highest;
    }
    return target.compareTo(lowest) < 0 ? lowest : target;
  }

  /**
   * No step starts while the cluster is paused, during a version change, or while there are
   * unmanaged servers.
   */
  private static boolean isOtherChangeInProgress(Ensemble ensemble, ObservedState state) {
    return ensemble.paused()
        || !state.quorum().external().isEmpty()
        || state.members().values().stream()
            .flatMap(member -> runningVersion(member).stream())
            .anyMatch(version -> !version.equals(ensemble.version()));
  }

  /**
   * Recreating a pod while it starts would extend its downtime. A pod that cannot start or cannot
   * be created does not count, so that it can be rolled back.
   */
  static boolean isAnyMemberStarting(ObservedState state) {
    var since = state.now().minus(MAX_POD_START_TIME);
    return state
        .expectedMembers()
        .filter(member -> member.serving().isEmpty())
        .anyMatch(member ->
            member
                .pod()
                .map(pod ->
                    pod.createdAt().isAfter(since)
                        || (pod.isInTerminalPhase() && pod.terminating()))
                .orElseGet(() -> member.knownWarning().isEmpty()));
  }

  private static Optional<ZooKeeperVersion> runningVersion(ObservedMember member) {
    return member.serving().flatMap(serving -> ZooKeeperVersion.parse(serving.version()));
  }
}
