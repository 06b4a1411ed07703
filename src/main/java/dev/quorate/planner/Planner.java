package dev.quorate.planner;

import dev.quorate.desired.CertificateSecrets;
import dev.quorate.desired.DesiredResources;
import dev.quorate.facts.ObservedState;
import dev.quorate.health.Formation;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Reason;
import dev.quorate.model.Topology;
import dev.quorate.plan.Blocker;
import dev.quorate.plan.ChangeSlot;
import dev.quorate.plan.Plan;
import dev.quorate.plan.PlanInput;
import dev.quorate.plan.PlanningRule;
import dev.quorate.plan.Recent;
import dev.quorate.planner.handover.Handover;
import dev.quorate.planner.handover.HandoverRule;
import dev.quorate.planner.membership.AddRule;
import dev.quorate.planner.membership.BackupTrial;
import dev.quorate.planner.membership.DriftRule;
import dev.quorate.planner.membership.ForeignRule;
import dev.quorate.planner.membership.ForeignVoterRule;
import dev.quorate.planner.membership.NameConflictCheck;
import dev.quorate.planner.membership.RecoverRule;
import dev.quorate.planner.membership.RemoveRule;
import dev.quorate.planner.membership.SoughtAddresses;
import dev.quorate.planner.membership.StopRule;
import dev.quorate.planner.membership.TopologyDecision;
import dev.quorate.planner.membership.UnreadableServers;
import dev.quorate.planner.move.MoveRule;
import dev.quorate.planner.preview.ApprovalQuestion;
import dev.quorate.planner.preview.Preview;
import dev.quorate.planner.quorum.FormRule;
import dev.quorate.planner.quorum.HealRule;
import dev.quorate.planner.quorum.NoQuorumRule;
import dev.quorate.planner.quorum.OrphanRule;
import dev.quorate.planner.quorum.RestoreCheck;
import dev.quorate.planner.repair.RepairRule;
import dev.quorate.planner.repair.ReplaceRule;
import dev.quorate.planner.restart.EvictionPause;
import dev.quorate.planner.restart.RollRule;
import dev.quorate.planner.tls.CertificateRule;
import dev.quorate.planner.volume.AutomaticGrowth;
import dev.quorate.planner.volume.ClaimTemplates;
import dev.quorate.planner.volume.TemplateClassRule;
import dev.quorate.planner.volume.VolumeClassRule;
import dev.quorate.planner.volume.VolumeRule;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Stream;

/**
 * Decides what one pass does.
 *
 * <ol>
 *   <li>Who is listed, and has the ensemble formed? Everything else follows from these two.
 *   <li>Objects that disturb nobody are brought to what they should be, in every pass.
 *   <li>The rules are asked in order; the first that wants a disruptive action gets exactly one,
 *       the first that waits ends the questions.
 *   <li>Before a member that serves is disturbed for a change, {@link Consent} is asked.
 * </ol>
 *
 * <p>Properties: at most one disruptive action per plan (I1); a fact that is unknown blocks what
 * depends on it (I2); nothing destructive depends on status (I11); equal input gives an equal plan
 * (I12).
 */
public final class Planner {
  private static final List<PlanningRule> RULES =
      Stream.<PlanningRule>of(
              new HandoverRule(),
              new StopRule(),
              new FormRule(),
              new RecoverRule(),
              new NoQuorumRule(),
              new TemplateClassRule(),
              new PasswordRule(),
              new ReplaceRule(),
              new RepairRule(),
              new MoveRule(),
              new HealRule(),
              new OrphanRule(),
              new ForeignVoterRule(new AddRule()),
              new RemoveRule(),
              new RollRule(),
              new AddRule(),
              new DriftRule(),
              new VolumeRule(),
              new SuperuserRule(),
              new CertificateRule(),
              new ForeignRule(),
              new VolumeClassRule(),
              RecoverRule::unneeded,
              BackupTrial::outcome,
              RestoreCheck::skipped)
          .map(PasswordRule::unlessRefused)
          .toList();
  private static final Preview PREVIEW = new Preview(RULES);

  /** What may object to a step that begins, in this order. */
  static final Consent CONSENT =
      new Consent(
          List.of(
              SuperuserRule::objection,
              CertificateRule::objection,
              new ApprovalQuestion(PREVIEW)::objection,
              WindowQuestion::objection,
              SlotQuestion::objection));

  private final BiFunction<Ensemble, Topology, DesiredResources> render;
  private final PassIntervals intervals;
  private final RuleEvaluation evaluation;

  /**
   * @param render the desired objects for a decided topology
   */
  public Planner(BiFunction<Ensemble, Topology, DesiredResources> render, PassIntervals intervals) {
    this(render, intervals, CONSENT);
  }

  Planner(
      BiFunction<Ensemble, Topology, DesiredResources> render,
      PassIntervals intervals,
      Consent consent) {
    this.render = render;
    this.intervals = intervals;
    this.evaluation = new RuleEvaluation(RULES, consent);
  }

  /** For a cluster that shares its operator with no other. */
  public Plan plan(Ensemble ensemble, ObservedState state) {
    return plan(ensemble, state, ChangeSlot.mine());
  }

  /**
   * @param slot whether this cluster may be changed now, beside others
   */
  public Plan plan(Ensemble ensemble, ObservedState state, ChangeSlot slot) {
    return plan(ensemble, state, slot, Recent.NOTHING);
  }

  /** The same for one that has been looked at for a while. */
  public Plan plan(Ensemble wanted, ObservedState state, ChangeSlot slot, Recent recent) {
    var ensemble = ThirdVoter.first(wanted, state);
    var formation = Formation.of(state);
    var topology = TopologyDecision.decide(ensemble, state, formation);
    var builder = new PlanBuilder(ensemble, state, formation, topology, intervals);
    if (ensemble.paused()) {
      return builder.paused();
    }
    var handover = Handover.before(ensemble, state);
    if (handover.isPresent()) {
      return builder.preparing(handover.get());
    }
    if (topology.isEmpty()) {
      return builder.blocked(
          List.of(
              Blocker.of(
                  Reason.MEMBERSHIP_UNKNOWN,
                  "ConfigMap %s cannot be read as a list of members; nothing is changed until a leader"
                          .formatted(ensemble.names().membership())
                      + " can be asked, or the ConfigMap is corrected")));
    }
    var restore = RestoreCheck.conflict(ensemble, state, formation);
    if (!restore.isEmpty()) {
      return builder.blocked(restore);
    }
    var unreadable = UnreadableServers.blockers(ensemble, state);
    if (!unreadable.isEmpty()) {
      return builder.blocked(unreadable);
    }
    var desired = render.apply(ensemble, topology.get());
    var conflicts = NameConflictCheck.conflicts(ensemble, state, needed(ensemble, state, desired));
    if (!conflicts.isEmpty()) {
      return builder.blocked(conflicts);
    }
    var sought = SoughtAddresses.of(ensemble, state);
    if (!sought.isEmpty()) {
      return builder.blocked(sought);
    }
    var input =
        new PlanInput(
            ensemble,
            state,
            formation,
            topology.get(),
            desired,
            builder.health(),
            slot,
            recent.compared());
    var otherVolumes = otherVolumes(input);
    if (!otherVolumes.isEmpty()) {
      return builder.blocked(otherVolumes);
    }
    return decide(input, builder, recent);
  }

  private Plan decide(PlanInput input, PlanBuilder builder, Recent recent) {
    var result = evaluation.of(input);
    var pause = EvictionPause.why(input, result, recent);
    var decided = result.takesVote() || pause.isPresent() ? withoutEvictions(input) : input;
    var plan = builder.decided(decided, result).foreseeing(PREVIEW.of(decided));
    return AutomaticGrowth.beside(pause.map(plan::noting).orElse(plan), input, recent);
  }

  /** What must be nobody else's; the StatefulSet of a former operator is replaced. */
  private static List<HasMetadata> needed(
      Ensemble ensemble, ObservedState state, DesiredResources desired) {
    List<HasMetadata> needed = new ArrayList<>(desired.inApplyOrder());
    needed.removeAll(desired.ofVoters());
    if (Handover.isPending(ensemble, state)) {
      needed.remove(desired.voters());
    }
    if (ensemble.tls().isPresent()) {
      needed.addAll(CertificateSecrets.named(ensemble));
    }
    return needed;
  }

  /** Who was evicted while another one leaves would be the second that is away. */
  private PlanInput withoutEvictions(PlanInput input) {
    var topology = input.topology().withoutEvictions();
    return new PlanInput(
        input.ensemble(),
        input.state(),
        input.formation(),
        topology,
        render.apply(input.ensemble(), topology),
        input.health(),
        input.slot(),
        input.compared());
  }

  /** When nothing can be decided: the members are told of, and nothing is done. */
  public Plan undecided(Ensemble ensemble, ObservedState state, String why) {
    return new PlanBuilder(ensemble, state, Formation.of(state), Optional.empty(), intervals)
        .blocked(List.of(Blocker.of(Reason.UNEXPECTED_ERROR, why)));
  }

  /** Not even the pods' template may be applied then: it would start them without their data. */
  private static List<Blocker> otherVolumes(PlanInput input) {
    return ClaimTemplates.all(input)
        .flatMap(templates -> templates.otherVolumes().stream())
        .map(text -> Blocker.of(Reason.VOLUME_CHANGE_REFUSED, text))
        .toList();
  }
}
