package dev.quorate.simulation;

import dev.quorate.ensemble.state.PodFacts;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.UnaryOperator;

/**
 * One simulated member: its volume, its PVC with the operator's record, and its pod.
 *
 * @param uid the UID of the next object created for this member; values repeat after a while
 */
record Member(int uid, Optional<Pvc> pvc, Disk disk, Optional<Pod> pod) {
  private static final int UIDS = 8;

  /**
   * A simulated PVC.
   *
   * @param uid distinguishes PVCs of the same name
   * @param formed the config version in which its member is current; -1 if not recorded
   * @param voters the voters of that configuration
   * @param left the config version in which its member had left; -1 if not recorded
   * @param terminating whether it is deleted as soon as its pod is gone
   */
  record Pvc(int uid, long formed, MemberBitSet voters, long left, boolean terminating) {
    static Pvc of(int uid) {
      return new Pvc(
          uid, VoterConfig.NONE.version(), MemberBitSet.NONE, VoterConfig.NONE.version(), false);
    }

    Pvc withoutRecord() {
      return of(uid);
    }
  }

  /**
   * A simulated pod.
   *
   * @param uid distinguishes pods of the same name
   * @param template the template that it was created from
   * @param password the password whose digest its process read at its last start
   */
  record Pod(
      int uid,
      Termination termination,
      Mode mode,
      int template,
      int password,
      BootstrapState bootstrap,
      Set<Mark> marks,
      SimPodStatus status) {
    /**
     * Creates a pod.
     *
     * @param forBootstrap whether it is created for the bootstrap of the ensemble
     */
    static Pod of(int uid, int template, boolean forBootstrap) {
      var start = new BootstrapState(forBootstrap, false, Optional.empty(), Optional.empty());
      return new Pod(
          uid, Termination.NONE, Mode.DOWN, template, 0, start, Set.of(), SimPodStatus.UNTRACKED);
    }

    Pod withMode(Mode newMode) {
      var kept = new HashSet<>(marks);
      kept.remove(Mark.CONFIRMED_EMPTY);
      return new Pod(
          uid,
          termination,
          newMode,
          template,
          password,
          bootstrap,
          Set.copyOf(kept),
          status.follow(mode, newMode));
    }

    Pod with(SimPodStatus newStatus) {
      return new Pod(uid, termination, mode, template, password, bootstrap, marks, newStatus);
    }

    Pod exited(PodFacts.Exit exit) {
      return with(status.exited(exit)).withMode(Mode.DOWN);
    }

    /** Whether its init container has yet to report the volumes. */
    boolean isInitializing() {
      return bootstrap.enabled() && bootstrap.reported().isEmpty();
    }

    /** Whether its Ready condition is true. */
    boolean isReportedReady() {
      return status.isTracked()
          ? status.ready() && status.stage() != SimPodStatus.Stage.NODE_UNREACHABLE
          : mode.serves();
    }

    Pod confirmingEmpty() {
      if (status.isTracked()) {
        return exited(PodLifecycle.CONFIRMED_EMPTY);
      }
      var all = new HashSet<>(marks);
      all.add(Mark.CONFIRMED_EMPTY);
      return withMode(Mode.DOWN).withMarks(Set.copyOf(all));
    }

    Pod withPassword(int newPassword) {
      return new Pod(uid, termination, mode, template, newPassword, bootstrap, marks, status);
    }

    Pod withTermination(Termination reason) {
      return new Pod(uid, reason, mode, template, password, bootstrap, marks, status);
    }

    Pod with(BootstrapState newBootstrap) {
      return new Pod(uid, termination, mode, template, password, newBootstrap, marks, status);
    }

    Pod withMarks(Set<Mark> newMarks) {
      return new Pod(uid, termination, mode, template, password, bootstrap, newMarks, status);
    }

    boolean terminating() {
      return termination != Termination.NONE;
    }
  }

  /**
   * The state that decides whether a member may start with an empty database.
   *
   * @param enabled whether its pod was created for the bootstrap of the ensemble
   * @param createdDatabase whether it has created an empty database in this pod
   * @param reported what it has reported about its volumes
   * @param allowed the operator's answer
   */
  record BootstrapState(
      boolean enabled,
      boolean createdDatabase,
      Optional<PodFacts.VolumeContent> reported,
      Optional<Boolean> allowed) {
    BootstrapState withReport(PodFacts.VolumeContent found) {
      return new BootstrapState(enabled, createdDatabase, Optional.of(found), allowed);
    }

    BootstrapState withoutReport() {
      return new BootstrapState(enabled, createdDatabase, Optional.empty(), allowed);
    }

    BootstrapState withAnswer(boolean isAllowed) {
      return new BootstrapState(enabled, createdDatabase, reported, Optional.of(isAllowed));
    }

    BootstrapState withDatabase() {
      return new BootstrapState(enabled, true, reported, allowed);
    }
  }

  /** What distinguishes a pod from an ordinary one. */
  enum Mark {
    /** It has the init container that restores a backup. */
    RESTORES,
    /** The user has requested that the member is replaced. */
    TO_REPLACE,
    /** Its status is untracked, and its container has exited to confirm that it has no data. */
    CONFIRMED_EMPTY
  }

  /** Whether a pod is terminating, and why. */
  enum Termination {
    NONE,
    /** The pod was evicted and will be recreated. */
    TO_RESTART,
    /** The StatefulSet was scaled down. */
    TO_REMOVE
  }

  /** The state of the ZooKeeper process in a pod. */
  enum Mode {
    DOWN,
    /** Looks for a leader as a non-voter, using the membership ConfigMap. */
    JOINING,
    /** Looks for a leader, using the configuration on its volume. */
    LOOKING,
    /** Follows the leader and acknowledges its proposals, with or without a vote. */
    FOLLOWING,
    LEADING,
    /** Still considers itself the leader, although it is partitioned and has no followers. */
    DEPOSED;

    /** Whether the server reports that it serves, which makes its pod ready. */
    boolean serves() {
      return this == FOLLOWING || this == LEADING || this == DEPOSED;
    }
  }

  static final Member ABSENT = new Member(1, Optional.empty(), Disk.EMPTY, Optional.empty());

  Mode mode() {
    return pod.isPresent() ? pod.get().mode() : Mode.DOWN;
  }

  boolean has(Mark mark) {
    return pod.filter(p -> p.marks().contains(mark)).isPresent();
  }

  Member withMode(Mode mode) {
    return new Member(uid, pvc, disk, pod.map(p -> p.withMode(mode)));
  }

  /** Starts the process, which reads the password digest. */
  Member started(Mode mode, SimState simState) {
    return withPod(pod.map(p -> p.withMode(mode).withPassword(simState.password())));
  }

  Member with(Disk newDisk) {
    return new Member(uid, pvc, newDisk, pod);
  }

  Member with(Optional<Pvc> newPvc) {
    return new Member(uid, newPvc, disk, pod);
  }

  Member withPod(Optional<Pod> newPod) {
    return new Member(uid, pvc, disk, newPod);
  }

  /** Creates a new pod, and a new volume if there is none. */
  Member withNewPod(SimState.SimStatefulSet set, boolean isEphemeral, SimPodStatus status) {
    return new Member(
        (uid + 1) % UIDS,
        Optional.of(pvc.orElse(Pvc.of(uid))).filter(_ -> !isEphemeral),
        pvc.isPresent() ? disk : Disk.EMPTY,
        Optional.of(
            Pod.of(uid, set.template(), set.bootstrap())
                .with(status)
                .withMarks(set.restores() ? Set.of(Mark.RESTORES) : Set.of())));
  }

  /** Marks the pod as terminating after a scale-down. */
  Member scaledDown(boolean deletePvc) {
    return new Member(
        uid,
        pvc.map(c -> new Pvc(c.uid(), c.formed(), c.voters(), c.left(), deletePvc)),
        disk,
        withTermination(Termination.TO_REMOVE));
  }

  Member evicted() {
    return withPod(withTermination(Termination.TO_RESTART));
  }

  private Optional<Pod> withTermination(Termination reason) {
    return pod.map(p -> p.withTermination(reason));
  }

  Member changeBootstrap(UnaryOperator<BootstrapState> change) {
    return withPod(pod.map(p -> p.with(change.apply(p.bootstrap()))));
  }

  /** Replaces the volume with an empty one that has no record. */
  Member withNewVolume() {
    return new Member(
        (uid + 1) % UIDS,
        Optional.of(Pvc.of(uid)),
        Disk.EMPTY,
        pod.map(p -> p.withMode(Mode.DOWN)));
  }
}
