package dev.quorate.ensemble.lookup;

import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.planner.membership.ContactPoints;
import dev.quorate.ensemble.planner.membership.TopologyResolver;
import dev.quorate.ensemble.state.DataComparisonResult.Verdict;
import dev.quorate.ensemble.state.health.FormationState;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.model.PendingRevocation;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.spec.Ensemble;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Caches the result of the last reconciliation of each ensemble for the controllers of {@code
 * ZookeeperUser}, {@code ZookeeperZnode} and the backup resources, and notifies these controllers
 * when an ensemble changes.
 */
public final class EnsembleCache {
  private final Map<ResourceID, CachedEnsemble> ensembles = new ConcurrentHashMap<>();
  private final Map<ResourceID, Fingerprint> fingerprints = new ConcurrentHashMap<>();
  private final List<Consumer<ResourceID>> listeners = new CopyOnWriteArrayList<>();

  private final List<BiConsumer<ResourceID, String>> restoreListeners =
      new CopyOnWriteArrayList<>();

  private final Map<ResourceID, List<PendingRevocation>> revocations = new ConcurrentHashMap<>();

  private volatile Function<ResourceID, Verdict> dataVerdicts = _ -> Verdict.CONSISTENT;
  private volatile Consumer<ResourceID> accessRulesListener = _ -> {};

  /** The values that are compared to skip a reconciliation that has found nothing new. */
  private record Fingerprint(
      Plan plan, Ensemble ensemble, boolean hasPods, SaslState sasl, RunningSettings running) {}

  /** Registers a listener that is called with the ID of each ensemble that changes. */
  public void addListener(Consumer<ResourceID> listener) {
    listeners.add(listener);
  }

  /** Registers a listener that is called with the ensemble and the path of a restored subtree. */
  public void addRestoreListener(BiConsumer<ResourceID, String> listener) {
    restoreListeners.add(listener);
  }

  /** Reports that a ZookeeperRestore may have written older ACLs at and below a path. */
  public void onSubtreeRestored(ResourceID cluster, String path) {
    restoreListeners.forEach(listener -> listener.accept(cluster, path));
  }

  /** Sets who learns of an ensemble that has got its first user or owned znode. */
  public void setAccessRulesListener(Consumer<ResourceID> listener) {
    accessRulesListener = listener;
  }

  void requestAccessRules(CachedEnsemble cached) {
    if (cached.topology().accessRules() == AccessRulesStage.NONE) {
      accessRulesListener.accept(cached.id());
    }
  }

  private void notifyListeners(ResourceID cluster) {
    listeners.forEach(listener -> listener.accept(cluster));
  }

  /** Updates the cache with the result of a reconciliation. */
  public void onReconciled(ReconcileSummary reconcileSummary) {
    if (reconcileSummary instanceof ReconcileSummary.Planned planned) {
      boolean hasPods = planned.state().pods().findAny().isPresent();
      var ensemble = planned.validated().ensemble();
      var current =
          new Fingerprint(
              planned.plan(),
              ensemble,
              hasPods,
              SaslState.of(ensemble, planned.state()),
              RunningSettings.of(ensemble, planned.state()));
      if (!current.equals(fingerprints.put(clusterId(reconcileSummary), current))) {
        updateFrom(planned, hasPods);
      }
    }
  }

  private void updateFrom(ReconcileSummary.Planned pass, boolean hasPods) {
    var ensemble = pass.validated().ensemble();
    var state = pass.state();
    TopologyResolver.resolve(ensemble, state, FormationState.of(state))
        .map(topology ->
            new CachedEnsemble(
                ensemble,
                topology,
                state.tls().cas(),
                state.tls().memberCertificate(),
                syncedMemberAddresses(pass),
                state.dataSize(),
                hasPods,
                SaslState.of(ensemble, state),
                RunningSettings.of(ensemble, state)))
        // The admitted namespaces have to follow the spec even while the topology is unknown.
        .or(() ->
            find(clusterId(pass))
                .filter(previous -> previous.ensemble().owner().equals(ensemble.owner()))
                .map(previous -> previous.withSpecAndPods(ensemble, hasPods)))
        .ifPresent(current -> put(clusterId(pass), current));
  }

  /**
   * Stores the current state of an ensemble, and notifies the listeners if it changed for clients.
   */
  public void put(ResourceID cluster, CachedEnsemble current) {
    var previous = ensembles.put(cluster, current);
    if (previous == null || !previous.hasSameClientViewAs(current)) {
      notifyListeners(cluster);
    }
  }

  private static List<String> syncedMemberAddresses(ReconcileSummary.Planned pass) {
    return ContactPoints.addresses(
        pass.state().quorum().synced().stream()
            .flatMap(id -> pass.state().member(id).pod().stream())
            .toList());
  }

  private static ResourceID clusterId(ReconcileSummary reconcileSummary) {
    ResourceNames resourceNames = reconcileSummary.resourceNames();
    return new ResourceID(resourceNames.cluster(), resourceNames.namespace());
  }

  /** Returns the IDs of all cached ensembles. */
  public Set<ResourceID> ids() {
    return Set.copyOf(ensembles.keySet());
  }

  public Optional<CachedEnsemble> find(ResourceID cluster) {
    return Optional.ofNullable(ensembles.get(cluster));
  }

  /** Removes an ensemble that was deleted or is managed by another installation. */
  public void remove(String namespace, String cluster) {
    var id = new ResourceID(cluster, namespace);
    fingerprints.remove(id);
    revocations.remove(id);
    if (ensembles.remove(id) != null) {
      notifyListeners(id);
    }
  }

  /** Replaces the revocations of an ensemble that are not in effect yet. */
  public void setPendingRevocations(ResourceID cluster, List<PendingRevocation> pending) {
    revocations.put(cluster, List.copyOf(pending));
  }

  /** Returns empty until the ensemble's record of revocations has been read. */
  public Optional<List<PendingRevocation>> findPendingRevocations(ResourceID cluster) {
    return Optional.ofNullable(revocations.get(cluster));
  }

  /** Sets the source of {@link #dataVerdict}, which is also current while an ensemble is paused. */
  public void setDataVerdicts(Function<ResourceID, Verdict> source) {
    dataVerdicts = source;
  }

  /** Returns whether the members of the ensemble have the same data. */
  public Verdict dataVerdict(ResourceID cluster) {
    return dataVerdicts.apply(cluster);
  }
}
