package dev.quorate.model.job;

import java.time.Instant;
import java.util.List;

/**
 * The parameters that the operator passes as JSON to the pod of a {@code ZookeeperRestore}.
 *
 * @param uid the UID of the {@code ZookeeperCluster}, which selects its backups
 */
public record SubtreeTask(String uid, StorageLocation place, Request request, Target target) {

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
