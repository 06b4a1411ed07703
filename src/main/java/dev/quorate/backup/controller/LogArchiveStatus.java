package dev.quorate.backup.controller;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.ensemble.observe.JobPodStatus;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Conditions;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Whether a continuous schedule is archiving every transaction, as reported in its LogStored
 * condition. The status is derived from the readiness of the archiving pods.
 *
 * @param since when the current state began
 * @param message the message of the condition
 */
record LogArchiveStatus(boolean isArchiving, Instant since, String message) {
  /**
   * How long archiving may be interrupted. A replacement pod catches up on missed transactions
   * within about a minute.
   */
  private static final Duration ALERT_THRESHOLD = Duration.ofMinutes(10);

  private static final Set<Reason> UNSTORED_WRITE_REASONS =
      Set.of(Reason.CLUSTER_MISSING, Reason.LOG_NOT_STORED);
  static final String TYPE = "LogStored";

  /**
   * Computes the status of a continuous schedule.
   *
   * @param blocker why no pod exists, or which pod may have writes that are not stored
   */
  static LogArchiveStatus of(
      ZookeeperBackupSchedule schedule, OwnedPods ownedPods, Optional<ConditionValue> blocker) {
    var pods = ownedPods.active();
    // The pod of a deleted ensemble stays ready for two minutes after its uploads begin to fail.
    boolean mayLackWrites =
        blocker.filter(cause -> UNSTORED_WRITE_REASONS.contains(cause.reason())).isPresent();
    var ready = pods.stream().filter(pod -> !mayLackWrites && OwnedPods.isReady(pod)).findFirst();
    var pod = ready.or(() -> pods.reversed().stream().findFirst());
    return new LogArchiveStatus(
        ready.isPresent(),
        previousTransitionTime(schedule, ready.isPresent())
            .orElseGet(() -> podTransitionTime(pod, ownedPods.now())),
        ready.isPresent()
            ? "every transaction is archived within seconds" + describeRedundancyGap(schedule, pods)
            : blocker
                .map(ConditionValue::message)
                .or(() -> pod.map(LogArchiveStatus::describeUnreadyPod))
                .orElse("the log archive pod does not exist yet"));
  }

  static int desiredPodCount(ZookeeperBackupSchedule schedule) {
    return Objects.requireNonNullElse(schedule.getSpec().logPods(), 1);
  }

  /** Describes why losing a node would leave a gap although the schedule requests two pods. */
  private static String describeRedundancyGap(ZookeeperBackupSchedule schedule, List<Pod> pods) {
    if (desiredPodCount(schedule) == 1) {
      return "";
    }
    var nodes =
        pods.stream().filter(OwnedPods::isReady).map(pod -> pod.getSpec().getNodeName()).toList();
    if (nodes.size() == 1) {
      return ", but by only one pod"
          + pods.stream()
              .filter(pod -> !OwnedPods.isReady(pod))
              .findFirst()
              .map(pod -> ": " + describeUnreadyPod(pod))
              .orElse("");
    }
    return nodes.stream().distinct().count() == 1
        ? ", but both pods are on node " + nodes.getFirst()
        : "";
  }

  private static Optional<Instant> previousTransitionTime(
      ZookeeperBackupSchedule schedule, boolean isArchiving) {
    return Optional.ofNullable(schedule.getStatus())
        .flatMap(status -> Conditions.find(status.conditions(), TYPE))
        .filter(condition -> isArchiving == Conditions.isTrue(condition))
        .map(condition -> Instant.parse(condition.lastTransitionTime()));
  }

  /** Ignores implausible times, because the node sets them and its clock may be wrong. */
  private static Instant podTransitionTime(Optional<Pod> pod, Instant now) {
    return pod.flatMap(present ->
            OwnedPods.findCondition(present, "Ready")
                .map(PodCondition::getLastTransitionTime)
                .map(Instant::parse)
                .filter(time -> !time.isBefore(OwnedPods.creationTime(present))))
        .filter(time -> time.isBefore(now))
        .orElse(now)
        .truncatedTo(ChronoUnit.SECONDS);
  }

  /**
   * Returns a message that is stable during a crash loop, although the waiting reason changes with
   * each restart.
   */
  private static String describeUnreadyPod(Pod pod) {
    var name = OwnedPods.name(pod);
    if (JobPodStatus.hasRestarted(pod)) {
      return "pod %s exited and was restarted; for the cause, run %s"
          .formatted(
              name,
              ShellLine.format(
                  "kubectl logs %s --previous -n %s", name, pod.getMetadata().getNamespace()));
    }
    return JobPodStatus.waitingReason(pod)
        .map(cause -> "pod %s is waiting: %s".formatted(name, cause))
        .orElseGet(() ->
            "pod %s has not archived the latest transactions; for the cause, run %s"
                .formatted(name, OwnedPods.logsCommand(pod)));
  }

  /** Returns whether archiving has been interrupted for long enough to raise an alert. */
  boolean isOverdue(Instant now) {
    return !isArchiving && !since.plus(ALERT_THRESHOLD).isAfter(now);
  }

  /** Returns when the interruption will reach the alert threshold. */
  Optional<Instant> nextCheckTime(Instant now) {
    return Optional.of(since.plus(ALERT_THRESHOLD))
        .filter(time -> !isArchiving && time.isAfter(now));
  }

  ConditionValue notStoredCondition() {
    return ConditionValue.ofFalse(
        Reason.LOG_NOT_STORED,
        ("transactions have not been archived since about %s, so point-in-time recovery to a"
                + " later time is not possible: %s")
            .formatted(since, message));
  }

  Condition toCondition(long generation) {
    return new Condition(
        TYPE,
        isArchiving ? "True" : "False",
        (isArchiving ? Reason.LOG_STORED : Reason.LOG_NOT_STORED).text(),
        message,
        since.toString(),
        generation);
  }
}
