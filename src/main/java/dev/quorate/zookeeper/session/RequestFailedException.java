package dev.quorate.zookeeper.session;

import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import org.apache.zookeeper.KeeperException;

/** Thrown when a request was not sent, was rejected, or has an unknown outcome. */
public final class RequestFailedException extends Exception {
  private static final long serialVersionUID = 1L;

  private enum Kind {
    NOT_SENT,
    REJECTED,
    OTHER
  }

  private final Kind kind;

  public RequestFailedException(String message) {
    this(message, Kind.OTHER, null);
  }

  private RequestFailedException(String message, Kind kind, Exception cause) {
    super(message, cause);
    this.kind = kind;
  }

  static RequestFailedException notSent(String message) {
    return new RequestFailedException(message, Kind.NOT_SENT, null);
  }

  static RequestFailedException noSession(Duration timeout) {
    return notSent("no server opened a session within %d ms".formatted(timeout.toMillis()));
  }

  static RequestFailedException of(Exception cause) {
    var rejection =
        cause instanceof KeeperException error ? explainRejection(error) : Optional.<String>empty();
    return new RequestFailedException(
        rejection.orElse(Objects.requireNonNullElse(cause.getMessage(), cause.toString())),
        rejection.isPresent() ? Kind.REJECTED : Kind.OTHER,
        cause);
  }

  private static Optional<String> explainRejection(KeeperException error) {
    return Optional.ofNullable(
            switch (error.code()) {
              case QUOTAEXCEEDED ->
                  "a quota on a parent of %s is exceeded; raise the quota, or delete znodes under that parent";
              case NOCHILDRENFOREPHEMERALS ->
                  "a parent of %s is an ephemeral znode, which cannot have children; choose another path";
              case INVALIDACL ->
                  "ZooKeeper rejects the ACL of %s as invalid (InvalidACL), for example because"
                      + " the members do not support one of its authentication schemes";
              default -> null;
            })
        .map(format -> format.formatted(error.getPath()));
  }

  /** Returns false if the request certainly had no effect, because there was no session. */
  boolean wasSent() {
    return kind != Kind.NOT_SENT;
  }

  /**
   * Returns whether the same request would be rejected again, regardless of the ensemble's health.
   */
  public boolean isRejected() {
    return kind == Kind.REJECTED;
  }
}
