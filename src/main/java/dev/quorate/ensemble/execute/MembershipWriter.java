package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.ensemble.plan.WriteResult.Failed;
import dev.quorate.model.Reason;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.zookeeper.session.AdminRejection;
import dev.quorate.zookeeper.session.AdminResult;
import dev.quorate.zookeeper.session.AdminResult.Done;
import dev.quorate.zookeeper.session.AdminResult.OutcomeUnknown;
import dev.quorate.zookeeper.session.AdminResult.Rejected;
import dev.quorate.zookeeper.session.AdminResult.Unreachable;
import dev.quorate.zookeeper.session.AdminSession;
import dev.quorate.zookeeper.session.Login;
import dev.quorate.zookeeper.session.ZooKeeperAdmin;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Sends reconfig requests and barrier writes to ZooKeeper, and converts each response to a {@link
 * WriteResult}. A barrier is a write that changes no data; its commit proves that the quorum works
 * before a removed member's pod or volumes are deleted. This class never retries: anything except a
 * clear success is a failure, and the next reconciliation reads the configuration again.
 */
record MembershipWriter(ZooKeeperAdmin admin) {

  /**
   * Changes the dynamic configuration if it still equals the one that the plan was based on.
   *
   * @param login the superuser's credentials; empty if the Secret has no password
   */
  WriteResult reconfigure(Action.Reconfigure action, Optional<Login.Superuser> login) {
    return inSession(action.contacts(), login, session -> reconfigure(action, session));
  }

  private static WriteResult reconfigure(Action.Reconfigure action, AdminSession session) {
    String description = ActionDescription.of(action);
    return switch (session.committedConfig()) {
      case Done<QuorumConfig>(QuorumConfig committed) when !committed.equals(action.from()) ->
          new Failed(
              Reason.SITUATION_CHANGED,
              ("%s: skipped, because the dynamic configuration has version %s instead"
                      + " of the expected %s; the operator will plan again")
                  .formatted(description, committed.versionHex(), action.from().versionHex()));
      case Done<QuorumConfig> _ ->
          toWriteResult(description, session.reconfigure(action.change(), action.from()));
      case Rejected<QuorumConfig> rejected -> toWriteResult(description, rejected);
      case Unreachable<QuorumConfig> unreachable -> toWriteResult(description, unreachable);
      case OutcomeUnknown<QuorumConfig>(String cause) -> configNotRead(description, cause);
    };
  }

  /** Performs a write that a majority of the voters must commit. */
  WriteResult commitBarrier(Action action, List<String> servers, Optional<Login.Superuser> login) {
    return inSession(
        servers,
        login,
        session ->
            toWriteResult(
                "test write before the step to " + ActionDescription.of(action),
                session.barrier()));
  }

  private WriteResult inSession(
      List<String> servers,
      Optional<Login.Superuser> login,
      Function<AdminSession, WriteResult> request) {
    if (login.isEmpty()) {
      return new Failed(
          Reason.SUPERUSER_REFUSED,
          "cannot log in to ZooKeeper because the superuser Secret has no password; restore the Secret");
    }
    if (servers.isEmpty()) {
      return new Failed(
          Reason.MEMBER_UNREACHABLE, "no synced voter is available to receive the request");
    }
    try (var session = admin.open(servers, login.get())) {
      return request.apply(session);
    }
  }

  private static <T> WriteResult toWriteResult(String description, AdminResult<T> result) {
    return switch (result) {
      case Done<T> _ -> WriteResult.changed();
      case Rejected<T>(AdminRejection kind, String message) ->
          new Failed(toReason(kind), description + ": " + message);
      case Unreachable<T>(String cause) ->
          new Failed(
              Reason.MEMBER_UNREACHABLE, description + ": the request was not sent: " + cause);
      case OutcomeUnknown<T>(String cause) ->
          new Failed(
              Reason.OUTCOME_UNKNOWN,
              description
                  + ": the outcome is unknown, so the operator will read the dynamic configuration again; "
                  + cause);
    };
  }

  /** No reconfig was sent, so the outcome is known although the read was not answered. */
  private static WriteResult configNotRead(String description, String cause) {
    return new Failed(
        Reason.MEMBER_UNREACHABLE,
        description
            + ": the request was not sent because the dynamic configuration could not be read; "
            + cause);
  }

  private static Reason toReason(AdminRejection kind) {
    return switch (kind) {
      case BAD_VERSION, RECONFIG_IN_PROGRESS, THROTTLED, READ_ONLY -> Reason.SITUATION_CHANGED;
      case NO_AUTH -> Reason.SUPERUSER_REFUSED;
      case NEW_CONFIG_NO_QUORUM,
          BAD_ARGUMENTS,
          RECONFIG_DISABLED,
          UNIMPLEMENTED,
          UNREADABLE_CONFIG ->
          Reason.RECONFIG_REFUSED;
    };
  }
}
