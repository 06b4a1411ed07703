package dev.quorate.ensemble.planner;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.PendingSteps;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.JoinQueue;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerIdMapping;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * A fake ensemble that executes planned actions as a real one would: a pod terminates, and its
 * replacement starts, syncs and serves. The planner also runs between these phases. The plan is
 * approved once.
 */
public final class FakeEnsemble {
  private static final ResourceNames NAMES = Ensembles.three().names();

  private final PlannerFixture steps = new PlannerFixture();
  private final Ensembles desired;
  private final ObservedStates states;
  private final List<String> startedSteps = new ArrayList<>();
  private final SortedMap<MemberId, ServerLine> lines = new TreeMap<>();
  private Optional<PendingSteps> publishedSteps = Optional.empty();
  private long version = 20;
  private int leader;

  /**
   * Creates the ensemble.
   *
   * @param desired the spec
   * @param states the initial state
   */
  public FakeEnsemble(Ensembles desired, ObservedStates states) {
    this.desired = desired;
    this.states = states;
    var quorum = states.build().quorum();
    leader = quorum.knownLeader().orElseThrow().value();
    quorum.config().ifKnown().orElseThrow().servers().forEach(s -> lines.put(s.id(), s));
  }

  /** Returns the steps that are published before the approval. */
  public PendingSteps previewSteps() {
    reconcile(desired.requireApproval().build());
    return publishedSteps.orElseThrow();
  }

  /**
   * Approves the plan, executes it, and returns the operations in the order in which they started.
   */
  public List<String> approveAndExecute() {
    var ensemble = desired.requireApproval(previewSteps().hash()).build();
    for (var plan = reconcile(ensemble); !plan.isSteadyState(); plan = reconcile(ensemble)) {
      var blockers = plan.blockers();
      var action =
          plan.actions().stream()
              .filter(Action::isDisruptive)
              .findFirst()
              .orElseThrow(() -> new IllegalStateException("waits: " + blockers));
      execute(ensemble, action);
    }
    return startedSteps;
  }

  private Plan reconcile(Ensemble ensemble) {
    states.publishedPlan(publishedSteps.map(a -> a.outline().lines()).orElse(List.of()));
    var plan = steps.planWithActualRevisions(ensemble, states);
    if (!states.build().memberRecords().joinQueue().equals(JoinQueue.EMPTY)) {
      // The next member starts only after the routine update of the membership ConfigMap.
      states.memberRecords(steps.lastTopology().data().memberRecords());
      plan = steps.planWithActualRevisions(ensemble, states);
    }
    if (plan.pendingSteps()
        instanceof Probed.Known<Optional<PendingSteps>>(Optional<PendingSteps> pendingSteps)) {
      publishedSteps = pendingSteps;
    }
    return plan;
  }

  private void execute(Ensemble ensemble, Action action) {
    switch (action) {
      case Action.EvictPod a -> {
        startedSteps.add("Restart " + a.pod());
        restart(ensemble, a.member());
      }
      case Action.ReplaceVolumes a -> {
        states.emptyPvc(member(a.pod()).value());
        restart(ensemble, member(a.pod()));
      }
      case Action.AddPod a -> {
        startedSteps.add("Add " + NAMES.pod(a.member()));
        scale(a.member().role(), a.statefulSet().getSpec().getReplicas());
        a.membership().ifPresent(map -> states.memberRecords(MemberRecords.parse(map.getData())));
        start(ensemble, a.member());
      }
      case Action.RemovePods a -> {
        scale(a.members().getFirst().role(), a.statefulSet().getSpec().getReplicas());
        a.members().forEach(id -> states.podMissing(id.value()));
      }
      case Action.Reconfigure a -> reconfigure(a);
      default -> throw new IllegalArgumentException(action.toString());
    }
  }

  private void scale(Role role, int pods) {
    if (role == Role.OBSERVER) {
      states.observerReplicas(pods);
    } else {
      states.replicas(pods);
    }
  }

  /** No other disruption may start while the member is down. */
  private void restart(Ensemble ensemble, MemberId id) {
    if (id.value() == leader && lines.keySet().stream().anyMatch(i -> isOtherVoter(i, id))) {
      leader = lines.keySet().stream().filter(i -> isOtherVoter(i, id)).findFirst().get().value();
      states.leader(leader);
    }
    states.terminating(id.value());
    assertNoDisruption(ensemble);
    start(ensemble, id);
  }

  private static boolean isOtherVoter(MemberId one, MemberId other) {
    return one.role() == Role.VOTER && !one.equals(other);
  }

  private void start(Ensemble ensemble, MemberId id) {
    states.podMissing(id.value()).change(id.value(), m -> m.requests = PodFacts.UserRequests.NONE);
    var revisions = PlannerFixture.revisions(ensemble);
    states.revision(id.value(), revisions.forMember(id).orElseThrow()).syncing(id.value());
    assertNoDisruption(ensemble);
    if (id.value() == leader) {
      states.leader(leader);
    } else {
      states.synced(id.value());
    }
  }

  private void assertNoDisruption(Ensemble ensemble) {
    var actions = reconcile(ensemble).actions().stream().filter(Action::isDisruptive).toList();
    if (!actions.isEmpty()) {
      throw new IllegalStateException("does not wait, but " + actions);
    }
  }

  private void reconfigure(Action.Reconfigure change) {
    change
        .change()
        .leaving()
        .forEach(id -> {
          boolean replaced = states.build().member(id).pod().orElseThrow().userRequests().replace();
          startedSteps.add((replaced ? "Replace " : "Remove ") + NAMES.pod(id));
          lines.remove(id);
        });
    change.change().joining().forEach(line -> lines.put(line.id(), line));
    version++;
    states.committed(new QuorumConfig(version << 32, List.copyOf(lines.values())));
    if (!lines.containsKey(new MemberId(leader))) {
      leader = lines.firstKey().value();
      states.leader(leader);
    }
  }

  private static MemberId member(String pod) {
    int ordinal = Integer.parseInt(pod.substring(pod.lastIndexOf('-') + 1));
    return ServerIdMapping.DEFAULT.idOf(
        pod.contains("observer") ? Role.OBSERVER : Role.VOTER, ordinal);
  }

  ObservedState finalState() {
    return states.build();
  }
}
