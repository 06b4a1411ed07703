package dev.quorate.zookeeper.session;

import java.util.Optional;
import org.apache.zookeeper.KeeperException;

/**
 * The reasons why an ensemble rejects a request in an {@link AdminSession}. A rejected request has
 * had no effect.
 */
public enum AdminRejection {
  BAD_VERSION("the dynamic configuration has changed since it was read"),
  NEW_CONFIG_NO_QUORUM("a majority of the new voters is not connected and synced"),
  RECONFIG_IN_PROGRESS("another reconfiguration is in progress"),
  NO_AUTH("the session has no permission for this request (NoAuth)"),
  BAD_ARGUMENTS("ZooKeeper rejects the change as invalid (syntax, addresses or number of voters)"),
  RECONFIG_DISABLED("reconfigEnabled is not set on the leader"),
  UNIMPLEMENTED("the server runs in standalone mode and has no dynamic configuration"),
  READ_ONLY("the server has no quorum and is in read-only mode"),
  THROTTLED("the server is overloaded and throttled the request"),
  /** The configuration was read but cannot be parsed. This is not a ZooKeeper error code. */
  UNREADABLE_CONFIG("the dynamic configuration cannot be parsed");

  private final String explanation;

  AdminRejection(String explanation) {
    this.explanation = explanation;
  }

  public String explanation() {
    return explanation;
  }

  /** Returns empty for every error code after which the request may have been applied. */
  static Optional<AdminRejection> of(KeeperException.Code code) {
    return switch (code) {
      case BADVERSION -> Optional.of(BAD_VERSION);
      case NEWCONFIGNOQUORUM -> Optional.of(NEW_CONFIG_NO_QUORUM);
      case RECONFIGINPROGRESS -> Optional.of(RECONFIG_IN_PROGRESS);
      case NOAUTH, AUTHFAILED -> Optional.of(NO_AUTH);
      case BADARGUMENTS -> Optional.of(BAD_ARGUMENTS);
      case RECONFIGDISABLED -> Optional.of(RECONFIG_DISABLED);
      case UNIMPLEMENTED -> Optional.of(UNIMPLEMENTED);
      case NOTREADONLY -> Optional.of(READ_ONLY);
      case THROTTLEDOP -> Optional.of(THROTTLED);
      default -> Optional.empty();
    };
  }
}
