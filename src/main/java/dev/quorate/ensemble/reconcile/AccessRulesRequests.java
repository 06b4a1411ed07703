package dev.quorate.ensemble.reconcile;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.observe.Observation;
import dev.quorate.ensemble.observe.RestoreResultReader;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.job.RestoreResult;
import dev.quorate.model.quorum.AccessRulesStage;
import io.javaoperatorsdk.operator.processing.event.Event;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.AbstractEventSource;
import java.util.Collections;
import java.util.Set;

/**
 * Remembers which ensembles have users or owned znodes, and triggers the reconciliation that
 * records it. The controllers of those resources repeat a request that a restart has lost.
 */
final class AccessRulesRequests extends AbstractEventSource<Void, ZookeeperCluster> {
  private final Set<ResourceID> requested;

  AccessRulesRequests(PerClusterState memory) {
    super(Void.class, "access-rules");
    this.requested = Collections.newSetFromMap(memory.newMap());
  }

  void add(ResourceID cluster) {
    if (requested.add(cluster) && isRunning()) {
      getEventHandler().handleEvent(new Event(cluster));
    }
  }

  /** Restored records need the enforcement too, even if no resource refers to the ensemble. */
  boolean areNeeded(ResourceID cluster, Observation observation) {
    return requested.contains(cluster)
        || RestoreResultReader.find(observation.objects())
            .filter(RestoreResult::hasAccessRecords)
            .isPresent();
  }

  boolean isUnrecorded(ResourceID cluster, ObservedState state) {
    return requested.contains(cluster) && state.recordedAccessRules() == AccessRulesStage.NONE;
  }

  @Override
  public Set<Void> getSecondaryResources(ZookeeperCluster cluster) {
    return Set.of();
  }
}
