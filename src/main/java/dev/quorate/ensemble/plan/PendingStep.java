package dev.quorate.ensemble.plan;

import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.MemberId;
import dev.quorate.model.Reason;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One operation in the preview of a change, such as the restart of a member, from its first to its
 * last write.
 *
 * @param subject the name of the pod or PVC that the operation affects
 * @param fingerprint distinguishes the subject from a later object with the same name; empty if the
 *     subject does not exist yet
 * @param description the reason for the operation, for display
 * @param quorumImpact the state of the quorum before, during and after the operation
 */
public record PendingStep(
    Kind kind,
    String subject,
    Optional<String> fingerprint,
    String description,
    QuorumImpact quorumImpact) {

  /** The kind of operation. The text values are part of the API. */
  public enum Kind {
    REMOVE("Remove"),
    RESTART("Restart"),
    ADD("Add"),
    REPLACE("Replace"),
    GROW_VOLUME("GrowVolume");

    private final String text;

    Kind(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }

    public static Kind of(Action action, Reason stage) {
      return switch (action) {
        case Action.AddPod _ -> ADD;
        case Action.GrowClaim _ -> GROW_VOLUME;
        case Action.Reconfigure _ -> stage == Reason.REPLACING_MEMBER ? REPLACE : REMOVE;
        default -> RESTART;
      };
    }
  }

  /** Creates the step that the given disruption starts. */
  public static PendingStep of(
      PlanInput input, RuleResult.Disrupt disruption, QuorumImpact quorumImpact) {
    var action = disruption.action();
    return new PendingStep(
        Kind.of(action, disruption.stage().reason()),
        subject(input, action),
        subjectIdentity(input, action).map(Fingerprint::of),
        describe(action),
        quorumImpact);
  }

  private static String subject(PlanInput input, Action action) {
    return switch (action) {
      case Action.GrowClaim a -> a.pvc();
      default -> targetMember(action).map(input::podName).orElse("");
    };
  }

  /** Returns the member that an action affects, if it affects a single member. */
  public static Optional<MemberId> targetMember(Action action) {
    return switch (action) {
      case Action.EvictPod a -> Optional.of(a.member());
      case Action.DeletePod a -> Optional.of(a.member());
      case Action.Reconfigure a -> Optional.of(a.member());
      case Action.AddPod a -> Optional.of(a.member());
      default -> Optional.empty();
    };
  }

  private static Optional<String> subjectIdentity(PlanInput input, Action action) {
    return switch (action) {
      case Action.GrowClaim a -> Optional.of(a.uid() + " " + a.to());
      case Action.AddPod _ -> Optional.empty();
      default -> targetMember(action).flatMap(id -> input.pod(id)).map(PodFacts::uid);
    };
  }

  private static String describe(Action action) {
    return switch (action) {
      case Action.EvictPod a -> a.message();
      case Action.DeletePod a -> a.message();
      case Action.Reconfigure a -> a.message();
      case Action.AddPod a -> a.message();
      case Action.GrowClaim a ->
          "expanding PVC %s from %s to %s".formatted(a.pvc(), a.from(), a.to());
      default -> "";
    };
  }

  /** Returns a copy that includes the quorum impact of the next action of the same operation. */
  public PendingStep followedBy(QuorumImpact next) {
    return new PendingStep(kind, subject, fingerprint, description, quorumImpact.followedBy(next));
  }

  public boolean isStartedBy(PlanInput input, RuleResult.Disrupt disruption) {
    return key().equals(of(input, disruption, quorumImpact).key());
  }

  /** Returns the part of the step that an approval covers, which excludes all descriptive text. */
  String key() {
    return Stream.concat(Stream.of(kind.text(), subject), fingerprint.stream())
        .collect(Collectors.joining(" "));
  }
}
