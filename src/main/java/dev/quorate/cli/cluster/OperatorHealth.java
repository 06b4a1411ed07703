package dev.quorate.cli.cluster;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionType;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Whether the operator is responding, and so whether a ZookeeperCluster's status is up to date. The
 * age of the status is no indication, because it is written only when it changes. The signs are a
 * spec generation that the operator has not observed, a ZookeeperCluster without any status, and a
 * Lease that is not renewed.
 *
 * @param problems the reasons why the status must not be trusted
 * @param notes what could not be determined
 */
public record OperatorHealth(List<String> problems, List<String> notes) {
  /** The time that a busy operator may need to reconcile a change. */
  private static final Duration RECONCILE_GRACE_PERIOD = Duration.ofSeconds(30);

  /**
   * Evaluates the operator's health.
   *
   * @param lease empty if there is no Lease
   */
  public static OperatorHealth of(ClusterFacts facts, Probed<Optional<ObservedLease>> lease) {
    List<String> problems = new ArrayList<>();
    List<String> notes = new ArrayList<>();
    checkObservedGeneration(facts, lease.ifKnown().flatMap(observed -> observed))
        .ifPresent(problems::add);
    switch (lease) {
      case Probed.Unknown<Optional<ObservedLease>>(String reason) -> notes.add(reason);
      case Probed.Known<Optional<ObservedLease>>(Optional<ObservedLease> observed) ->
          observed.ifPresentOrElse(
              l -> checkLease(l).ifPresent(problems::add), () -> notes.add(noLeaseMessage()));
    }
    return new OperatorHealth(List.copyOf(problems), List.copyOf(notes));
  }

  private static String noLeaseMessage() {
    return "Cannot check whether the operator is running: its Lease was not"
        + " found. Set --operator-namespace and --lease to locate it.";
  }

  /** Returns the problem if the Lease shows that no operator is active. */
  public static Optional<String> findInactivity(Probed<Optional<ObservedLease>> lease) {
    return lease.ifKnown().flatMap(observed -> observed).flatMap(OperatorHealth::checkLease);
  }

  private static Optional<String> checkLease(ObservedLease lease) {
    if (lease.isHeld()) {
      return Optional.empty();
    }
    String since =
        lease
            .holder()
            .map(holder ->
                "has not been renewed for %s (last holder: %s)"
                    .formatted(HumanFormat.duration(lease.unchangedFor()), holder))
            .orElse("was released");
    return Optional.of(
        ("No operator is active: the Lease in namespace %s %s, so the status is out of date."
                + " Check the operator's pods: %s")
            .formatted(
                lease.namespace(),
                since,
                ShellLine.format("kubectl get pods -n %s", lease.namespace())));
  }

  private static Optional<String> checkObservedGeneration(
      ClusterFacts facts, Optional<ObservedLease> lease) {
    Long generation = facts.resource().getMetadata().getGeneration();
    Long observed = facts.status().map(ZookeeperClusterStatus::observedGeneration).orElse(null);
    if (facts.isReconciled() || isRecentlyChanged(facts, lease)) {
      return Optional.empty();
    }
    return Optional.of(
        observed == null
            ? "No operator has reconciled this ZookeeperCluster yet. Check that"
                + " the operator is running and watches this namespace."
            : ("The operator has not reconciled the latest spec change: the"
                    + " status is at generation %d, the spec at generation %d.")
                .formatted(observed, generation));
  }

  /**
   * Returns whether the resource was changed only recently and an operator is running to reconcile
   * it. The local clock is used only if no Lease shows the API server's time.
   */
  private static boolean isRecentlyChanged(ClusterFacts facts, Optional<ObservedLease> lease) {
    if (lease.isPresent() && !lease.get().isHeld()) {
      return false;
    }
    var now = lease.flatMap(ObservedLease::lastWritten).orElse(facts.now());
    return WriteTimes.lastWrite(facts.resource().getMetadata())
        .filter(written -> written.plus(RECONCILE_GRACE_PERIOD).isAfter(now))
        .isPresent();
  }

  /** Returns why there is no diagnosis; empty if the operator has reported one. */
  public static Optional<String> missingDiagnosisReason(ClusterFacts facts) {
    var diagnosisClear = facts.condition(ConditionType.DIAGNOSIS_CLEAR);
    return diagnosisClear.isEmpty()
        ? Optional.of("the operator has not reported the DiagnosisClear condition")
        : diagnosisClear.filter(c -> "Unknown".equals(c.status())).map(Condition::message);
  }
}
