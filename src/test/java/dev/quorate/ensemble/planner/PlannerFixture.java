package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.AdmissionResults;
import dev.quorate.ensemble.plan.ChangeSlot;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.planner.adjust.RuleEvaluator;
import dev.quorate.ensemble.planner.policy.DisruptionPolicy;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.quorum.Revisions;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the real planner with the real desired resources, and describes its next steps as short
 * strings.
 */
public final class PlannerFixture {
  private static final MemberScripts SCRIPTS = MemberScripts.fromClasspath();
  private static final int OBSERVER_ID_OFFSET = 100;

  private final List<Topology> rendered = new ArrayList<>();
  private final Planner planner;

  public PlannerFixture() {
    this(DecisionOrder.DISRUPTION_POLICY);
  }

  PlannerFixture(DisruptionPolicy disruptionPolicy) {
    this(new RuleEvaluator(DecisionOrder.RULES, DecisionOrder.ADJUSTMENTS, disruptionPolicy));
  }

  PlannerFixture(RuleEvaluator evaluator) {
    planner =
        new Planner(
            (ensemble, topology) -> {
              rendered.add(topology);
              return Renderings.of(ensemble, topology, SCRIPTS);
            },
            new ReconcileIntervals(Duration.ofSeconds(10), Duration.ofSeconds(1)),
            evaluator);
  }

  public static Revisions revisions(Ensemble ensemble) {
    return Renderings.of(ensemble, Topologies.formed(ensemble), SCRIPTS).revisions();
  }

  /** Plans after setting all pods to the desired revision. */
  public Plan plan(Ensemble ensemble, ObservedStates states) {
    var current = revisions(ensemble);
    states.revision(current.voters());
    IntStream.rangeClosed(1, 3)
        .forEach(
            n -> states.revisionOfPod(OBSERVER_ID_OFFSET + n, current.observers().orElse("none")));
    return planner.plan(ensemble, states.build());
  }

  /** Plans with the pod revisions as given in {@code states}. */
  public Plan planWithActualRevisions(Ensemble ensemble, ObservedStates states) {
    return planner.plan(ensemble, states.build());
  }

  public Plan plan(Ensemble ensemble, ObservedState state) {
    return planner.plan(ensemble, state);
  }

  Plan plan(Ensemble ensemble, ObservedState state, RecentObservations recentObservations) {
    return plan(ensemble, state, ChangeSlot.granted(), recentObservations);
  }

  Plan plan(Ensemble ensemble, ObservedState state, ChangeSlot slot, RecentObservations recent) {
    return planner.plan(ensemble, state, slot, recent);
  }

  Plan plan(Ensemble ensemble, ObservedState state, ChangeSlot slot, AdmissionResults admission) {
    return planner.plan(ensemble, state, slot, RecentObservations.NONE, admission);
  }

  /**
   * Describes the disruptive actions and the blockers, after setting all pods to the desired
   * revision.
   */
  public List<String> nextSteps(Ensemble ensemble, ObservedStates states) {
    return describeSteps(plan(ensemble, states));
  }

  /** Describes the disruptive actions and the blockers, with the pod revisions as given. */
  public List<String> nextStepsWithActualRevisions(Ensemble ensemble, ObservedStates states) {
    return describeSteps(planWithActualRevisions(ensemble, states));
  }

  public List<String> nextSteps(Ensemble ensemble, ObservedState state) {
    return describeSteps(planner.plan(ensemble, state));
  }

  List<String> nextSteps(Ensemble ensemble, ObservedState state, RecentObservations recent) {
    return describeSteps(plan(ensemble, state, recent));
  }

  List<String> nextSteps(Ensemble ensemble, ObservedState state, AdmissionResults admission) {
    return describeSteps(plan(ensemble, state, ChangeSlot.granted(), admission));
  }

  /** Like {@link #nextSteps}, after a first reconciliation has stored its member records. */
  List<String> nextStepsAfterRecording(
      Ensemble ensemble, ObservedStates states, RecentObservations recent) {
    plan(ensemble, states);
    plan(ensemble, states.build(), recent);
    return nextSteps(
        ensemble, states.memberRecords(lastTopology().data().memberRecords()).build(), recent);
  }

  private static List<String> describeSteps(Plan plan) {
    return Stream.concat(
            plan.actions().stream().filter(Action::isDisruptive).map(PlannerFixture::describe),
            plan.blockers().stream()
                .map(b -> "wait for " + b.reason() + b.member().map(m -> " " + m).orElse("")))
        .toList();
  }

  private static String describe(Action action) {
    return switch (action) {
      case Action.DeletePod d -> "delete " + d.pod();
      case Action.EvictPod e -> "evict " + e.pod();
      case Action.ReplaceVolumes r ->
          "delete %s and its volumes through %s".formatted(r.pod(), r.contacts());
      case Action.Reconfigure r when r.change().leaving().isEmpty() ->
          "join " + r.change().joining().getFirst().render() + " through " + r.contacts();
      case Action.Reconfigure r -> "leave " + r.change().leaving() + " through " + r.contacts();
      case Action.AddPod a -> "make %d pods".formatted(a.statefulSet().getSpec().getReplicas());
      case Action.RemovePods r ->
          "keep %d pods, not %s%s"
              .formatted(
                  r.statefulSet().getSpec().getReplicas(),
                  r.members(),
                  r.fence().map(fence -> ", once " + describe(fence)).orElse(""));
      case Action.GrowClaim g -> "grow %s to %s".formatted(g.pvc(), g.to());
      case Action.StopMembers s -> "stop " + s.statefulSet().getMetadata().getName();
      case Action.BeginHistory b ->
          "%d pods for %s"
              .formatted(
                  b.statefulSet().getSpec().getReplicas(),
                  b.membership().getData().get(RecordKeys.SERVERS));
      case Action.OrphanPods o -> "replace %s".formatted(o.statefulSet());
      default -> action.toString();
    };
  }

  /** Returns the topology from which the objects of the last plan were rendered. */
  Topology lastTopology() {
    return rendered.getLast();
  }

  public List<String> configuredServers() {
    return lastTopology().servers().stream().map(s -> s.id() + " " + s.role().keyword()).toList();
  }
}
