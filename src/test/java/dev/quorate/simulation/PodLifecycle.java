package dev.quorate.simulation;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.health.MemberExitCode;
import dev.quorate.model.spec.NewHistoryRequest;
import dev.quorate.simulation.Member.Mode;
import dev.quorate.simulation.SimState.MembershipRecord;
import dev.quorate.simulation.SimState.Option;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Simulates what Kubernetes and the start script do with pods and volumes. */
final class PodLifecycle {
  static final PodFacts.Exit CONFIRMED_EMPTY = exit(MemberExitCode.CONFIRMED_EMPTY, "");
  private static final PodFacts.Exit DISK_WIPED = exit(MemberExitCode.DISK_WIPED, "");

  private PodLifecycle() {}

  private static PodFacts.Exit exit(MemberExitCode code, String message) {
    return new PodFacts.Exit(code.code(), "Error", message);
  }

  /**
   * Simulates the StatefulSet controller, which removes surplus pods and creates missing ones. A
   * pod whose PVC is terminating has to wait.
   *
   * @param deletePvcs whether the PVC of a surplus pod is deleted with it
   */
  static SimState syncStatefulSet(SimState simState, boolean deletePvcs) {
    if (simState.statefulSet().isEmpty()) {
      return simState;
    }
    var set = simState.statefulSet().get();
    MemberBitSet desired = MemberBitSet.first(set.replicas());
    MemberBitSet present = simState.membersWhere(m -> m.pod().isPresent());
    MemberBitSet terminatingPvcs =
        simState.membersWhere(m -> m.pvc().map(Member.Pvc::terminating).orElse(false));
    // After a stop, a member may still be listed although its removal has committed. It has not
    // left yet, and starts again as it would after a crash.
    MemberBitSet stopped =
        simState
            .membership()
            .filter(_ -> set.replicas() == 0)
            .map(MembershipRecord::all)
            .orElse(MemberBitSet.NONE);
    var status = simState.clock().isRunning() ? SimPodStatus.NEW : SimPodStatus.UNTRACKED;
    return simState
        .change(present.and(stopped).minus(terminating(simState)), Member::evicted)
        .change(
            present.minus(desired).minus(stopped),
            m -> m.scaledDown(deletePvcs && !simState.lineage().isOutageWanted()))
        .change(
            desired.minus(present).minus(terminatingPvcs),
            m -> m.withNewPod(set, simState.has(Option.EPHEMERAL), status));
  }

  static MemberBitSet terminating(SimState simState) {
    return simState.membersWhere(m -> m.pod().map(Member.Pod::terminating).orElse(false));
  }

  /** Stops the process of a terminating pod, which the kubelet has not removed yet. */
  static SimState stopProcess(SimState simState, int ordinal) {
    return ZabModel.stepDownWithoutQuorum(simState.change(ordinal, m -> m.withMode(Mode.DOWN)));
  }

  /** Removes a pod, and its PVC if that is terminating. */
  static SimState removePod(SimState simState, int ordinal) {
    boolean left =
        simState
                .member(ordinal)
                .pod()
                .filter(p -> p.termination() == Member.Termination.TO_REMOVE)
                .isPresent()
            && !simState.committed().voters().contains(ordinal);
    return ZabModel.stepDownWithoutQuorum(
        simState.change(
            ordinal,
            m -> {
              var gone = m.withPod(Optional.empty());
              return m.pvc().map(Member.Pvc::terminating).orElse(true)
                  ? gone.with(Disk.EMPTY).with(Optional.<Member.Pvc>empty())
                  : left ? gone.with(gone.disk().leftBehind()) : gone;
            }));
  }

  /**
   * Simulates {@code start.sh}. A volume belongs to a current member if both its own newest
   * configuration and the membership ConfigMap name it. Otherwise the member starts with an empty
   * database, if the ensemble is bootstrapping and the operator allows it. In all other cases its
   * data is set aside, unless the member was already joining or is recorded as a synced joiner.
   *
   * @param mounted the membership ConfigMap as this pod sees it
   * @param disabled the disabled safeguards
   */
  static SimState runStartScript(
      SimState simState, int ordinal, Optional<MembershipRecord> mounted, Set<Safeguard> disabled) {
    if (mounted.isEmpty() || mounted.get().waiting().contains(ordinal)) {
      return simState;
    }
    Disk disk = simState.member(ordinal).disk();
    var bootstrap = simState.member(ordinal).pod().orElseThrow().bootstrap();
    if (bootstrap.enabled() && bootstrap.reported().isEmpty()) {
      var found = disk.hasServed() ? PodFacts.VolumeContent.DATA : PodFacts.VolumeContent.EMPTY;
      return simState.change(ordinal, m -> m.changeBootstrap(f -> f.withReport(found)));
    }
    if (beginsHistory(simState.member(ordinal), ordinal, mounted.get())) {
      return beginHistory(simState, ordinal, mounted.get().history());
    }
    if (isCurrent(disk, ordinal, mounted.get())) {
      return simState.change(
          ordinal, m -> m.with(disk.startedAsJoiner(false)).started(Mode.LOOKING, simState));
    }
    return disabled.contains(Safeguard.DATABASE_BEFORE_VOTE)
        ? bootstrapEmpty(simState, ordinal, mounted.get())
        : startWithoutData(simState, ordinal, mounted.get(), disabled);
  }

  private static boolean beginsHistory(Member member, int ordinal, MembershipRecord mounted) {
    return isOfAnotherHistory(member.disk(), mounted)
        && mounted.all().equals(MemberBitSet.only(ordinal))
        && (member.disk().hasDatabase() || member.has(Member.Mark.RESTORES));
  }

  private static boolean isOfAnotherHistory(Disk disk, MembershipRecord mounted) {
    return !mounted.history().isEmpty() && !mounted.history().equals(disk.lineage());
  }

  /** The member becomes the only voter, with its own data or with a backup of one transaction. */
  private static SimState beginHistory(SimState simState, int ordinal, String marker) {
    var member = simState.member(ordinal);
    boolean restores = member.has(Member.Mark.RESTORES);
    int transactions = restores ? 1 : member.disk().transactions();
    int epoch = simState.term().epoch() + 1;
    var config = VoterConfig.at(epoch, transactions, MemberBitSet.only(ordinal));
    var running = simState.membersWhere(m -> m.mode() != Mode.DOWN && m.disk().hasDatabase());
    String violation = "";
    if (running.isMajorityOf(simState.committed().voters())) {
      violation = "the previous history can still serve";
    } else if (simState.lineage().isVoid(marker)) {
      violation = "the request was canceled or refused, or has expired";
    } else if (restores != marker.startsWith(NewHistoryRequest.restoreMarker(""))) {
      violation = "the member has not got the requested data";
    }
    return simState
        .withCommitted(config, transactions)
        .withTerm(new SimState.Term(epoch, transactions))
        .withLineage(simState.lineage().begin(marker, violation))
        .change(
            ordinal,
            m ->
                m.with(Disk.synced(epoch, config).inLineage(marker))
                    .started(Mode.LOOKING, simState));
  }

  /** Starts the history anew if a member with ephemeral storage bootstraps a second time. */
  private static SimState forgetLostData(SimState simState) {
    if (!simState.has(Option.EPHEMERAL)
        || simState.committed().equals(VoterConfig.NONE)
        || simState.leader().isPresent()) {
      return simState;
    }
    boolean hasData = simState.members().stream().anyMatch(m -> m.disk().hasServed());
    return hasData
        ? simState
        : simState.withCommitted(VoterConfig.NONE, 0).withLineage(simState.lineage().begin("", ""));
  }

  private static SimState startWithoutData(
      SimState simState, int ordinal, MembershipRecord mounted, Set<Safeguard> disabled) {
    Member member = simState.member(ordinal);
    var bootstrap = member.pod().orElseThrow().bootstrap();
    boolean isBootstrap = bootstrap.enabled() && !mounted.formed();
    if (isBootstrap
        && bootstrap.allowed().isEmpty()
        && !disabled.contains(Safeguard.VOLUMES_REPORTED)) {
      return simState; // waits for the operator's answer
    }
    return isBootstrap
            && mayBootstrap(member.disk(), bootstrap, disabled)
            && mounted.voters().contains(ordinal)
        ? bootstrapEmpty(simState, ordinal, mounted)
        : startAsJoiner(simState, ordinal, mounted);
  }

  private static SimState bootstrapEmpty(SimState simState, int ordinal, MembershipRecord mounted) {
    var bootstrapped = Disk.bootstrapped(mounted.voters());
    return forgetLostData(simState)
        .change(
            ordinal,
            m ->
                m.with(bootstrapped)
                    .changeBootstrap(Member.BootstrapState::withDatabase)
                    .started(Mode.LOOKING, simState));
  }

  private static boolean mayBootstrap(
      Disk disk, Member.BootstrapState bootstrap, Set<Safeguard> disabled) {
    boolean isWiped = bootstrap.createdDatabase() && !disk.hasDatabase();
    return (disabled.contains(Safeguard.VOLUMES_REPORTED) || bootstrap.allowed().orElse(false))
        && !isWiped
        && !disk.hasServed();
  }

  private static SimState startAsJoiner(SimState simState, int ordinal, MembershipRecord mounted) {
    Disk disk = simState.member(ordinal).disk();
    if (mounted.voters().without(ordinal).isEmpty()) {
      var problem = disk.hasDatabase() ? "" : "the volume is empty";
      return SimKubelet.exit(simState, ordinal, exit(MemberExitCode.NOBODY_TO_JOIN, problem));
    }
    if (mounted.asksIfEmpty() && !disk.hasDatabase()) {
      return confirmEmpty(simState, ordinal);
    }
    return reportsWipe(simState.member(ordinal), ordinal, mounted)
        ? SimKubelet.exit(simState, ordinal, DISK_WIPED)
        : join(simState, ordinal, mounted);
  }

  /** A voter without a database exits once before it joins. */
  private static boolean reportsWipe(Member member, int ordinal, MembershipRecord mounted) {
    var pod = member.pod().orElseThrow();
    return pod.status().isTracked()
        && !pod.status().hasJustExited(DISK_WIPED)
        && !member.disk().hasDatabase()
        && mounted.voters().contains(ordinal)
        && (mounted.formed() || pod.bootstrap().createdDatabase());
  }

  private static SimState join(SimState simState, int ordinal, MembershipRecord mounted) {
    Disk disk = simState.member(ordinal).disk();
    if (disk.hasDatabase()
        && isOfAnotherHistory(disk, mounted)
        && mounted.all().count() == 1
        && simState.leader().isEmpty()) {
      return simState; // keeps its data until the chosen member serves
    }
    boolean confirmed = disk.joiner() || mounted.observers().contains(ordinal);
    Disk kept =
        (confirmed && !isOfAnotherHistory(disk, mounted) ? disk : Disk.EMPTY)
            .inLineage(mounted.history());
    return simState.change(
        ordinal, m -> m.with(kept.startedAsJoiner(true)).started(Mode.JOINING, simState));
  }

  /** Returns the members whose servers run without data although the operator asks about that. */
  static MemberBitSet askedToConfirm(SimState simState) {
    return simState.membership().filter(MembershipRecord::asksIfEmpty).isPresent()
        ? simState.membersWhere(m -> m.mode() == Mode.JOINING && !m.disk().hasDatabase())
        : MemberBitSet.NONE;
  }

  static SimState confirmEmpty(SimState simState, int ordinal) {
    return simState.change(ordinal, m -> m.withPod(m.pod().map(Member.Pod::confirmingEmpty)));
  }

  private static boolean isCurrent(Disk disk, int ordinal, MembershipRecord mounted) {
    return disk.hasServed()
        && !isOfAnotherHistory(disk, mounted)
        && disk.config().voters().contains(ordinal)
        && mounted.all().contains(ordinal);
  }

  /**
   * Deletes everything that the resource owns and keeps the volumes. Data that a joiner has synced
   * is not trusted under the next resource, because it may belong to a different ensemble.
   */
  static SimState deleteCluster(SimState simState) {
    SimState gone =
        simState
            .withDesiredVoters(0)
            .withMembership(Optional.empty())
            .withStatefulSet(Optional.empty())
            .withObserver(SimObserver.NONE);
    for (int i = 0; i < simState.members().size(); i++) {
      gone = gone.member(i).pod().isPresent() ? removePod(gone, i) : gone;
      gone = gone.change(i, m -> m.with(m.disk().startedAsJoiner(false)));
    }
    return gone.withFormedInStatus(false).withClientsAdmitted(false);
  }

  /**
   * Returns each pod's report about its volumes. A recreated pod has not reported yet, or may
   * report something else.
   */
  static List<Optional<PodFacts.VolumeContent>> volumeReports(SimState simState) {
    return simState.members().stream()
        .map(m -> m.pod().flatMap(pod -> pod.bootstrap().reported()))
        .toList();
  }
}
