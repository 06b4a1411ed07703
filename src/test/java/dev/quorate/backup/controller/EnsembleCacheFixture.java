package dev.quorate.backup.controller;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.planner.Planner;
import dev.quorate.ensemble.planner.ReconcileIntervals;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.BackupStorageType;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Fills an {@link EnsembleCache} with the result of a simulated reconciliation of an ensemble. */
final class EnsembleCacheFixture {
  private static final Planner PLANNER =
      new Planner(
          (ensemble, topology) -> Renderings.of(ensemble, topology, MemberScripts.fromClasspath()),
          new ReconcileIntervals(Duration.ofSeconds(10), Duration.ofSeconds(1)));

  private EnsembleCacheFixture() {}

  static EnsembleCache of(Ensemble ensemble, ObservedStates states) {
    return reconcile(new EnsembleCache(), ensemble, states);
  }

  static EnsembleCache reconcile(EnsembleCache cache, Ensemble ensemble, ObservedStates states) {
    var state = states.build();
    cache.onReconciled(
        new ReconcileSummary.Planned(
            new ValidationResult.Valid(ensemble, List.of(), List.of()),
            state,
            PLANNER.plan(ensemble, state),
            ExecutionResult.none()));
    return cache;
  }

  /** Returns an S3 storage whose credentials are in the Secret {@code read-only}. */
  static BackupStorage readOnlyBucket(String path) {
    var bucket =
        new BackupStorageType.S3(
            "backups",
            "us-east-1",
            Optional.empty(),
            false,
            Optional.of("read-only"),
            Optional.empty(),
            Optional.empty());
    return new BackupStorage(path, bucket, Optional.empty(), BackupStorage.PodIdentity.DEFAULT);
  }
}
