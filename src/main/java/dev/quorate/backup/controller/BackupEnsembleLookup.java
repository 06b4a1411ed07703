package dev.quorate.backup.controller;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.api.ZookeeperBackup;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.ensemble.lookup.EnsembleLookup.Result;
import dev.quorate.ensemble.state.DataComparisonResult.Verdict;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.CommonMetadata;
import dev.quorate.model.spec.NewHistoryRequest;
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

  /**
   * Returns what the objects that are created for the ensemble get from its spec. Right after the
   * start of the operator, the ensemble is not cached yet.
   */
  CommonMetadata commonMetadata(HasMetadata resource, ClusterReferenceSpec reference) {
    return ensembles
        .findCached(resource, reference)
        .map(cached -> cached.ensemble().commonMetadata())
        .orElseGet(() ->
            CommonMetadata.ofResource(
                ensembles
                    .client()
                    .resources(ZookeeperCluster.class)
                    .inNamespace(resource.getMetadata().getNamespace())
                    .withName(EnsembleLookup.nameOf(reference))
                    .get()));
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

  /** If its backup expired, a restore would fail, possibly after it has stopped the members. */
  boolean awaitsRestore(ZookeeperBackup backup, CachedEnsemble source) {
    var data = source.topology().data();
    var requested = source.ensemble().requests().newHistory().map(NewHistoryRequest::marker);
    return data.restoring()
        || (requested.isPresent() && !requested.equals(data.history()))
        || isReadByNewEnsemble(backup, source.ensemble().names());
  }

  /** Other namespaces are ignored, because a tenant could otherwise fill the storage. */
  private boolean isReadByNewEnsemble(ZookeeperBackup backup, ResourceNames source) {
    var spec = backup.getSpec();
    if (!BackupStorageRules.isWellFormed(spec.storage())) {
      return false;
    }
    var storage = BackupStorageRules.toBackupStorage(spec.storage(), source.qualifiedName());
    return ensembles.ensembles().ids().stream()
        .flatMap(id -> ensembles.ensembles().find(id).stream())
        .filter(cached -> cached.ensemble().names().namespace().equals(source.namespace()))
        .filter(cached -> !cached.topology().formed())
        .flatMap(cached -> cached.ensemble().requests().restore().stream())
        .anyMatch(restore -> restore.storage().hasSameFilesAs(storage));
  }

  /** Returns why no pod may copy the leader's data now (invariant I16). */
  Optional<ConditionValue> findDataBlocker(HasMetadata resource, ClusterReferenceSpec reference) {
    return dataVerdict(resource, reference).distrustsLeader()
        ? BackupConditions.waitFor(
            "the leader's data differs from that of other members, so no copy is taken; check the status of the ZookeeperCluster")
        : Optional.empty();
  }
}
