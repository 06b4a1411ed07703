package dev.quorate.ensemble.status;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.ExecutionResult.Failure;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.Stage;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.state.health.MemberHealth;
import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Generates random reconciliation summaries, including plans that the planner would never produce.
 * The same seed gives the same sequence.
 */
@SuppressWarnings("EnumOrdinal") // the order does not matter for a random choice
final class RandomReconcileSummaries {
  private static final List<Integer> SIZES = List.of(1, 3, 5);

  private final Random random;

  RandomReconcileSummaries(long seed) {
    random = new Random(seed);
  }

  ReconcileSummary next() {
    int voters = SIZES.get(random.nextInt(SIZES.size()));
    var states = states(voters);
    if (random.nextInt(8) == 0) {
      return ReconcileSummaries.invalidSpec(
          states, new Violation("spec.replicas", text(), "write 3"));
    }
    var ensemble = ensemble(random.nextInt(6) == 0 ? 3 : voters);
    var state = states.build();
    var summary = ReconcileSummaries.planned(ensemble, state, warnings());
    return random.nextInt(3) == 0 ? withAnyPlan(summary, state) : withAnyFailure(summary);
  }

  private Ensemble ensemble(int voters) {
    var ensemble = Ensembles.of(voters);
    return (random.nextInt(10) == 0 ? ensemble.paused() : ensemble).build();
  }

  private SpecWarning[] warnings() {
    var reasons = List.of(Reason.SPEC_WARNING, Reason.EPHEMERAL_STORAGE, Reason.UNKNOWN_CONFIG);
    return random
        .ints(Math.max(0, random.nextInt(5) - 2), 0, reasons.size())
        .mapToObj(i -> new SpecWarning(reasons.get(i), "spec.field", text()))
        .toArray(SpecWarning[]::new);
  }

  private ObservedStates states(int voters) {
    var states =
        switch (random.nextInt(6)) {
          case 0 -> ObservedStates.justCreated(voters);
          case 1 -> ObservedStates.starting(voters);
          default -> ObservedStates.healthy(voters);
        };
    int changes = random.nextInt(voters + 1);
    for (int i = 0; i < changes; i++) {
      change(states, 1 + random.nextInt(voters));
    }
    long load = random.nextInt();
    // A large tree is more than load: it can hold a change (TimeoutGateTest).
    long znodes = load % 50_000;
    return states.load(
        1,
        new Load(
            load,
            load,
            load,
            OptionalLong.of(load),
            load,
            znodes,
            load,
            load,
            OptionalLong.empty(),
            0));
  }

  private void change(ObservedStates states, int id) {
    switch (random.nextInt(16)) {
      case 0 -> states.unreachable(id);
      case 1 -> states.electing(id);
      case 2 -> states.syncing(id);
      case 3 -> states.podMissing(id);
      case 4 -> states.pending(id, text());
      case 5 -> states.imageUnavailable(id, text());
      case 6 -> states.crashLooping(id, 10, random.nextInt(9));
      case 7 -> states.podFailed(id, text());
      case 8 -> states.terminating(id);
      case 9 -> states.readyButUnreachable(id);
      case 10 -> states.podNotReady(id);
      case 11 -> states.revision(id, "0ld0ld0ld0");
      case 12 -> states.version(id, "3.9.4");
      case 13 -> states.alsoLeads(id);
      case 14 -> states.exited(id, 47);
      default -> states.committed(1, 2, 3);
    }
  }

  private ReconcileSummary withAnyFailure(ReconcileSummary.Planned summary) {
    if (summary.plan().actions().isEmpty() || random.nextInt(4) > 0) {
      return summary;
    }
    var actions = summary.plan().actions();
    var action = actions.get(random.nextInt(actions.size()));
    return new ReconcileSummary.Planned(
        summary.validated(),
        summary.state(),
        summary.plan(),
        new ExecutionResult(List.of(), failure(action)));
  }

  private Optional<Failure> failure(Action action) {
    return Optional.of(
        new Failure(
            action, random.nextBoolean() ? Reason.API_REFUSED : Reason.SITUATION_CHANGED, text()));
  }

  /**
   * Uses an arbitrary plan, because the status must not claim more than the observed state
   * supports, whatever the planner says.
   */
  private ReconcileSummary withAnyPlan(ReconcileSummary.Planned summary, ObservedState state) {
    SortedMap<MemberId, MemberHealth> health = new TreeMap<>();
    state
        .members()
        .keySet()
        .forEach(id -> health.put(id, new MemberHealth(id, memberReason(), text())));
    List<Blocker> blockers = new ArrayList<>();
    for (int i = random.nextInt(3); i > 0; i--) {
      blockers.add(Blocker.of(anyReason(), text()));
    }
    var plan =
        new Plan(
            Plan.Outcome.RULES_EVALUATED,
            new Stage(random.nextBoolean() ? Reason.ENSEMBLE_READY : anyReason(), text()),
            List.of(),
            blockers,
            health,
            random.nextInt(4) == 0 ? Optional.empty() : ObservedStates.REVISIONS,
            random.nextBoolean() ? Optional.of("100000000") : Optional.empty(),
            Probed.known(Optional.empty()),
            Duration.ofSeconds(1),
            Plan.RejectionPolicy.STOP);
    return new ReconcileSummary.Planned(summary.validated(), state, plan, ExecutionResult.none());
  }

  private Reason anyReason() {
    return Reason.values()[random.nextInt(Reason.values().length)];
  }

  private Reason memberReason() {
    return random.nextBoolean()
        ? Reason.MEMBER_SYNCED
        : MemberState.values()[random.nextInt(MemberState.values().length)].reason();
  }

  private String text() {
    return random.nextInt(10) == 0 ? "ä long ünicode text → ".repeat(200) : "some reason";
  }
}
