package dev.quorate.model.job;

import java.time.Instant;
import java.util.Optional;

/**
 * The backup from which an ensemble is restored.
 *
 * @param image the image of the container that performs the restore
 * @param backup the name of the backup; empty for the newest data
 * @param until the target time for point-in-time recovery; empty for exactly the named backup, or
 *     else for the newest data
 */
public record RestoreSource(
    JobImage image, Optional<String> backup, Optional<Instant> until, BackupStorage storage) {

  /** The target time that stands for the end of the transaction log archive. */
  public static final Instant LATEST = Instant.parse("9999-12-31T23:59:59Z");

  /** Returns whether the restore uses the transaction log archive, if there is one. */
  public boolean replaysLog() {
    return until.isPresent() || backup.isEmpty();
  }

  /** Returns a description of the backup for messages. */
  public String displayName() {
    if (until.filter(LATEST::equals).isPresent()) {
      return backup.map(name -> "backup " + name).orElse("the newest backup")
          + " with all archived transactions";
    }
    return backup
        .map(name -> "backup " + name)
        .or(() -> until.map(time -> "the newest backup before " + time))
        .orElse("the newest data");
  }
}
