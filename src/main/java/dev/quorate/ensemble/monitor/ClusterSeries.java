package dev.quorate.ensemble.monitor;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.QuorumView;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.state.health.PodReadiness;
import dev.quorate.model.QuorumConfig;
import dev.quorate.model.Reason;
import dev.quorate.model.ResourceNames;
import dev.quorate.runtime.metrics.Metric;
import java.time.Duration;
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

  static List<SeriesValue> ofInvalidSpec(ResourceNames resourceNames, ObservedState state) {
    return of(resourceNames, state, false, Stream.of(Reason.INVALID_SPEC));
  }

  private static List<SeriesValue> of(
      ResourceNames resourceNames, ObservedState state, boolean ready, Stream<Reason> blockers) {
    return Stream.of(
            Stream.of(SeriesValue.of(Metric.CLUSTER_READY, ready)),
            quorumSamples(state.quorum()),
            certificateExpiry(state),
            certificateAlertTime(state),
            blockers
                .distinct()
                .map(reason -> new SeriesValue(Metric.CLUSTER_BLOCKED, reason.text(), 1)),
            members(state).map(m -> syncedSample(resourceNames, m, state.quorum())),
            members(state).flatMap(m -> loadSamples(resourceNames, m)))
        .flatMap(samples -> samples)
        .toList();
  }

  private static Stream<SeriesValue> quorumSamples(QuorumView quorum) {
    var alwaysKnown =
        Stream.of(
            SeriesValue.of(Metric.CLUSTER_QUORUM_AVAILABLE, quorum.canCommitWrites()),
            SeriesValue.of(Metric.CLUSTER_SYNCED_VOTERS, quorum.synced().size()),
            SeriesValue.of(Metric.CLUSTER_MAY_LOSE, quorum.tolerableFailures()));
    return switch (quorum.config()) {
      case Probed.Known<QuorumConfig>(QuorumConfig config) ->
          Stream.concat(
              alwaysKnown,
              Stream.of(SeriesValue.of(Metric.CLUSTER_VOTERS, config.voters().size())));
      case Probed.Unknown<QuorumConfig> _ -> alwaysKnown;
    };
  }

  /** The expiry time of the certificate that expires first. */
  private static Stream<SeriesValue> certificateExpiry(ObservedState state) {
    return certificates(state)
        .map(CertificateFacts::expiresAt)
        .min(Comparator.naturalOrder())
        .map(expiresAt ->
            new SeriesValue(Metric.CLUSTER_CERTIFICATE_END, "", expiresAt.getEpochSecond()))
        .stream();
  }

  /**
   * A short-lived certificate is always close to its expiry, so it counts only when its renewal is
   * due. A certificate that no member uses, for example after TLS was turned off, may expire.
   */
  private static Stream<SeriesValue> certificateAlertTime(ObservedState state) {
    if (state.members().values().stream()
        .flatMap(member -> member.pod().stream())
        .noneMatch(pod -> pod.tls().servesTls())) {
      return Stream.empty();
    }
    return certificates(state)
        .map(certificate ->
            Math.max(
                certificate.expiresAt().getEpochSecond() - EXPIRY_NOTICE.toSeconds(),
                certificate.renewalTime().getEpochSecond()))
        .min(Comparator.naturalOrder())
        .map(time -> SeriesValue.of(Metric.CLUSTER_CERTIFICATE_ALERT, time.doubleValue()))
        .stream();
  }

  private static Stream<CertificateFacts> certificates(ObservedState state) {
    return Stream.concat(
        state.tls().memberCertificate().stream(), state.tls().detailedServerCertificate().stream());
  }

  private static Stream<ObservedMember> members(ObservedState state) {
    return state.members().values().stream().limit(MAX_MEMBERS);
  }

  private static SeriesValue syncedSample(
      ResourceNames resourceNames, ObservedMember member, QuorumView quorum) {
    boolean synced =
        quorum.synced().contains(member.id()) || quorum.observing().contains(member.id());
    return new SeriesValue(Metric.MEMBER_SYNCED, resourceNames.pod(member.id()), synced ? 1 : 0);
  }

  private static Stream<SeriesValue> loadSamples(
      ResourceNames resourceNames, ObservedMember member) {
    Optional<Load> load = member.serving().flatMap(s -> s.load().ifKnown());
    var pod = resourceNames.pod(member.id());
    return load.stream()
        .flatMap(v ->
            Stream.of(
                new SeriesValue(Metric.MEMBER_LATENCY, pod, v.averageLatency() / 1000),
                new SeriesValue(Metric.MEMBER_CONNECTIONS, pod, v.connections()),
                new SeriesValue(Metric.MEMBER_OUTSTANDING, pod, v.outstandingRequests()),
                new SeriesValue(Metric.MEMBER_ZNODES, pod, v.znodes())));
  }
}
