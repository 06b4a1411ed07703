package dev.quorate.desired;

import dev.quorate.desired.object.Fingerprint;
import dev.quorate.model.BackupStorage;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Restore;
import java.time.Instant;
import java.util.List;

/**
 * The annotation on a member's PVC that records {@code spec.restoreFrom}: a fingerprint of the
 * field, and the uid of the first resource that used the PVC with it. It distinguishes an ensemble
 * that is brought back with the same manifest from one that asks for different data.
 */
public final class RestoreRecord {
  private RestoreRecord() {}

  /**
   * The annotation that a PVC of this ensemble should have; empty for none.
   *
   * @param present the one that it has
   */
  public static String of(Ensemble ensemble, String present) {
    return matches(ensemble, present)
        ? present
        : ensemble.restore().map(restore -> prefix(restore) + ensemble.owner().uid()).orElse("");
  }

  /** Whether the PVC was last used with the same {@code spec.restoreFrom}. */
  public static boolean matches(Ensemble ensemble, String present) {
    return ensemble.restore().filter(restore -> present.startsWith(prefix(restore))).isPresent();
  }

  /** Whether an earlier resource with the same {@code spec.restoreFrom} has left the PVC. */
  public static boolean isInherited(Ensemble ensemble, String present) {
    return matches(ensemble, present) && !present.endsWith(" " + ensemble.owner().uid());
  }

  /** Covers what selects the data, and not the credentials or the image that read it. */
  private static String prefix(Restore restore) {
    var storage = restore.storage();
    return Fingerprint.of(
            List.of(
                storage.path(),
                storage.claim().orElse(""),
                storage.bucket().map(BackupStorage.Bucket::name).orElse(""),
                storage.bucket().flatMap(BackupStorage.Bucket::endpoint).orElse(""),
                restore.backup().orElse(""),
                restore.until().map(Instant::toString).orElse("")))
        + " ";
  }
}
