package dev.quorate.backup.controller;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.lookup.EnsembleLookup.Result;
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
}
