package dev.quorate.scenario.campaign;

import dev.quorate.scenario.campaign.CampaignSpec.Feature;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Something that users or failures do to an ensemble. {@link CampaignRun} performs it. */
@SuppressWarnings("ImmutableEnumChecker") // The functions have no state.
public enum CampaignStep {
  SCALE_UP(spec -> spec.voters() < 5, 0, spec -> spec.withVoters(spec.voters() + 2)),
  SCALE_DOWN(
      spec -> spec.voters() > (spec.isPersistent() ? 1 : 3),
      0,
      spec -> spec.withVoters(spec.voters() - 2)),
  TOGGLE_OBSERVER(_ -> true, 0, spec -> spec.toggle(Feature.OBSERVER)),
  TOGGLE_TLS(CampaignSpec::canRestart, 3, spec -> spec.toggle(Feature.TLS)),
  TOGGLE_SASL(CampaignSpec::canRestart, 3, spec -> spec.toggle(Feature.SASL)),
  TOGGLE_SETTING(CampaignSpec::canRestart, 1, spec -> spec.toggle(Feature.SETTING)),
  INVALID_EDIT(Kind.OVERLAPS, _ -> true, 0),
  MISSING_IMAGE(Kind.FAULT, CampaignSpec::isRedundant, 1),
  PAUSE(Kind.OVERLAPS, _ -> true, 0),
  STOP(Kind.ALONE, CampaignSpec::isPersistent, 0),
  RESTART_COMMAND(Kind.OVERLAPS, CampaignSpec::canRestart, 2),
  REPLACE_COMMAND(Kind.ALONE, CampaignSpec::isRedundant, 1),
  RESTORE_COMMAND(Kind.ALONE, _ -> true, 0),
  KILL_OPERATOR(Kind.OVERLAPS, _ -> true, 0),
  STALE_CACHE(Kind.OVERLAPS, _ -> true, 0),
  LOSE_STATUS(Kind.OVERLAPS, _ -> true, 0),
  RECREATE_ORPHANED(Kind.ALONE, _ -> true, 0),
  RECREATE_FROM_PVCS(Kind.ALONE, CampaignSpec::isPersistent, 0),
  KILL_LEADER(Kind.OVERLAPPING_FAULT, _ -> true, 0),
  FREEZE_MEMBER(Kind.FAULT, CampaignSpec::isRedundant, 0),
  FREEZE_TWO_MEMBERS(Kind.FAULT, spec -> spec.members() > 3, 0),
  FREEZE_MAJORITY(Kind.FAULT, _ -> true, 0),
  LOSE_MEMBER_DATA(Kind.FAULT, CampaignSpec::isRedundant, 0),
  CORRUPT_DATA(Kind.FAULT, CampaignSpec::isPersistent, 0),
  TRUNCATE_LOG(Kind.FAULT, CampaignStep::hasSpareVolume, 0),
  FLIP_BIT(Kind.FAULT, CampaignStep::hasSpareVolume, 0),
  PARTITION_FOLLOWERS(Kind.FAULT, spec -> spec.voters() == 3, 1),
  LOSE_MAJORITY(Kind.FAULT, CampaignSpec::isRedundant, 0),
  LOSE_ALL_DATA(Kind.FAULT, _ -> true, 0),
  CRASH_LAST_COPY(Kind.FAULT, spec -> !spec.isPersistent() && spec.isRedundant(), 0),
  CRASH_ALL(Kind.FAULT, _ -> true, 1),
  RECOVER_FROM_DAMAGED(Kind.FAULT, CampaignStep::hasSpareVolume, 0),
  REBOOT_NODE(Kind.NODE_FAULT, _ -> true, 0),
  POWER_OFF_NODE(Kind.NODE_FAULT, CampaignStep::resumesAfterEviction, 0),
  DISCONNECT_NODE(Kind.NODE_FAULT, CampaignStep::resumesAfterEviction, 0),
  DRAIN_NODE(Kind.NODE_FAULT, CampaignStep::resumesAfterEviction, 1);

  /** Whether a step may begin while the operator still works on the previous one. */
  private enum Kind {
    OVERLAPS,
    ALONE,
    /** The step harms a member at any time. */
    OVERLAPPING_FAULT,
    /** The step harms members of a settled ensemble, for example by destroying their data. */
    FAULT,
    /** The step harms a node of a settled ensemble, and needs a cluster with three workers. */
    NODE_FAULT
  }

  private final Kind kind;
  private final Predicate<CampaignSpec> precondition;
  private final int restartsPerMember;
  private final UnaryOperator<CampaignSpec> edit;

  CampaignStep(Kind kind, Predicate<CampaignSpec> precondition, int restartsPerMember) {
    this(kind, precondition, restartsPerMember, spec -> spec);
  }

  CampaignStep(
      Predicate<CampaignSpec> precondition,
      int restartsPerMember,
      UnaryOperator<CampaignSpec> edit) {
    this(Kind.OVERLAPS, precondition, restartsPerMember, edit);
  }

  CampaignStep(
      Kind kind,
      Predicate<CampaignSpec> precondition,
      int restartsPerMember,
      UnaryOperator<CampaignSpec> edit) {
    this.kind = kind;
    this.precondition = precondition;
    this.restartsPerMember = restartsPerMember;
    this.edit = edit;
  }

  private static boolean hasSpareVolume(CampaignSpec spec) {
    return spec.isPersistent() && spec.isRedundant();
  }

  /** Without its only voter, an ephemeral ensemble forms again unless an observer has data. */
  private static boolean resumesAfterEviction(CampaignSpec spec) {
    return spec.canRestart() || !spec.has(Feature.OBSERVER);
  }

  /** Returns the steps that need a cluster with three workers. */
  public static List<CampaignStep> nodeFaults() {
    return Stream.of(values()).filter(CampaignStep::isNodeFault).toList();
  }

  static CampaignStep parse(String text) {
    return valueOf(text.toUpperCase(Locale.ROOT).replace('-', '_'));
  }

  boolean isPossible(CampaignSpec spec) {
    return precondition.test(spec);
  }

  boolean mayOverlap() {
    return kind == Kind.OVERLAPS || kind == Kind.OVERLAPPING_FAULT;
  }

  /** Whether the step harms a member, so that the operator may report a critical problem. */
  boolean isFault() {
    return kind == Kind.FAULT || kind == Kind.OVERLAPPING_FAULT || isNodeFault();
  }

  boolean isNodeFault() {
    return kind == Kind.NODE_FAULT;
  }

  /** Returns how often the operator may evict each member because of this step. */
  int restartsPerMember() {
    return restartsPerMember;
  }

  CampaignSpec applyTo(CampaignSpec spec) {
    return edit.apply(spec);
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
