package dev.quorate.simulation;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.RemainingVoters;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.JoinQueue;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Revisions;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.simulation.ReconcileFault.Kind;
import dev.quorate.simulation.SimState.MembershipRecord;
import dev.quorate.simulation.SimState.ReconfigRequest;
import dev.quorate.simulation.SimState.SimStatefulSet;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;

/**
 * Simulates the Kubernetes and ZooKeeper APIs for the executor, and injects a fault into one write.
 */
final class SimWriter implements UnmodelledWrites {
  private static final Map<String, MembershipRecord> PARSED_MEMBERSHIPS = new ConcurrentHashMap<>();
  private static final Map<String, Integer> TEMPLATES_BY_REVISION = new ConcurrentHashMap<>();
  private final SimState seen;
  private final SimState.Term term;
  private final IntFunction<Revisions> revisions;
  private final QuorumView quorum;
  private final ReconcileFault reconcileFault;
  private final Set<Safeguard> disabled;
  private final boolean lowestAckFirst;
  private SimState simState;
  private Optional<MembershipRecord> writtenMembership = Optional.empty();
  private Optional<Integer> replicas = Optional.empty();
  private int writes;

  /**
   * The state from which a reconciliation was planned.
   *
   * @param seen the objects that the plan is based on
   * @param term the term in which the servers were probed
   * @param revisions the revision of each template
   * @param quorum the quorum as the members reported it
   */
  record Observation(
      SimState seen, SimState.Term term, IntFunction<Revisions> revisions, QuorumView quorum) {}

  /**
   * Creates a writer.
   *
   * @param disabled the disabled safeguards
   * @param lowestAckFirst whether the followers with the lowest IDs acknowledge first
   */
  SimWriter(
      Observation observation,
      SimState simState,
      ReconcileFault reconcileFault,
      Set<Safeguard> disabled,
      boolean lowestAckFirst) {
    this.seen = observation.seen();
    this.term = observation.term();
    this.revisions = observation.revisions();
    this.quorum = observation.quorum();
    this.simState = simState;
    this.reconcileFault = reconcileFault;
    this.disabled = disabled;
    this.lowestAckFirst = lowestAckFirst;
  }

  SimState simState() {
    return simState;
  }

  /** Returns the number of attempted writes. */
  int writes() {
    return writes;
  }

  /** Returns the fault for the next write. */
  private Kind nextFault() {
    if (writes++ != reconcileFault.writeIndex()) {
      boolean dies = reconcileFault.kind() != Kind.NONE && reconcileFault.kind() != Kind.REJECTED;
      return writes > reconcileFault.writeIndex() && dies ? Kind.NOT_DONE : Kind.NONE;
    }
    simState = reconcileFault.concurrentEvent().apply(simState);
    return reconcileFault.kind();
  }

  private WriteResult applyWrite(Kind kind, UnaryOperator<SimState> change) {
    return switch (kind) {
      case NONE -> {
        simState = change.apply(simState);
        yield WriteResult.changed();
      }
      case ANSWER_LOST -> {
        simState = change.apply(simState);
        yield failed(Reason.API_REFUSED);
      }
      default -> failed(Reason.API_REFUSED);
    };
  }

  private static WriteResult failed(Reason reason) {
    return new WriteResult.Failed(reason, "simulated");
  }

  @Override
  public WriteResult apply(Action.Apply action) {
    return switch (action.desired()) {
      case ConfigMap map when map.getData() != null && map.getData().containsKey("servers") ->
          writeMembership(
              PARSED_MEMBERSHIPS.computeIfAbsent(
                  map.getData().get("servers"), WrittenObjectParser::parseMembership),
              "true".equals(map.getData().get("formed")),
              map.getData().getOrDefault("history", ""),
              map.getData().containsKey("confirm-empty"),
              MemberRecords.parse(map.getData()).joinQueue());
      case StatefulSet set when isOfObservers(set) -> scaleObservers(set);
      case StatefulSet set -> {
        replicas = Optional.of(set.getSpec().getReplicas());
        yield scale(set);
      }
      case Service service when service.getMetadata().getName().endsWith("-client") ->
          updateClientService(!service.getSpec().getSelector().containsKey(Labels.FORMED));
      default -> WriteResult.unchanged();
    };
  }

  private WriteResult updateClientService(boolean clients) {
    return seen.clientsAdmitted() == clients
        ? WriteResult.unchanged()
        : applyWrite(nextFault(), w -> w.withClientsAdmitted(clients));
  }

  private WriteResult writeMembership(
      MembershipRecord servers,
      boolean formed,
      String history,
      boolean asksIfEmpty,
      JoinQueue joinQueue) {
    var desired =
        new MembershipRecord(
            servers.voters(), servers.observers(), formed, 0, history, asksIfEmpty, joinQueue);
    writtenMembership = Optional.of(desired);
    if (seen.membership().filter(desired::hasSameContent).isPresent()) {
      return WriteResult.unchanged();
    }
    Kind kind = nextFault();
    int version = simState.membership().map(MembershipRecord::version).orElse(0) + 1;
    return seen.membership().isPresent() && isOutdated(seen.membership(), simState.membership())
        ? failed(Reason.SITUATION_CHANGED)
        : applyWrite(
            kind,
            w ->
                w.withMembership(
                    Optional.of(
                        new MembershipRecord(
                            desired.voters(),
                            desired.observers(),
                            formed,
                            version,
                            history,
                            asksIfEmpty,
                            joinQueue))));
  }

  private WriteResult scale(StatefulSet set) {
    int pods = set.getSpec().getReplicas();
    int template = templateOf(set);
    var observed = new ObservedPodTemplate(set.getSpec().getTemplate(), Map.of());
    boolean restores = observed.restoresBackup();
    boolean bootstrap = observed.isForBootstrap();
    var same =
        seen.statefulSet()
            .map(s -> new SimStatefulSet(pods, template, bootstrap, restores, s.version()));
    if (seen.statefulSet().isPresent() && seen.statefulSet().equals(same)) {
      return WriteResult.unchanged();
    }
    Kind kind = nextFault();
    int version = simState.statefulSet().map(SimStatefulSet::version).orElse(0) + 1;
    return seen.statefulSet().isPresent() && isOutdated(seen.statefulSet(), simState.statefulSet())
        ? failed(Reason.SITUATION_CHANGED)
        : applyWrite(
            kind,
            w ->
                w.withStatefulSet(
                    Optional.of(new SimStatefulSet(pods, template, bootstrap, restores, version))));
  }

  private int templateOf(StatefulSet set) {
    var revision = set.getSpec().getTemplate().getMetadata().getAnnotations().get(Labels.REVISION);
    return TEMPLATES_BY_REVISION.computeIfAbsent(revision, _ -> findTemplate(set, revision));
  }

  private int findTemplate(StatefulSet set, String revision) {
    var role = isOfObservers(set) ? Role.OBSERVER : Role.VOTER;
    var observed = new ObservedPodTemplate(set.getSpec().getTemplate(), Map.of());
    return IntStream.rangeClosed(0, SimTemplate.FOLLOWERS_ONLY)
        .map(settings -> SimTemplate.of(settings, observed.tlsStage(), observed.authStage().sasl()))
        .map(template -> SimTemplate.withClientTls(template, observed.clientTls()))
        .filter(i ->
            revisions
                .apply(i)
                .forMember(ServerIdMapping.DEFAULT.idOf(role, 0))
                .equals(Optional.of(revision)))
        .findFirst()
        .orElseThrow(() -> new AssertionError("the revision is not that of any SimTemplate"));
  }

  private static boolean isOfObservers(StatefulSet set) {
    return set.getMetadata().getName().equals(SimOperator.NAMES.observersStatefulSet());
  }

  private WriteResult scaleObservers(StatefulSet set) {
    var known = seen.observer().statefulSet();
    var desired = new SimStatefulSet(set.getSpec().getReplicas(), templateOf(set), false, false, 0);
    if (known.equals(Optional.of(desired))) {
      return WriteResult.unchanged();
    }
    Kind kind = nextFault();
    return isOutdated(known, simState.observer().statefulSet())
        ? failed(Reason.SITUATION_CHANGED)
        : applyWrite(kind, w -> w.withObserver(w.observer().withStatefulSet(desired)));
  }

  private WriteResult removeObserver(Kind kind) {
    return seen.observer().equals(simState.observer())
        ? applyWrite(kind, w -> w.withObserver(w.observer().withoutPod()))
        : failed(Reason.SITUATION_CHANGED);
  }

  @Override
  public WriteResult retryStart(Action.RetryStart action) {
    return WriteResult.unchanged();
  }

  @Override
  public WriteResult replaceVolumes(Action.ReplaceVolumes action) {
    int ordinal = Integer.parseInt(action.pod().substring(action.pod().lastIndexOf('-') + 1));
    Kind kind = nextFault();
    return podExists(ordinal, action.uid())
        ? applyWrite(
            kind,
            w ->
                PodLifecycle.removePod(
                    w.change(ordinal, m -> m.with(Optional.<Member.Pvc>empty())), ordinal))
        : failed(Reason.SITUATION_CHANGED);
  }

  private boolean isOutdated(Optional<?> then, Optional<?> now) {
    return !disabled.contains(Safeguard.VERSIONED_WRITES) && !then.equals(now);
  }

  @Override
  public WriteResult scaleStatefulSet(Action action, StatefulSet set) {
    return isOfObservers(set) ? scaleObservers(set) : scale(set);
  }

  @Override
  public WriteResult annotatePvc(Action.AnnotatePvc action) {
    int ordinal = Integer.parseInt(action.pvc().substring(action.pvc().lastIndexOf('-') + 1));
    Kind kind = nextFault();
    var pvc = simState.member(ordinal).pvc();
    if (pvc.filter(c -> Integer.toString(c.uid()).equals(action.uid())).isEmpty()) {
      return failed(Reason.SITUATION_CHANGED);
    }
    Map<String, String> record = action.annotations();
    var marked =
        pvc.map(c ->
            new Member.Pvc(
                c.uid(),
                WrittenObjectParser.parseVersion(record.get(Labels.FORMED)),
                WrittenObjectParser.parseIds(record.getOrDefault(Labels.MEMBERS, "")),
                WrittenObjectParser.parseVersion(record.get(Labels.LEFT)),
                c.terminating()));
    return applyWrite(kind, w -> w.change(ordinal, m -> m.with(marked)));
  }

  @Override
  public WriteResult createSuperuser(Action.CreateSuperuser action) {
    Kind kind = nextFault();
    return simState.password() >= 0
        ? failed(Reason.SITUATION_CHANGED)
        : applyWrite(kind, SimState::withOtherPassword);
  }

  @Override
  public WriteResult answerBootstrap(Action.AnswerBootstrap action) {
    MemberBitSet asking =
        MemberBitSet.of(
            action.pods().keySet().stream()
                .map(pod -> Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1)))
                .map(ordinal -> ServerIdMapping.DEFAULT.idOf(Role.VOTER, ordinal))
                .toList());
    Kind kind = nextFault();
    return action.allowed()
            && !PodLifecycle.volumeReports(seen).equals(PodLifecycle.volumeReports(simState))
        ? failed(Reason.SITUATION_CHANGED)
        : applyWrite(
            kind,
            w -> w.change(asking, m -> m.changeBootstrap(f -> f.withAnswer(action.allowed()))));
  }

  @Override
  public WriteResult prune(Action.Prune action) {
    return WriteResult.unchanged();
  }

  @Override
  public WriteResult deletePod(Action.DeletePod action) {
    int ordinal = action.member().ordinal();
    Kind kind = nextFault();
    if (action.member().equals(SimObserver.ID)) {
      return removeObserver(kind);
    }
    return podExists(ordinal, action.uid()) && isPodUnchanged(ordinal)
        ? applyWrite(kind, w -> PodLifecycle.removePod(w, ordinal))
        : failed(Reason.SITUATION_CHANGED);
  }

  /**
   * The state of the process is in the pod's status, so a change of it changes the resourceVersion.
   */
  private boolean isPodUnchanged(int ordinal) {
    return simState.member(ordinal).mode() == seen.member(ordinal).mode();
  }

  /** Compares which pods exist, not the state of their processes. */
  @Override
  public Optional<String> findChangeSincePlan() {
    if (disabled.contains(Safeguard.UNCACHED_READ)) {
      return Optional.empty();
    }
    if (isTooOld()) {
      return Optional.of("the observation of the members is too old");
    }
    if (!seen.spec().equals(simState.spec())) {
      return Optional.of("the spec has changed");
    }
    boolean samePods =
        IntStream.range(0, simState.members().size())
            .allMatch(i -> identity(seen.member(i)).equals(identity(simState.member(i))));
    if (!samePods
        || !seen.observer()
            .pod()
            .map(Member.Pod::uid)
            .equals(simState.observer().pod().map(Member.Pod::uid))) {
      return Optional.of("the member pods have changed");
    }
    boolean overtaken =
        writtenMembership
                .filter(l -> simState.membership().filter(l::hasSameContent).isEmpty())
                .isPresent()
            || (replicas.isPresent() && !replicas.equals(simState.replicas()));
    return overtaken ? Optional.of("the list or the set has changed") : Optional.empty();
  }

  /** Electing a new leader takes longer than a plan stays valid. */
  private boolean isTooOld() {
    return !disabled.contains(Safeguard.FRESH_PROBES)
        && !simState.inMode(Member.Mode.DEPOSED).isEmpty()
        && !term.equals(simState.term());
  }

  private static Optional<Integer> identity(Member member) {
    return member.pod().map(p -> p.terminating() ? -1 - p.uid() : p.uid());
  }

  @Override
  public WriteResult commitBarrier(Action action, List<String> contacts) {
    if (disabled.contains(Safeguard.BARRIER)) {
      return WriteResult.unchanged();
    }
    Kind kind = nextFault();
    if (reachesDeposedLeader(contacts, Optional.empty())) {
      return failed(Reason.OUTCOME_UNKNOWN);
    }
    if (contacts.isEmpty() || simState.leader().isEmpty()) {
      return failed(Reason.MEMBER_UNREACHABLE);
    }
    return applyWrite(
        kind,
        w ->
            ZabModel.commitWrite(
                w, ZabModel.minimalAckSet(w, lowestAckFirst, w.committed().voters())));
  }

  @Override
  public WriteResult checkRemainingVoters(Action action) {
    var remaining = MemberBitSet.of(RemainingVoters.afterAction(action, quorum));
    return reconcileFault.gray().filter(gray -> gray.failsCheck(remaining, disabled)).isPresent()
        ? failed(Reason.VOTER_NOT_SYNCED)
        : WriteResult.unchanged();
  }

  @Override
  public WriteResult evictPod(Action.EvictPod action) {
    int ordinal = action.member().ordinal();
    Kind kind = nextFault();
    if (action.member().equals(SimObserver.ID)) {
      return removeObserver(kind);
    }
    if (!podExists(ordinal, action.uid())) {
      return failed(Reason.SITUATION_CHANGED);
    }
    return disabled.contains(Safeguard.ONE_RESTART) || mayBeEvicted()
        ? applyWrite(kind, w -> w.change(ordinal, Member::evicted))
        : failed(Reason.EVICTION_REFUSED);
  }

  private boolean podExists(int ordinal, String uid) {
    return simState
        .member(ordinal)
        .pod()
        .filter(p -> Integer.toString(p.uid()).equals(uid) && !p.terminating())
        .isPresent();
  }

  /** Simulates the PDB: every pod of the StatefulSet must exist and serve. */
  private boolean mayBeEvicted() {
    MemberBitSet healthy = simState.ready().minus(PodLifecycle.terminating(simState));
    return MemberBitSet.first(simState.replicas().orElse(0)).isSubsetOf(healthy);
  }

  @Override
  public WriteResult reconfigure(Action.Reconfigure action) {
    if (disabled.contains(Safeguard.FENCE) && isFence(action)) {
      return WriteResult.unchanged();
    }
    Kind kind = nextFault();
    if (simState
        .rejectingPassword()
        .ordinals()
        .anyMatch(i -> action.contacts().contains(address(i)))) {
      return failed(Reason.SUPERUSER_REFUSED);
    }
    var reconfigRequest = reconfigRequest(action, action.from());
    if (reachesDeposedLeader(action.contacts(), Optional.of(reconfigRequest))) {
      return failed(Reason.OUTCOME_UNKNOWN);
    }
    return action.contacts().isEmpty() || simState.leader().isEmpty()
        ? failed(Reason.MEMBER_UNREACHABLE)
        : sendReconfig(kind, reconfigRequest);
  }

  private WriteResult sendReconfig(Kind kind, ReconfigRequest reconfigRequest) {
    if (kind == Kind.LATE) {
      simState = simState.withLateRequest(Optional.of(reconfigRequest));
      return failed(Reason.OUTCOME_UNKNOWN);
    }
    if (ZabModel.answer(simState, reconfigRequest) != ZabModel.Answer.ACCEPTED) {
      return failed(Reason.RECONFIG_REFUSED);
    }
    if (kind == Kind.LEADER_ALONE || kind == Kind.LEADER_AND_ALL) {
      MemberBitSet reached =
          kind == Kind.LEADER_ALONE ? simState.inMode(Member.Mode.LEADING) : simState.synced();
      simState = ZabModel.failLeaderDuringProposal(simState, Optional.of(reconfigRequest), reached);
      return failed(Reason.OUTCOME_UNKNOWN);
    }
    return applyWrite(kind, w -> ZabModel.commitReconfig(w, reconfigRequest, lowestAckFirst));
  }

  /** Assumes the worst case: of several servers, the partitioned leader receives the request. */
  private boolean reachesDeposedLeader(
      List<String> contacts, Optional<ReconfigRequest> reconfigRequest) {
    var deposed =
        simState
            .inMode(Member.Mode.DEPOSED)
            .ordinals()
            .filter(i -> contacts.contains(address(i)))
            .findFirst();
    deposed.ifPresent(
        i -> simState = ZabModel.proposeAsDeposedLeader(simState, i, reconfigRequest));
    return deposed.isPresent();
  }

  private static String address(int ordinal) {
    return SimStateCollector.address(ServerIdMapping.DEFAULT.idOf(Role.VOTER, ordinal))
        + ":"
        + ServerLine.CLIENT_PORT;
  }

  private ReconfigRequest reconfigRequest(Action.Reconfigure action, QuorumConfig from) {
    long version = disabled.contains(Safeguard.COMPARE_AND_SET) ? -1 : from.version();
    var change = action.change();
    return change.leaving().isEmpty()
        ? new ReconfigRequest(MemberBitSet.bitOf(change.joining().getFirst().id()), true, version)
        : new ReconfigRequest(MemberBitSet.bitOf(change.leaving().first()), false, version);
  }

  private static boolean isFence(Action.Reconfigure action) {
    return action.from().servers().containsAll(action.change().joining())
        && action.change().leaving().isEmpty();
  }
}
