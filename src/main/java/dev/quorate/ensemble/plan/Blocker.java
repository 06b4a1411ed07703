package dev.quorate.ensemble.plan;

import dev.quorate.model.Reason;
import dev.quorate.model.SourceRequest;
import java.util.Optional;

/**
 * A reason why the planner waits instead of taking the next step. Blockers are reported in the
 * status of the {@code ZookeeperCluster}.
 *
 * @param member the pod name of the member that the planner waits for, if there is one
 * @param message what is missing, including the numbers that were compared
 * @param sourceRequest what a migration needs from a source server, if it waits for one
 * @param subject the field, backup or request that is rejected, for programs that read the status
 */
public record Blocker(
    Reason reason,
    Optional<String> member,
    String message,
    Optional<SourceRequest> sourceRequest,
    Optional<String> subject) {
  public static Blocker of(Reason reason, String message) {
    return new Blocker(reason, Optional.empty(), message, Optional.empty(), Optional.empty());
  }

  public static Blocker of(Reason reason, String member, String message) {
    return new Blocker(reason, Optional.of(member), message, Optional.empty(), Optional.empty());
  }

  public static Blocker of(Reason reason, SourceRequest request, String message) {
    return new Blocker(reason, Optional.empty(), message, Optional.of(request), Optional.empty());
  }

  /** Returns a copy that names what is rejected. */
  public Blocker about(String rejected) {
    return new Blocker(reason, member, message, sourceRequest, Optional.of(rejected));
  }

  /** Returns the message, prefixed with the pod name if the blocker concerns one member. */
  public String fullMessage() {
    return member.map(m -> m + ": ").orElse("") + message;
  }
}
