package dev.quorate.ensemble.monitor;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.CaRotation;
import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.state.health.PodReadiness;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.runtime.metrics.Metric;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Computes the values of the Prometheus metrics of one ensemble from the observed state and the
 * plan of a reconciliation. Unknown facts produce no value.
 */
final class ClusterSeries {
  /** The maximum number of members with their own series. Voters come first. */
  static final int MAX_MEMBERS = 10;

  /** The number of load metrics that each member reports. */
  static final int LOAD_SAMPLES_PER_MEMBER = 4;

  private static final Duration EXPIRY_NOTICE = Duration.ofDays(3);

  private ClusterSeries() {}

  static List<SeriesValue> of(ResourceNames resourceNames, ObservedState state, Plan plan) {
    return of(
        resourceNames,
        state,
        plan.stage().isReady() && areSyncedPodsReady(state),
        plan.blockers().stream().map(Blocker::reason));
  }

  private static boolean areSyncedPodsReady(ObservedState state) {
    return state.quorum().synced().stream()
        .flatMap(id -> state.member(id).pod().stream())
        .allMatch(pod -> PodReadiness.isStablyReady(pod, state.now()));
  }

  static List<SeriesValue> ofUnplanned(ResourceNames resourceNames, ObservedState state) {
    return of(resourceNames, state, false, Stream.empty());
  }

  static List<SeriesValue> ofInvalidSpec(ResourceNames resourceNames, ObservedState state) {
    return of(resourceNames, state, false, Stream.of(Reason.INVALID_SPEC));
  }

  private static List<SeriesValue> of(
      ResourceNames resourceNames, ObservedState state, boolean ready, Stream<Reason> blockers) {
    var quorum = state.quorum();
    List<SeriesValue> samples = new ArrayList<>();
    samples.add(SeriesValue.of(Metric.CLUSTER_READY, ready));
    samples.add(SeriesValue.of(Metric.CLUSTER_QUORUM_AVAILABLE, quorum.canCommitWrites()));
    samples.add(SeriesValue.of(Metric.CLUSTER_SYNCED_VOTERS, quorum.synced().size()));
    samples.add(SeriesValue.of(Metric.CLUSTER_MAY_LOSE, quorum.tolerableFailures()));
    if (quorum.config() instanceof Probed.Known(var config)) {
      samples.add(SeriesValue.of(Metric.CLUSTER_VOTERS, config.voters().size()));
    }
    certificateExpiry(state).ifPresent(samples::add);
    certificateAlertTime(state).ifPresent(samples::add);
    for (var reason : blockers.distinct().toList()) {
      samples.add(new SeriesValue(Metric.CLUSTER_BLOCKED, reason.text(), 1));
    }
    for (var member : state.members().values().stream().limit(MAX_MEMBERS).toList()) {
      var pod = resourceNames.pod(member.id());
      boolean synced = quorum.isSyncedOrObserving(member.id());
      samples.add(new SeriesValue(Metric.MEMBER_SYNCED, pod, synced ? 1 : 0));
      var load = member.serving().flatMap(serving -> serving.load().ifKnown());
      load.ifPresent(known -> samples.addAll(loadSamples(pod, known)));
    }
    return List.copyOf(samples);
  }

  static SeriesValue caRotationDeadline(CaRotation rotation) {
    long deadline = rotation.deadline().orElse(Instant.EPOCH).getEpochSecond();
    return SeriesValue.of(Metric.CLUSTER_CA_ROTATION_DEADLINE, (double) deadline);
  }

  /** The expiry time of the certificate that expires first. */
  private static Optional<SeriesValue> certificateExpiry(ObservedState state) {
    return certificates(state)
        .map(CertificateFacts::expiresAt)
        .min(Comparator.naturalOrder())
        .map(expiresAt ->
            SeriesValue.of(Metric.CLUSTER_CERTIFICATE_END, (double) expiresAt.getEpochSecond()));
  }

  /**
   * A short-lived certificate is always close to its expiry, so it counts only when its renewal is
   * due. A certificate that no member uses, for example after TLS was turned off, may expire.
   */
  private static Optional<SeriesValue> certificateAlertTime(ObservedState state) {
    if (state.pods().noneMatch(pod -> pod.tls().usesTls())) {
      return Optional.empty();
    }
    return certificates(state)
        .map(certificate ->
            Math.max(
                certificate.expiresAt().getEpochSecond() - EXPIRY_NOTICE.toSeconds(),
                certificate.renewalTime().getEpochSecond()))
        .min(Comparator.naturalOrder())
        .map(time -> SeriesValue.of(Metric.CLUSTER_CERTIFICATE_ALERT, time.doubleValue()));
  }

  private static Stream<CertificateFacts> certificates(ObservedState state) {
    return Stream.concat(
        state.tls().memberCertificate().stream(), state.tls().detailedServerCertificate().stream());
  }

  private static List<SeriesValue> loadSamples(String pod, Load load) {
    return List.of(
        new SeriesValue(Metric.MEMBER_LATENCY, pod, load.averageLatency() / 1000),
        new SeriesValue(Metric.MEMBER_CONNECTIONS, pod, load.connections()),
        new SeriesValue(Metric.MEMBER_OUTSTANDING, pod, load.outstandingRequests()),
        new SeriesValue(Metric.MEMBER_ZNODES, pod, load.znodes()));
  }
}
