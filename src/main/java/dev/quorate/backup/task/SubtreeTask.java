package dev.quorate.backup.task;

import dev.quorate.model.job.StorageLocation;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The parameters that the operator passes as JSON to the pod of a {@code ZookeeperRestore}.
 *
 * @param uid the UID of the {@code ZookeeperCluster}, which selects its backups
 * @param expiry when the pod may not start any more; null if there is no limit
 */
public record SubtreeTask(
    String uid, StorageLocation place, Request request, Target target, Instant expiry) {

  /**
   * Returns the result for a pod that starts too late. The operator deletes such a pod earlier, but
   * only if it is running itself.
   */
  public Optional<SubtreeResult> findExpiry(Instant now) {
    return Optional.ofNullable(expiry)
        .filter(now::isAfter)
        .map(_ -> SubtreeResult.expired("its pod started too late"));
  }

  /**
   * What to do with which subtree.
   *
   * @param reportOnly whether only the changes since the target time are listed
   */
  public record Request(
      String path, Instant until, boolean replace, boolean dryRun, boolean reportOnly) {}

  /**
   * The ensemble to restore into.
   *
   * @param servers the client addresses, as {@code host:port}
   * @param superuserSecret the mount path of the superuser's Secret
   * @param tlsSecret the mount path of the operator's certificate; null without TLS
   * @param maxBuffer the members' {@code jute.maxbuffer}
   */
  public record Target(
      List<String> servers,
      String superuserSecret,
      String tlsSecret,
      int maxBuffer,
      boolean supportsTtl) {}
}
