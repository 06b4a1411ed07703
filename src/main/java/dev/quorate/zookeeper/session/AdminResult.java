package dev.quorate.zookeeper.session;

/**
 * The outcome of a request in an {@link AdminSession}. It distinguishes a request that certainly
 * had no effect from one whose outcome is unknown.
 */
public sealed interface AdminResult<T> {

  /** The request succeeded. */
  record Done<T>(T value) implements AdminResult<T> {}

  /** The ensemble rejected the request; nothing has changed. */
  record Rejected<T>(AdminRejection kind, String message) implements AdminResult<T> {}

  /** No server opened a session, so nothing was sent. */
  record Unreachable<T>(String reason) implements AdminResult<T> {}

  /**
   * The request was sent but not answered. It may have been applied, or may still be applied later.
   */
  record OutcomeUnknown<T>(String reason) implements AdminResult<T> {}
}
