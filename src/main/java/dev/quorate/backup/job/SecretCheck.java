package dev.quorate.backup.job;

import dev.quorate.backup.format.MountedSecret;
import dev.quorate.model.Sleeper;
import dev.quorate.model.job.SecretMounts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks before a job starts that its Secrets exist and are UTF-8. Errors name the Secret. */
public record SecretCheck(SecretMounts secrets, Sleeper sleeper) {
  private static final Logger LOG = LoggerFactory.getLogger(SecretCheck.class);

  private static final Duration POLL_INTERVAL = Duration.ofSeconds(1);

  /**
   * Runs the check.
   *
   * @param maxWait how long to wait for a missing Secret, which a GitOps tool may still create
   */
  public void run(Duration maxWait) throws IOException, InterruptedException {
    var missing = describeMissing();
    long polls = maxWait.dividedBy(POLL_INTERVAL);
    if (missing.isPresent() && polls > 0) {
      LOG.info("waiting up to {} seconds: {}", maxWait.toSeconds(), missing.get());
    }
    for (long poll = 0; missing.isPresent() && poll < polls; poll++) {
      sleeper.sleep(POLL_INTERVAL);
      missing = describeMissing();
    }
    if (missing.isPresent()) {
      throw new IOException(missing.get());
    }
  }

  private Optional<String> describeMissing() throws IOException {
    for (var mount : secrets.mounts()) {
      if (!hasAnyEntry(mount)) {
        return Optional.of(
            "Secret %s does not exist in this namespace, or has no value for %s; create or correct it"
                .formatted(mount.secret(), String.join(" or ", mount.entries())));
      }
    }
    return Optional.empty();
  }

  /** Reads all entries, to check their encoding. */
  private static boolean hasAnyEntry(SecretMounts.Mount mount) throws IOException {
    var secret = new MountedSecret(Path.of(mount.directory()), "Secret " + mount.secret());
    boolean hasEntry = false;
    for (var entry : mount.entries()) {
      hasEntry |= secret.find(entry).isPresent();
    }
    return hasEntry;
  }
}
