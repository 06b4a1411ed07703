package dev.quorate.simulation;

import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.execute.PlanExecutor;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.AdmissionResults;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ChangeSlot;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.planner.Planner;
import dev.quorate.ensemble.planner.ReconcileIntervals;
import dev.quorate.ensemble.planner.RuleCounter;
import dev.quorate.ensemble.request.Request;
import dev.quorate.ensemble.request.RequestHistory;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.PodDnsMode;
import dev.quorate.model.quorum.Revisions;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.MaintenanceWindow;
import dev.quorate.model.spec.NewHistoryRequest;
import dev.quorate.simulation.Member.Mode;
import dev.quorate.simulation.SimState.Option;
import dev.quorate.testing.Ensembles;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Deque;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntFunction;

/**
 * Runs the real planner and executor against the simulation, optionally with some safeguards
 * disabled.
 */
final class SimOperator {
  static final ResourceNames NAMES = Ensembles.three().names();

  /** The revisions of each template, with persistent and with ephemeral storage. */
  private static final Map<Integer, Revisions> REVISIONS = new ConcurrentHashMap<>();

  /** Stale reconciliations and the check of the final state return to recent states. */
  private static final int RECENT_PLANS = 4;

  private static final MaintenanceWindow DISTANT_WINDOW =
      new MaintenanceWindow("0 2 1 1 *", Duration.ofHours(1), ZoneOffset.UTC);

  private record SpecKey(
      int voters, int template, Set<Option> options, Optional<NewHistoryRequest> request) {}

  private record CachedPlan(
      SimState seen,
      SimState probed,
      MemberBitSet silent,
      Plan plan,
      QuorumView quorum,
      RequestHistory requests) {
    boolean isOf(SimState otherSeen, SimState otherProbed, MemberBitSet otherSilent) {
      return seen.equals(otherSeen) && probed.equals(otherProbed) && silent.equals(otherSilent);
    }
  }

  /**
   * The result of one reconciliation.
   *
   * @param simState the state afterwards
   * @param writes the number of attempted writes
   */
  record ReconcileResult(SimState simState, Plan plan, int writes) {}

  private static final Topology ANY_TOPOLOGY =
      new Topology(
          1,
          0,
          List.of(NAMES.serverLine(new MemberId(1), Role.VOTER)),
          true,
          1,
          Collections.emptySortedMap(),
          Security.NONE,
          Topology.StoredData.UNKNOWN,
          PodDnsMode.POD_ADDRESS);

  private final PlanExecutor planExecutor = new PlanExecutor();
  private final RuleCounter ruleCounter = new RuleCounter();
  private final Planner planner =
      ruleCounter.planner(
          this::render, new ReconcileIntervals(Duration.ofSeconds(10), Duration.ofSeconds(1)));
  private final Map<SpecKey, SpecFacts> specs = new HashMap<>();
  private final Set<Safeguard> disabled;
  private final SimUser simUser;
  private final Set<Reason> reasons = EnumSet.noneOf(Reason.class);
  private final Deque<CachedPlan> recentPlans = new ArrayDeque<>();

  /**
   * Creates an operator without manual approval.
   *
   * @param disabled the disabled safeguards
   */
  SimOperator(Set<Safeguard> disabled) {
    this(disabled, SimUser.NO_APPROVAL);
  }

  /**
   * Creates an operator.
   *
   * @param simUser the user who approves the pending steps
   */
  SimOperator(Set<Safeguard> disabled, SimUser simUser) {
    this.disabled = Set.copyOf(disabled);
    this.simUser = simUser;
  }

  private static Ensembles ensemble(SpecKey key) {
    var ensemble =
        Ensembles.of(key.voters()).observers(key.options().contains(Option.OBSERVER) ? 1 : 0);
    int settings = SimTemplate.settings(key.template());
    if (settings > 0) {
      ensemble.config("tickTime", settings == SimTemplate.FOLLOWERS_ONLY ? "1800" : "1900");
    }
    if (SimTemplate.tls(key.template()).usesTls()) {
      ensemble.memberTls();
    }
    if (SimTemplate.clientTls(key.template()) == ClientTls.OPEN) {
      ensemble.tls(false);
    }
    if (SimTemplate.auth(key.template()).servesSasl()) {
      ensemble.sasl(SimTemplate.sasl(key.template()) == AuthStage.Sasl.REQUIRED);
    }
    if (key.options().contains(Option.EPHEMERAL)) {
      ensemble.ephemeral();
    }
    if (key.options().contains(Option.STOPPED)) {
      ensemble.stopped();
    }
    addHolds(ensemble, key.options());
    key.request().ifPresent(ensemble::newHistory);
    return ensemble;
  }

  private static void addHolds(Ensembles ensemble, Set<Option> options) {
    if (options.contains(Option.AWAITS_APPROVAL)) {
      ensemble.requireApproval();
    }
    if (options.contains(Option.WINDOW_CLOSED)) {
      ensemble.windows(DISTANT_WINDOW);
    }
    if (options.contains(Option.ROLLOUT_PAUSED)) {
      ensemble.rolloutPaused();
    }
  }

  /** An ensemble with an approval is not cached, because the approval changes. */
  private SpecFacts specFacts(SimState.Spec spec, Optional<NewHistoryRequest> request) {
    var key = new SpecKey(spec.replicas(), spec.template(), spec.options(), request);
    return simUser.requiresApproval()
        ? SpecFacts.of(simUser.ensemble(ensemble(key)))
        : specs.computeIfAbsent(key, _ -> SpecFacts.of(ensemble(key).build()));
  }

  /** Returns the revisions of each template. */
  private static IntFunction<Revisions> revisions(SimState state) {
    boolean isEphemeral = state.has(Option.EPHEMERAL);
    return template ->
        REVISIONS.computeIfAbsent(
            isEphemeral ? SimTemplate.COUNT + template : template,
            _ -> renderRevisions(template, isEphemeral));
  }

  private static Revisions renderRevisions(int template, boolean isEphemeral) {
    var options = isEphemeral ? Set.of(Option.OBSERVER, Option.EPHEMERAL) : Set.of(Option.OBSERVER);
    var ensemble = ensemble(new SpecKey(1, template, options, Optional.empty())).build();
    return SimRenderer.render(ensemble, topologyOf(template)).revisions();
  }

  private static Topology topologyOf(int template) {
    return new Topology(
        ANY_TOPOLOGY.voterReplicas(),
        ANY_TOPOLOGY.observerReplicas(),
        ANY_TOPOLOGY.servers(),
        ANY_TOPOLOGY.formed(),
        ANY_TOPOLOGY.maxUnavailable(),
        ANY_TOPOLOGY.addresses(),
        new Security(
            SimTemplate.tls(template),
            SimTemplate.clientTls(template),
            SimTemplate.auth(template),
            Set.of()),
        Topology.StoredData.UNKNOWN,
        PodDnsMode.POD_ADDRESS);
  }

  private DesiredResources render(Ensemble ensemble, Topology topology) {
    var effectiveTopology =
        disabled.contains(Safeguard.SYNCED_BEFORE_RECORDED)
            ? withEarlyJoiner(ensemble, topology)
            : topology;
    return SimRenderer.render(ensemble, effectiveTopology);
  }

  private static Topology withEarlyJoiner(Ensemble ensemble, Topology topology) {
    SortedSet<MemberId> missing = new TreeSet<>(ensemble.voterIds());
    topology.servers().forEach(s -> missing.remove(s.id()));
    List<ServerLine> servers = new ArrayList<>(topology.servers());
    if (!missing.isEmpty()) {
      servers.add(NAMES.serverLine(missing.first(), Role.OBSERVER));
    }
    return new Topology(
        topology.voterReplicas(),
        0,
        servers,
        topology.formed(),
        topology.maxUnavailable(),
        Collections.emptySortedMap(),
        Security.NONE,
        Topology.StoredData.UNKNOWN,
        PodDnsMode.POD_ADDRESS);
  }

  /** Reconciles with an up-to-date view and without faults. */
  ReconcileResult reconcile(SimState simState) {
    return reconcile(simState, simState, simState, ReconcileFault.NONE, true);
  }

  /**
   * Reconciles once.
   *
   * @param cached the state when the caches were last updated
   * @param probed the state when the servers were probed
   * @param simState the state in which the plan is executed
   * @param lowestAckFirst whether the followers with the lowest IDs acknowledge first
   */
  ReconcileResult reconcile(
      SimState cached,
      SimState probed,
      SimState simState,
      ReconcileFault reconcileFault,
      boolean lowestAckFirst) {
    SimState seen = withMissingReadLive(cached, probed).withLineage(simState.lineage());
    var cachedPlan = plan(seen, probed, reconcileFault.silent());
    Plan plan = cachedPlan.plan();
    if (cachedPlan.requests().endsRequestOf(seen.lineage().requests())
        && !seen.recordedHistory().equals(simState.recordedHistory())) {
      // Like the real operator, which reads the membership again before it ends a request.
      return new ReconcileResult(simState, plan, 0);
    }
    var writer =
        new SimWriter(
            new SimWriter.Observation(seen, probed.term(), revisions(seen), cachedPlan.quorum()),
            simState.withLineage(simState.lineage().withRequests(cachedPlan.requests())),
            reconcileFault,
            disabled,
            lowestAckFirst);
    var executionResult = planExecutor.execute(plan, writer);
    SimState after = writer.simState();
    boolean writesStatus =
        executionResult.failure().isEmpty() || reconcileFault.equals(ReconcileFault.NONE);
    boolean isFormed =
        plan.formedVersion().isPresent()
            || (after.formedInStatus() && plan.stage().reason() != Reason.EPHEMERAL_DATA_LOST);
    reasons.add(plan.stage().reason());
    plan.blockers().forEach(blocker -> reasons.add(blocker.reason()));
    return new ReconcileResult(
        writesStatus && after.desiredVoters() > 0 ? after.withFormedInStatus(isFormed) : after,
        plan,
        writer.writes());
  }

  /**
   * Reuses a recent plan, because all faults of a reconciliation are tried with the same one. With
   * manual approval it plans again, because the user may have approved in between.
   */
  private CachedPlan plan(SimState seen, SimState probed, MemberBitSet silent) {
    if (simUser.requiresApproval()) {
      return computePlan(seen, probed, silent);
    }
    for (var recent : recentPlans) {
      if (recent.isOf(seen, probed, silent)) {
        return recent;
      }
    }
    if (recentPlans.size() == RECENT_PLANS) {
      recentPlans.removeLast();
    }
    recentPlans.addFirst(computePlan(seen, probed, silent));
    return recentPlans.getFirst();
  }

  /** Returns what the operator observes if its caches are current and all members respond. */
  ObservedState observe(SimState state) {
    return new SimStateCollector(state, state, MemberBitSet.NONE, this::quorumView)
        .collect(specFacts(state.spec(), state.spec().request()), revisions(state));
  }

  private CachedPlan computePlan(SimState seen, SimState probed, MemberBitSet silent) {
    var requested = specFacts(seen.spec(), seen.spec().request());
    var state =
        new SimStateCollector(seen, probed, silent, this::quorumView)
            .collect(requested, revisions(seen));
    var annotated = seen.spec().request().map(request -> annotation(request, state.now()));
    var requests = seen.lineage().requests().update(annotated.stream().toList(), state);
    boolean isInEffect =
        annotated
            .flatMap(requests::find)
            .filter(request -> RequestHistory.isInEffect(request, state))
            .isPresent();
    var effective =
        seen.spec()
            .request()
            .filter(_ -> isInEffect)
            .or(() ->
                requests
                    .findWithdrawnTooLate(annotated.stream().toList(), state)
                    .map(Lineage::markerOf)
                    .map(SimAdministrator::parse));
    var ensemble = specFacts(seen.spec(), effective).ensemble();
    Plan plan =
        planner.plan(
            ensemble,
            simUser.state(state),
            changeSlot(seen),
            RecentObservations.NONE,
            dryRun(seen));
    simUser.observe(plan);
    List<Action> actions = new ArrayList<>(plan.actions());
    if (disabled.contains(Safeguard.RECORDED_BEFORE_VOTE)) {
      actions.sort(
          Comparator.comparing(a ->
              a instanceof Action.Apply(var o)
                  && o.getMetadata().getName().endsWith("-membership")));
    }
    if (disabled.contains(Safeguard.LEADER_LAST)) {
      actions.replaceAll(a -> highestFirst(lowestFirst(a, seen), seen));
    }
    if (disabled.contains(Safeguard.ONE_RESTART)
        && plan.stage().reason() == Reason.MEMBERS_NOT_READY) {
      seen.outdated().ordinals().limit(1).forEach(i -> actions.add(eviction(i, seen)));
    }
    var changed =
        new Plan(
            plan.outcome(),
            plan.stage(),
            actions,
            plan.blockers(),
            plan.health(),
            plan.revisions(),
            plan.formedVersion(),
            plan.pendingSteps(),
            plan.requeueDelay(),
            plan.rejectionPolicy());
    return new CachedPlan(
        seen,
        probed,
        silent,
        changed,
        state.quorum(),
        requests.afterPlanning(plan, state, ensemble.voters() > 1));
  }

  private static ChangeSlot changeSlot(SimState state) {
    return state.has(Option.NO_CHANGE_SLOT)
        ? new ChangeSlot.Queued(1, List.of("ns/other"), true)
        : ChangeSlot.granted();
  }

  private static AdmissionResults dryRun(SimState state) {
    return state.has(Option.NEW_POD_REJECTED)
        ? AdmissionResults.NONE.withPodRejection(Blocker.of(Reason.POD_REFUSED, "simulated"))
        : AdmissionResults.NONE;
  }

  private static Request annotation(NewHistoryRequest request, Instant now) {
    return request.backup().isPresent()
        ? new Request(
            Request.Kind.RESTORE,
            request.marker().substring(NewHistoryRequest.restoreMarker("").length()),
            Request.State.WAITING,
            now)
        : new Request(Request.Kind.RECOVERY, request.marker(), Request.State.WAITING, now);
  }

  private static Action lowestFirst(Action action, SimState seen) {
    return action instanceof Action.EvictPod
        ? eviction(seen.outdated().ordinals().findFirst().orElseThrow(), seen)
        : action;
  }

  private static Action.EvictPod eviction(int ordinal, SimState seen) {
    var id = ServerIdMapping.DEFAULT.idOf(Role.VOTER, ordinal);
    var uid = seen.member(ordinal).pod().orElseThrow().uid();
    return new Action.EvictPod(
        id, NAMES.pod(id), Integer.toString(uid), "1", false, false, "first");
  }

  private static Action highestFirst(Action action, SimState seen) {
    if (!(action instanceof Action.Reconfigure r) || r.change().leaving().isEmpty()) {
      return action;
    }
    var surplus =
        MemberBitSet.of(r.from().voters()).minus(MemberBitSet.first(seen.desiredVoters()));
    MemberId highest = surplus.ids().last();
    return new Action.Reconfigure(
        highest, MembershipChange.leave(highest), r.from(), r.contacts(), r.message());
  }

  private QuorumView quorumView(Collection<ObservedMember> members, SimState servers) {
    var view = QuorumView.of(NAMES, members);
    if (!disabled.contains(Safeguard.SYNCED_BEFORE_VOTE) || !view.isAvailable()) {
      return view;
    }
    SortedSet<MemberId> joinable = new TreeSet<>();
    members.stream()
        .filter(m -> m.pod().isPresent())
        .map(ObservedMember::id)
        .filter(id -> view.config().ifKnown().orElseThrow().server(id).isEmpty())
        .forEach(joinable::add);
    return new QuorumView(
        view.leader(), view.config(), view.synced(), joinable, view.observing(), view.external());
  }

  /** Returns the reasons of all stages and blockers that the planner has reached. */
  Set<Reason> reasons() {
    return reasons;
  }

  /** Returns how often each planning rule has decided a plan. */
  Map<String, Long> ruleCounts() {
    return ruleCounter.counts();
  }

  Set<Safeguard> disabled() {
    return disabled;
  }

  /** Like the real operator, reads objects that are missing from the cache from the API server. */
  private static SimState withMissingReadLive(SimState cached, SimState live) {
    SimState seen =
        cached.password() < 0 && live.password() >= 0 ? cached.withOtherPassword() : cached;
    if (cached.membership().isEmpty()) {
      seen = seen.withMembership(live.membership());
    }
    if (cached.replicas().isEmpty()) {
      seen = seen.withStatefulSet(live.statefulSet());
      for (int i = 0; i < live.members().size(); i++) {
        var pvc = live.member(i).pvc();
        seen = seen.change(i, m -> m.with(pvc));
      }
    }
    return seen;
  }

  /** Whether the operator reports the ensemble as ready and writes nothing. */
  boolean isIdle(SimState simState) {
    var result = reconcile(simState);
    return result.writes() == 0
        && result.simState().equals(simState)
        && Set.of(Reason.ENSEMBLE_READY, Reason.RECOVERY_REFUSED)
            .contains(result.plan().stage().reason())
        && simState.inMode(Mode.DOWN).and(simState.committed().voters()).isEmpty();
  }
}
