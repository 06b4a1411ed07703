package dev.quorate.backup.controller;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.lookup.EnsembleLookup.Result;
import dev.quorate.ensemble.state.DataComparisonResult.Verdict;
import dev.quorate.model.ConditionValue;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/**
 * Finds the ensemble to back up. Unlike {@link EnsembleLookup}, it accepts a paused ensemble,
 * because a backup changes nothing in it.
 */
record BackupEnsembleLookup(EnsembleLookup ensembles) {

  Result find(HasMetadata resource, ClusterReferenceSpec reference) {
    var result = ensembles.find(resource, reference);
    return result instanceof Result.Paused
        ? ensembles
            .findCached(resource, reference)
            .filter(cached -> cached.topology().formed() && !cached.ensemble().requests().stopped())
            .<Result>map(Result.Found::new)
            .orElse(result)
        : result;
  }

  Optional<ConditionValue> findAccessDenial(HasMetadata resource, ClusterReferenceSpec reference) {
    return ensembles.findAccessDenial(resource, reference);
  }

  boolean isStopped(HasMetadata resource, ClusterReferenceSpec reference) {
    return ensembles
        .findCached(resource, reference)
        .filter(cached -> cached.ensemble().requests().stopped())
        .isPresent();
  }

  boolean isStopping(HasMetadata resource, ClusterReferenceSpec reference) {
    return ensembles.findCached(resource, reference).filter(CachedEnsemble::isStopping).isPresent();
  }

  Verdict dataVerdict(HasMetadata resource, ClusterReferenceSpec reference) {
    return ensembles.findCached(resource, reference).isPresent()
        ? ensembles.ensembles().dataVerdict(EnsembleLookup.clusterId(resource, reference))
        : Verdict.PENDING;
  }

  /** Returns why no pod may copy the leader's data now (invariant I16). */
  Optional<ConditionValue> findDataBlocker(HasMetadata resource, ClusterReferenceSpec reference) {
    return dataVerdict(resource, reference).distrustsLeader()
        ? BackupConditions.waitFor(
            "the leader's data differs from that of other members, so no copy is taken; check the status of the ZookeeperCluster")
        : Optional.empty();
  }
}
