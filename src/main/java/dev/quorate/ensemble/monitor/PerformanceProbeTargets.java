package dev.quorate.ensemble.monitor;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.Ensemble;
import java.time.Duration;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The members that {@link PerformanceProbe} may send test requests to in order to measure client
 * latency, according to the last reconciliation. The probe writes, so it skips ensembles that are
 * paused, have an invalid spec or conflict with unmanaged objects. It also waits until the ensemble
 * is recorded as formed (a quorum has served for the first time), because no write may be
 * acknowledged before that. Members that reject the superuser password, which the probe logs in
 * with, are skipped too.
 *
 * @param members the client address by pod name; empty while the pod has no address
 */
record PerformanceProbeTargets(
    ResourceNames resourceNames, Duration interval, SortedMap<String, Optional<String>> members) {

  PerformanceProbeTargets {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /** Returns empty if the cluster must not be probed. */
  static Optional<PerformanceProbeTargets> of(ReconcileSummary result) {
    if (!(result instanceof ReconcileSummary.Planned planned) || !mayWrite(result)) {
      return Optional.empty();
    }
    var ensemble = planned.validated().ensemble();
    var probeInterval = ensemble.diagnosis().probeInterval();
    return probeInterval.map(interval ->
        new PerformanceProbeTargets(ensemble.names(), interval, members(ensemble, result)));
  }

  /** Whether the operator may write to the ensemble for diagnostic purposes. */
  static boolean mayWrite(ReconcileSummary result) {
    return result instanceof ReconcileSummary.Planned planned
        && !planned.validated().ensemble().paused()
        && planned.state().formedInStatus()
        && planned.state().superuser().isComplete()
        && planned.plan().stage().reason() != Reason.NAME_CONFLICT;
  }

  private static SortedMap<String, Optional<String>> members(
      Ensemble ensemble, ReconcileSummary result) {
    SortedMap<String, Optional<String>> members = new TreeMap<>();
    result.state().members().values().stream()
        .filter(m -> isManaged(ensemble, m) && isConfigured(result, m))
        .filter(m -> !result.state().superuser().outdatedMembers().contains(m.id()))
        .forEach(m ->
            members.put(ensemble.names().pod(m.id()), m.pod().flatMap(PodFacts::clientAddress)));
    return members;
  }

  private static boolean isManaged(Ensemble ensemble, ObservedMember member) {
    return member.pod().isPresent()
        || ensemble.desiredIds(member.id().role()).contains(member.id());
  }

  /**
   * While the dynamic configuration is unknown, every member counts as configured, so that the
   * probe shows it as unavailable.
   */
  private static boolean isConfigured(ReconcileSummary result, ObservedMember member) {
    return !(result.state().quorum().config() instanceof Probed.Known(var config))
        || config.server(member.id()).isPresent();
  }
}
