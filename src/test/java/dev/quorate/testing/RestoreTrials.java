package dev.quorate.testing;

import dev.quorate.ensemble.desired.job.RestoreTrialPod;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.RestoreTrialFacts;
import dev.quorate.model.job.BackupStorage;
import dev.quorate.model.job.BackupStorageType;
import dev.quorate.model.job.JobImage;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * Fixtures for an in-place restore: an ensemble that requests it, and the trial pod that checks the
 * backup.
 */
public final class RestoreTrials {
  public static final Ensemble DESIRED = of("nightly");

  private RestoreTrials() {}

  /** Returns an ensemble of three voters that requests an in-place restore of the given backup. */
  public static Ensemble of(String backup) {
    return Ensembles.of(3).restoreInPlace(source(backup)).build();
  }

  /** Returns the given backup on a PVC named "backups". */
  public static RestoreSource source(String backup) {
    var storage =
        new BackupStorage(
            "ns/zk",
            new BackupStorageType.Pvc("backups"),
            Optional.empty(),
            BackupStorage.PodIdentity.DEFAULT);
    return new RestoreSource(
        new JobImage("quorate:1", List.of()), Optional.of(backup), Optional.empty(), storage);
  }

  public static LiveObject failed(Ensemble ensemble) {
    return pod(
        ensemble,
        false,
        Optional.of("it is encrypted with another key"),
        OptionalLong.empty(),
        false);
  }

  public static LiveObject passed(Ensemble ensemble) {
    return passed(ensemble, OptionalLong.of(1000));
  }

  /** Returns a trial pod that has found a valid backup of the given size in bytes. */
  public static LiveObject passed(Ensemble ensemble, OptionalLong size) {
    return pod(ensemble, true, Optional.empty(), size, false);
  }

  public static LiveObject passedWithAccessRecords(Ensemble ensemble) {
    return pod(ensemble, true, Optional.empty(), OptionalLong.of(1000), true);
  }

  private static LiveObject pod(
      Ensemble ensemble,
      boolean passed,
      Optional<String> problem,
      OptionalLong size,
      boolean hasRecords) {
    var backup = ensemble.requests().newHistory().orElseThrow().backup().orElseThrow();
    var meta = RestoreTrialPod.of(ensemble, backup).getMetadata();
    return new LiveObjectBuilder("Pod", meta.getName())
        .uid("uid-of-trial")
        .restoreTrial(
            Optional.of(
                new RestoreTrialFacts(
                    meta.getAnnotations().get(Labels.REVISION),
                    passed,
                    problem,
                    true,
                    size,
                    Optional.empty(),
                    hasRecords)))
        .build();
  }
}
