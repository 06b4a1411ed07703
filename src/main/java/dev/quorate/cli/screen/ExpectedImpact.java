package dev.quorate.cli.screen;

import dev.quorate.api.CanaryStatus;
import dev.quorate.api.EstimatesStatus;
import dev.quorate.api.PlanStatus;
import dev.quorate.api.RolloutSpec;
import dev.quorate.api.StepStatus;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Timestamps;
import dev.quorate.zookeeper.fourletter.ClientConnection;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How long a change is expected to take and to pause writes, from {@code status.estimates}. The
 * factory methods return empty if the status has no estimates.
 *
 * @param writePauseMillis the longest pause; 0 if the leader is not affected
 */
public record ExpectedImpact(long durationSeconds, long writePauseMillis) {
  private static final String RESTART = "Restart";
  private static final String REPLACE = "Replace";
  private static final double MILLIS_PER_SECOND = 1000;

  /** The time to remove a member from the configuration and to delete its pod. */
  private static final int DEPARTURE_SECONDS = 5;

  private record Step(String action, String pod) {}

  public static Optional<ExpectedImpact> ofRollingRestart(ClusterFacts facts) {
    return estimates(facts)
        .map(all -> new ExpectedImpact(all.rollingRestartSeconds(), all.writePauseMillis()));
  }

  public static Optional<ExpectedImpact> ofRestart(ClusterFacts facts, String pod) {
    return of(facts, List.of(new Step(RESTART, pod)));
  }

  public static Optional<ExpectedImpact> ofReplacement(ClusterFacts facts, String pod) {
    return of(facts, List.of(new Step(REPLACE, pod)));
  }

  /** Covers the steps that the plan lists, except volume expansions, which the storage paces. */
  public static Optional<ExpectedImpact> ofPlan(ClusterFacts facts, PlanStatus plan) {
    List<StepStatus> steps = Objects.requireNonNullElse(plan.steps(), List.of());
    long canary =
        steps.stream()
            .flatMap(step -> Stream.ofNullable(step.canary()))
            .mapToLong(each -> remainingSoakTime(each, facts.now()).toSeconds())
            .sum();
    return of(facts, steps.stream().map(step -> new Step(step.action(), step.subject())).toList())
        .map(impact ->
            new ExpectedImpact(impact.durationSeconds() + canary, impact.writePauseMillis()))
        .filter(impact -> impact.durationSeconds() > 0);
  }

  static Duration remainingSoakTime(CanaryStatus canary, Instant now) {
    return Optional.ofNullable(canary.until())
        .flatMap(Timestamps::parse)
        .map(end -> end.isAfter(now) ? Duration.between(now, end) : Duration.ZERO)
        .orElseGet(() -> Duration.ofSeconds(Objects.requireNonNullElse(canary.soakSeconds(), 0L)));
  }

  private static Optional<ExpectedImpact> of(ClusterFacts facts, List<Step> steps) {
    var members = new MemberResolver(facts);
    // While the status names no leader, any member may be it.
    boolean affectsLeader =
        facts.reportedLeader().isEmpty()
            || steps.stream().map(Step::pod).anyMatch(members::isLeader);
    return estimates(facts)
        .map(all ->
            new ExpectedImpact(
                totalSeconds(all, steps, facts), affectsLeader ? all.writePauseMillis() : 0));
  }

  /** The status also lists members that are yet to be added, and have no revision. */
  private static int existingMembers(ClusterFacts facts) {
    return (int) facts.members().stream().filter(member -> member.revision() != null).count();
  }

  private static long totalSeconds(
      EstimatesStatus estimates, List<Step> steps, ClusterFacts facts) {
    int members = Math.max(1, existingMembers(facts));
    long restarts = count(steps, RESTART);
    long joins = count(steps, "Add") + count(steps, REPLACE);
    long departures = count(steps, "Remove") + count(steps, REPLACE);
    return restarts / members * withoutCanary(estimates, members, facts)
        + restarts % members * estimates.memberRestartSeconds()
        + joins * estimates.memberJoinSeconds()
        + departures * DEPARTURE_SECONDS;
  }

  /** The estimate of a rolling restart includes the spec's soak time, which not every plan has. */
  private static long withoutCanary(EstimatesStatus estimates, int members, ClusterFacts facts) {
    return Optional.ofNullable(facts.resource().getSpec())
        .map(ZookeeperClusterSpec::rollout)
        .map(RolloutSpec::canarySoakSeconds)
        .filter(soak -> soak > 0)
        .map(soak ->
            Math.max(
                estimates.rollingRestartSeconds() - soak,
                members * estimates.memberRestartSeconds()))
        .orElse(estimates.rollingRestartSeconds());
  }

  private static long count(List<Step> steps, String action) {
    return steps.stream().filter(step -> action.equals(step.action())).count();
  }

  private static Optional<EstimatesStatus> estimates(ClusterFacts facts) {
    return facts
        .status()
        .map(ZookeeperClusterStatus::estimates)
        .filter(all ->
            Stream.of(
                    all.writePauseMillis(),
                    all.memberRestartSeconds(),
                    all.memberJoinSeconds(),
                    all.rollingRestartSeconds())
                .allMatch(Objects::nonNull));
  }

  /** Returns one or two sentences about the change that {@code subject} names. */
  public String describe(String subject) {
    // The status has whole seconds for the operation, but not for the pause that is part of it.
    long totalMillis = Math.max(Duration.ofSeconds(durationSeconds).toMillis(), writePauseMillis);
    return "%s takes about %s. %s"
        .formatted(
            subject,
            estimate(totalMillis),
            writePauseMillis == 0
                ? "Writes do not pause."
                : "Writes pause for about %s.".formatted(estimate(writePauseMillis)));
  }

  /**
   * Warns about sessions whose timeout is shorter than the write pause.
   *
   * @param clients the client connections of each member
   */
  public Optional<String> checkSessionTimeouts(
      Map<String, Probed<List<ClientConnection>>> clients) {
    var atRisk =
        clients.values().stream()
            .flatMap(probed -> probed.ifKnown().stream().flatMap(List::stream))
            .filter(client -> client.sessionTimeoutMillis() > 0)
            .filter(client -> client.sessionTimeoutMillis() <= writePauseMillis)
            .toList();
    return atRisk.stream()
        .min(Comparator.comparingLong(ClientConnection::sessionTimeoutMillis))
        .map(shortest ->
            ("Warning: the pause exceeds the timeout of %d session(s). The shortest is %s, of the"
                    + " client %s. These clients may give up their sessions and lose their locks."
                    + " Increase their session timeout first.")
                .formatted(
                    atRisk.size(), seconds(shortest.sessionTimeoutMillis()), shortest.host()))
        .or(() -> describeUnknownClients(clients));
  }

  private static Optional<String> describeUnknownClients(
      Map<String, Probed<List<ClientConnection>>> clients) {
    var unknown =
        clients.keySet().stream().filter(pod -> clients.get(pod).ifKnown().isEmpty()).toList();
    return clients.isEmpty() || !unknown.isEmpty()
        ? Optional.of(
            "The session timeouts could not be read from %s. Check that they exceed the pause."
                .formatted(unknown.isEmpty() ? "the members" : String.join(", ", unknown)))
        : Optional.empty();
  }

  private static String estimate(long millis) {
    var duration = Duration.ofMillis(millis);
    return duration.toMinutes() == 0 ? seconds(millis) : HumanFormat.duration(duration);
  }

  private static String seconds(long millis) {
    return HumanFormat.number(millis / MILLIS_PER_SECOND) + "s";
  }
}
