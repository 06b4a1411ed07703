package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Adoption;
import dev.quorate.model.spec.Ensemble;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Determines why members do not switch to TLS although it is the default. Nobody has asked for this
 * switch, so it must cause no outage and end no rollback. It does not apply to {@code spec.tls}.
 */
public record MemberTlsWait(Ensemble ensemble, ObservedState state) {

  /** Returns why the ensemble waits, and the remedy. */
  public Optional<String> findCause() {
    return findObstacle().or(this::findSingleVoter);
  }

  /**
   * Returns a cause that is no expected part of a migration or an adoption. The takeover of a
   * pravega resource is automatic, so its user does not expect a last step.
   */
  public Optional<String> findUnexpectedCause() {
    boolean isAutomatic =
        names().origin().adoption().filter(Adoption::createsIfMissing).isPresent();
    return findOtherServers().isPresent() && !isAutomatic ? Optional.empty() : findCause();
  }

  /** Returns the stage to keep; empty if the ensemble may move towards the stage of its spec. */
  public Optional<TlsStage> findStageToKeep() {
    if (findObstacle().isPresent()) {
      return Optional.of(TlsStage.PLAIN);
    }
    // With fewer than three voters, every restart is an outage.
    return stageOfFirstVoter().filter(_ -> isDefault() && voterCount() < 3);
  }

  /** Returns the stage of the only voter. Members at an incompatible stage are cut off. */
  public Optional<TlsStage> stageOfSingleVoter() {
    return stageOfFirstVoter().filter(_ -> voterCount() == 1);
  }

  /** Whether only a restart of the single voter is missing. */
  public boolean awaitsRestart() {
    return isDefault()
        && findObstacle().isEmpty()
        && ensemble.voters() == 1
        && stageOfSingleVoter().filter(stage -> stage != TlsStage.REQUIRED).isPresent();
  }

  /**
   * Whether the single voter's next pod requires TLS. Observers could then not connect until the
   * operator has restarted them too, so with observers this needs a request.
   */
  public boolean skipsStages() {
    if (!awaitsRestart() || state.replicas(Role.VOTER) != 1) {
      return false;
    }
    if (!hasObservers()) {
      return true;
    }
    boolean hasBegun =
        stageOfTemplate().equals(Optional.of(TlsStage.REQUIRED)) && !state.quorum().isAvailable();
    return firstVoterPod().filter(this::isRestartRequested).isPresent()
        && (state.isFullyHealthy() || hasBegun);
  }

  private boolean isRestartRequested(PodFacts pod) {
    var request = ensemble.requests().restartAt();
    return pod.userRequests().restart()
        || (request.isPresent() && !request.equals(pod.settings().restartAt()));
  }

  private boolean hasObservers() {
    return ensemble.observers().replicas() > 0
        || state.replicas(Role.OBSERVER) > 0
        || state.pods().count() > 1;
  }

  private boolean isDefault() {
    return ensemble.memberTls() && ensemble.tls().isEmpty();
  }

  /** An obstacle keeps the switch from starting, but turns no TLS off. */
  private Optional<String> findObstacle() {
    boolean hasBegun =
        state.pods().anyMatch(pod -> pod.tls().usesTls())
            || stageOfTemplate().filter(TlsStage::usesTls).isPresent();
    return isDefault() && !hasBegun
        ? findOtherServers().or(this::findForeignSecret)
        : Optional.empty();
  }

  private Optional<String> findOtherServers() {
    if (names().origin().migration().isPresent()) {
      return Optional.of(
          "members switch to TLS after the migration; to end it, run " + finishCommand());
    }
    if (!state.knownServers().stream().allMatch(names()::isManagedInAnyDomain)) {
      return Optional.of(
          "members switch to TLS when the external servers have left the ensemble; to keep those servers, set spec.memberTls to false");
    }
    boolean canRollBack =
        names().isAdopted()
            && (state.findObject("Secret", names().rollbackSecret()).isPresent()
                || state.pods().anyMatch(pod -> pod.revision().isEmpty()));
    return canRollBack
        ? Optional.of(
            "members switch to TLS when the adoption can no longer be rolled back; to end it, run "
                + finishCommand())
        : Optional.empty();
  }

  private String finishCommand() {
    return ShellLine.format(
        "kubectl zk adopt finish %s -n %s", names().cluster(), names().namespace());
  }

  /** A new ensemble does not wait in plaintext. It reports the conflict instead of starting. */
  private Optional<String> findForeignSecret() {
    return Stream.of(names().caSecret(), names().tlsSecret())
        .flatMap(name -> state.findObject("Secret", name).stream())
        .filter(secret -> state.knownMembership().isPresent() && isForeign(secret))
        .findFirst()
        .map(secret ->
            "members cannot switch to TLS, because Secret %s exists and belongs to something else; rename that Secret, or set spec.memberTls to false"
                .formatted(secret.name()));
  }

  private boolean isForeign(LiveObject secret) {
    return !secret.managed()
        || secret.controllerName().filter(name -> !name.equals(names().cluster())).isPresent();
  }

  private Optional<String> findSingleVoter() {
    if (!awaitsRestart()) {
      return Optional.empty();
    }
    String restart =
        ShellLine.format("kubectl zk restart %s -n %s", names().cluster(), names().namespace());
    return Optional.of(
        "members wait for a restart to switch to TLS, and the operator does not restart the only voter for that; "
            + (ensemble.hasEphemeralStorage()
                ? "set spec.replicas to 3, because a restart would delete the ephemeral data"
                : "set spec.replicas to 3, or accept a short outage and run " + restart));
  }

  private Optional<TlsStage> stageOfFirstVoter() {
    return firstVoterPod()
        .map(PodFacts::tls)
        .or(() -> stageOfTemplate().filter(_ -> state.replicas(Role.VOTER) > 0));
  }

  private Optional<PodFacts> firstVoterPod() {
    return ServerLine.voterIds(state.knownServers()).stream()
        .findFirst()
        .flatMap(id -> state.member(id).pod())
        .filter(pod -> !pod.isInTerminalPhase());
  }

  private Optional<TlsStage> stageOfTemplate() {
    return state
        .statefulSet(Role.VOTER)
        .flatMap(StatefulSetFacts::template)
        .map(ObservedPodTemplate::tlsStage);
  }

  private int voterCount() {
    return ServerLine.voterIds(state.knownServers()).size();
  }

  private ResourceNames names() {
    return ensemble.names();
  }
}
