package dev.quorate.ensemble.diagnosis.sample;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.ensemble.state.PodFacts.Exit;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.ensemble.state.health.MemberHealth;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.zookeeper.fourletter.ConfReport;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;

/**
 * Everything that the diagnosis knows about one member at one point in time.
 *
 * @param pod the name of the member's pod
 * @param settings the effective server settings, or empty if unknown
 * @param volumeUsagePercent the usage of its fullest volume, or empty if unknown
 * @param log the evidence from its log, if the log was read
 * @param probe the results of the performance probe, if it is enabled
 * @param divergentTransactions the number of transactions after which its data differed from the
 *     majority's, or empty without a comparison
 */
public record MemberSample(
    String pod,
    ObservedMember observed,
    MemberHealth health,
    MetricValues metrics,
    Optional<Map<String, String>> settings,
    OptionalDouble volumeUsagePercent,
    LogEvidence log,
    PerformanceProbeSummary probe,
    OptionalDouble divergentTransactions) {

  public MemberId id() {
    return observed.id();
  }

  /** Returns a copy with the evidence from the log. */
  MemberSample with(LogEvidence evidence) {
    return with(evidence, probe, divergentTransactions);
  }

  /** Returns a copy with the results of the performance probe. */
  MemberSample with(PerformanceProbeSummary summary) {
    return with(log, summary, divergentTransactions);
  }

  /** Returns a copy with the number of divergent transactions. */
  MemberSample with(OptionalDouble transactions) {
    return with(log, probe, transactions);
  }

  private MemberSample with(
      LogEvidence log, PerformanceProbeSummary probe, OptionalDouble transactions) {
    return new MemberSample(
        pod, observed, health, metrics, settings, volumeUsagePercent, log, probe, transactions);
  }

  public Optional<Serving> serving() {
    return observed.serving();
  }

  public OptionalDouble metric(DiagnosticMetric metric) {
    return metrics.get(metric);
  }

  /** Returns a numeric server setting. */
  public OptionalDouble setting(String key) {
    return settings.map(s -> ConfReport.number(s, key)).orElse(OptionalDouble.empty());
  }

  /**
   * Whether the server process may be running. This is false without a pod and after the process
   * has exited.
   */
  public boolean mayBeRunning() {
    return observed
        .pod()
        .map(pod ->
            pod.container() instanceof ContainerState.Running
                || pod.container() instanceof ContainerState.NotReported)
        .orElse(false);
  }

  /** Whether the process has started but has not answered the kubelet's probe yet. */
  public boolean isStarting() {
    return observed
        .pod()
        .filter(pod -> pod.container().equals(new ContainerState.Running(false)))
        .isPresent();
  }

  /** Returns an empty string if there is no pod. */
  public String podUid() {
    return observed.pod().map(PodFacts::uid).orElse("");
  }

  /** Identifies the member's data by the UID of its PVC or, without a PVC, of its pod. */
  public String volumeUid() {
    return observed.volumeUid();
  }

  /** Returns the container's restart count, or 0 without a pod. */
  public int restarts() {
    return observed.pod().map(facts -> facts.process().restarts()).orElse(0);
  }

  /** Returns the last exit of the process, or empty if it never exited. */
  public Optional<Exit> lastExit() {
    return observed.pod().flatMap(PodFacts::latestExit);
  }

  /** Returns the last exit of the process, unless the member has served again since then. */
  public Optional<Exit> crash() {
    return observed.pod().filter(_ -> !health.isSynced()).flatMap(PodFacts::unrecoveredExit);
  }

  /**
   * Whether a connection limit also locks out the operator. The server then closes connections
   * immediately, unlike a frozen one, and only its log shows why.
   */
  public boolean isOutOfConnections() {
    return mayBeRunning()
        && log.matchesOf(LogSignature.TOO_MANY_CONNECTIONS).isPresent()
        && observed.server() instanceof Probed.Unknown<?>(String reason)
        && !reason.contains("timed out");
  }
}
