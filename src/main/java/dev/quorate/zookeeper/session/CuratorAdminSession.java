package dev.quorate.zookeeper.session;

import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.zookeeper.session.AdminResult.Done;
import dev.quorate.zookeeper.session.AdminResult.OutcomeUnknown;
import dev.quorate.zookeeper.session.AdminResult.Rejected;
import dev.quorate.zookeeper.session.AdminResult.Unreachable;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.apache.curator.framework.CuratorFramework;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;

/**
 * The {@link AdminSession} that {@link CuratorZooKeeperAdmin} opens. It maps the results and
 * exceptions of Curator to an {@link AdminResult}.
 */
final class CuratorAdminSession implements AdminSession {
  private final Connection connection;
  private final CuratorFramework client;

  CuratorAdminSession(Connection connection) {
    this.connection = connection;
    this.client = connection.curator();
  }

  @Override
  public AdminResult<QuorumConfig> committedConfig() {
    return send(() -> {
      sync();
      var text = decode(client.getConfig().forEnsemble());
      return QuorumConfig.parse(text)
          .<AdminResult<QuorumConfig>>map(Done::new)
          .orElseGet(() -> rejected(AdminRejection.UNREADABLE_CONFIG, text));
    });
  }

  @Override
  public AdminResult<QuorumConfig> reconfigure(MembershipChange change, QuorumConfig expected) {
    if (expected.version() < 0) {
      throw new IllegalArgumentException(
          "a reconfiguration requires the expected config version, but got -1");
    }
    return send(() -> {
      var text = decode(reconfigureFrom(expected, change));
      return QuorumConfig.parse(text)
          .<AdminResult<QuorumConfig>>map(Done::new)
          .orElseGet(() ->
              new OutcomeUnknown<>(
                  "the change was applied, but its result cannot be parsed: " + text));
    });
  }

  private byte[] reconfigureFrom(QuorumConfig expected, MembershipChange change) throws Exception {
    long version = expected.version();
    // Servers accept a line without a client port only in a non-incremental reconfig, which lists
    // all members.
    if (change.joining().stream().anyMatch(ServerLine::lacksClientPorts)) {
      var allMembers = change.applyTo(expected).stream().map(ServerLine::render).toList();
      return client.reconfig().withNewMembers(allMembers).fromConfig(version).forEnsemble();
    }
    List<String> joining = change.joining().stream().map(ServerLine::render).toList();
    List<String> leaving = change.leaving().stream().map(MemberId::toString).toList();
    var reconfig = client.reconfig();
    if (leaving.isEmpty()) {
      return reconfig.joining(joining).fromConfig(version).forEnsemble();
    }
    var leave = reconfig.leaving(leaving);
    return joining.isEmpty()
        ? leave.fromConfig(version).forEnsemble()
        : leave.joining(joining).fromConfig(version).forEnsemble();
  }

  @Override
  public AdminResult<Duration> barrier() {
    return send(() -> {
      long start = System.nanoTime();
      // A multi goes through the leader and is committed like any write, even if it only checks
      // that the root znode exists.
      client.transaction().forOperations(client.transactionOp().check().forPath("/"));
      return new Done<>(Duration.ofNanos(System.nanoTime() - start));
    });
  }

  /** Returns whether the server has authenticated this session as the superuser. */
  AdminResult<Boolean> isSuperuser() {
    return send(() -> new Done<>(connection.isSuperuser()));
  }

  private void sync() throws Exception {
    var done = new CompletableFuture<Integer>();
    client
        .sync()
        .inBackground((_, event) -> done.complete(event.getResultCode()))
        .forPath(ZooDefs.CONFIG_NODE);
    var code =
        KeeperException.Code.get(
            done.get(connection.requestTimeout().toMillis(), TimeUnit.MILLISECONDS));
    if (code != KeeperException.Code.OK) {
      throw KeeperException.create(code, ZooDefs.CONFIG_NODE);
    }
  }

  private <T> AdminResult<T> send(Connection.Request<AdminResult<T>> request) {
    try {
      return connection.call(request);
    } catch (RequestFailedException e) {
      return switch (e.getCause()) {
        case KeeperException error -> toResult(error);
        case TimeoutException _ ->
            new OutcomeUnknown<>(
                "no response within %d ms".formatted(connection.requestTimeout().toMillis()));
        case null, default ->
            e.wasSent() ? new OutcomeUnknown<>(e.getMessage()) : new Unreachable<>(e.getMessage());
      };
    }
  }

  /**
   * Maps a ZooKeeper error to a rejection, or to an unknown outcome if the request may have been
   * applied.
   */
  static <T> AdminResult<T> toResult(KeeperException e) {
    return AdminRejection.of(e.code())
        .<AdminResult<T>>map(kind -> rejected(kind, e.getMessage()))
        .orElseGet(() -> new OutcomeUnknown<>(e.getMessage()));
  }

  private static <T> AdminResult<T> rejected(AdminRejection kind, String detail) {
    return new Rejected<>(kind, kind.explanation() + " (" + detail + ")");
  }

  private static String decode(byte[] data) {
    return new String(data, StandardCharsets.UTF_8);
  }

  @Override
  public void close() {
    connection.close();
  }
}
