package dev.quorate.ensemble.status;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.api.FormedStatus;
import dev.quorate.api.LeaderStatus;
import dev.quorate.api.MemberStatus;
import dev.quorate.api.PlanStatus;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionType;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Decides whether a new status has a change that users or pipelines wait for, so that writing it
 * must not be delayed. Such changes are those of the generation, a condition's status, the number
 * of ready members, the members with a wiped disk, the leader, the problems, the plan, the state of
 * destructive requests and {@code status.formed} (the record of the first quorum). Changed messages
 * and intermediate states do not count.
 */
public final class StatusChangeDetector {
  private StatusChangeDetector() {}

  /** The parts of a status that are compared. */
  private record SignificantFields(
      Long generation,
      List<String> conditions,
      Integer ready,
      List<String> wipedMembers,
      Optional<FormedStatus> formed,
      Optional<LeaderStatus> leader,
      Optional<PlanStatus> plan,
      List<String> problems,
      List<String> requests) {

    static SignificantFields of(ZookeeperClusterStatus status) {
      var view = StatusView.of(status);
      return new SignificantFields(
          status.observedGeneration(),
          view.conditions().stream().map(c -> c.type() + " " + c.status()).toList(),
          status.readyReplicas(),
          view.members().stream()
              .filter(member -> MemberState.WIPED.text().equals(member.state()))
              .map(MemberStatus::name)
              .toList(),
          view.formed(),
          Optional.ofNullable(status.leaderHistory()).flatMap(h -> h.stream().findFirst()),
          Optional.ofNullable(status.plan()),
          view.problems().stream().map(problem -> problem.rule() + " " + problem.member()).toList(),
          requests(view));
    }

    /** During a restore or recovery, the message of QuorumAvailable has the step. */
    private static List<String> requests(StatusView view) {
      var notices =
          view.blocked().stream()
              .filter(blocked -> Reason.isRequestNotice(blocked.reason()))
              .map(BlockedStatus::message);
      var step =
          view.condition(ConditionType.READY)
              .filter(ready -> Reason.RECOVERING.text().equals(ready.reason()))
              .flatMap(_ -> view.condition(ConditionType.QUORUM_AVAILABLE))
              .map(Condition::message);
      return Stream.concat(notices, step.stream()).toList();
    }
  }

  /**
   * Whether the two statuses differ in a significant field.
   *
   * @param before null if there was no previous status
   */
  public static boolean isSignificant(ZookeeperClusterStatus before, ZookeeperClusterStatus after) {
    return before == null || !SignificantFields.of(before).equals(SignificantFields.of(after));
  }
}
