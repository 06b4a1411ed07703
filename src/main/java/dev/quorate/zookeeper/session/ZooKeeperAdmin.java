package dev.quorate.zookeeper.session;

import java.util.List;

/**
 * Opens the sessions in which the operator administers an ensemble. A session reads the dynamic
 * configuration, changes it (a reconfig) or commits a barrier: a write that changes no data and
 * proves that a quorum commits. {@link WriteCheck} also sends its test write through such a
 * session. Routine health checks use four-letter word commands instead.
 */
public interface ZooKeeperAdmin {

  /**
   * Opens a session and returns immediately; its first request waits for the connection.
   *
   * @param servers the members to connect to, one at a time, as {@code host:port}
   */
  AdminSession open(List<String> servers, Login login);
}
