package dev.quorate.zookeeper.session;

import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.QuorumConfig;
import java.time.Duration;

/**
 * A session for reading and changing an ensemble's dynamic configuration, and for barriers: writes
 * that change no data and prove that a quorum commits. It is used by one thread. It never retries:
 * after an unknown outcome, close it and read the configuration again in a new session.
 */
public interface AdminSession extends AutoCloseable {

  /**
   * Reads the committed configuration after a sync, so that a lagging server does not return an old
   * one. A leader that has just lost its leadership may still do so; every change is therefore
   * guarded by the version that was read.
   */
  AdminResult<QuorumConfig> committedConfig();

  /**
   * Changes the membership if the committed configuration still has the version that was read.
   *
   * @return the new configuration
   */
  AdminResult<QuorumConfig> reconfigure(MembershipChange change, QuorumConfig expected);

  /**
   * Commits a transaction that changes no data and triggers no watch. Once it has succeeded, a
   * quorum of the current configuration has processed everything before it.
   *
   * @return how long the commit took
   */
  AdminResult<Duration> barrier();

  /** Closes the session. Takes no longer than the request timeout. */
  @Override
  void close();
}
