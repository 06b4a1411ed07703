package dev.quorate.ensemble.plan;

import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Reason;
import java.time.Duration;
import java.time.Instant;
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
 * @param canary the canary that must pass first
 */
public record PendingStep(
    Kind kind,
    String subject,
    Optional<String> fingerprint,
    String description,
    QuorumImpact quorumImpact,
    Optional<Canary> canary) {

  /**
   * The canary for which a step waits.
   *
   * @param end when the soak time ends; empty until the canary is ready
   */
  public record Canary(String pod, Duration soakTime, Optional<Instant> end) {}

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

    public static Kind of(Action.Disruptive action, Reason stage) {
      return switch (action) {
        case Action.AddPod _ -> ADD;
        case Action.GrowClaim _ -> GROW_VOLUME;
        case Action.Reconfigure _ -> stage == Reason.REPLACING_MEMBER ? REPLACE : REMOVE;
        case Action.DeletePod _, Action.EvictPod _ -> RESTART;
        case Action.BeginHistory _,
            Action.OrphanPods _,
            Action.RemovePods _,
            Action.ReplaceVolumes _,
            Action.StopMembers _ ->
            throw new IllegalArgumentException(
                "no step starts with this action: " + action.message());
      };
    }
  }

  /** Creates the step that the given disruption starts. */
  public static PendingStep of(
      PlanInput input, RuleResult.Disrupt disruption, QuorumImpact quorumImpact) {
    var action = disruption.action();
    var kind = Kind.of(action, disruption.stage().reason());
    if (action instanceof Action.GrowClaim grow) {
      var fingerprint = Optional.of(Fingerprint.of(grow.uid() + " " + grow.to()));
      return new PendingStep(
          kind, grow.pvc(), fingerprint, action.message(), quorumImpact, Optional.empty());
    }
    var member = action.onlyMember().orElseThrow();
    var fingerprint =
        input.pod(member).filter(_ -> kind != Kind.ADD).map(PodFacts::uid).map(Fingerprint::of);
    return new PendingStep(
        kind, input.podName(member), fingerprint, action.message(), quorumImpact, Optional.empty());
  }

  /** Returns a copy that includes the quorum impact of the next action of the same operation. */
  public PendingStep followedBy(QuorumImpact next) {
    return new PendingStep(
        kind, subject, fingerprint, description, quorumImpact.followedBy(next), canary);
  }

  public PendingStep waitingFor(Canary first) {
    return new PendingStep(
        kind, subject, fingerprint, description, quorumImpact, Optional.of(first));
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
