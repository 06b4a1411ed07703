package dev.quorate.ensemble.desired;

import dev.quorate.ensemble.desired.object.Fingerprint;
import dev.quorate.model.job.BackupStorageType;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.spec.Ensemble;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Computes the annotation on a member's PVC that records {@code spec.restoreFrom}: a fingerprint of
 * the field, and the UID of the first resource that used the PVC with it. It distinguishes the data
 * of this resource from that of an earlier one with the same manifest.
 */
public final class RestoreFromAnnotation {
  private RestoreFromAnnotation() {}

  /**
   * Returns the value that a PVC of this ensemble should have, or an empty string for none.
   *
   * @param currentValue the value that the PVC has
   */
  public static String desiredValue(Ensemble ensemble, String currentValue) {
    return matches(ensemble, currentValue)
        ? currentValue
        : ensemble
            .requests()
            .restore()
            .map(restoreSource -> prefix(restoreSource) + ensemble.owner().uid())
            .orElse("");
  }

  /** Whether the PVC was last used with the same {@code spec.restoreFrom}. */
  private static boolean matches(Ensemble ensemble, String currentValue) {
    return ensemble
        .requests()
        .restore()
        .filter(restoreSource -> currentValue.startsWith(prefix(restoreSource)))
        .isPresent();
  }

  /** Returns whether this resource was the first to use the PVC with its {@code restoreFrom}. */
  public static boolean isOwn(Ensemble ensemble, String currentValue) {
    return matches(ensemble, currentValue) && currentValue.endsWith(" " + ensemble.owner().uid());
  }

  /**
   * Returns whether the PVC was left by an earlier resource with the same {@code spec.restoreFrom}.
   */
  public static boolean isInherited(Ensemble ensemble, String currentValue) {
    return matches(ensemble, currentValue) && !isOwn(ensemble, currentValue);
  }

  /**
   * The fingerprint covers the fields that select the data, but not the credentials or the image.
   */
  private static String prefix(RestoreSource restoreSource) {
    var storage = restoreSource.storage();
    var parts = new ArrayList<>(List.of(storage.path()));
    parts.addAll(
        switch (storage.type()) {
          case BackupStorageType.Pvc pvc -> List.of(pvc.name(), "", "");
          case BackupStorageType.S3 s3 -> List.of("", s3.name(), s3.endpoint().orElse(""));
          case BackupStorageType.Cloud cloud -> List.of("", cloud.id().name(), cloud.endpoint());
        });
    parts.add(restoreSource.backup().orElse(""));
    parts.add(restoreSource.until().map(Instant::toString).orElse(""));
    return Fingerprint.of(parts) + " ";
  }
}
