package dev.quorate.backup.job;

import dev.quorate.model.MemberId;
import dev.quorate.model.Role;
import dev.quorate.model.ServerLine;
import dev.quorate.model.job.BackupTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * A server that follows an ensemble. It is in no list and has no vote, so no member has to know of
 * it, and nobody misses it when it ends.
 */
final class UnlistedObserver implements AutoCloseable {
  /** Above those of all members, because a server calls back whoever has a lower one. */
  private static final int FIRST_ID = 201;

  private static final int IDS = 54;

  private static final Duration LOOK = Duration.ofMillis(200);

  private final Server server;
  private final Thread thread;

  /** Gives access to the server that it runs. */
  private static final class Server extends QuorumPeerMain {
    private final InstantSource clock;
    private final Optional<Instant> heard;
    private volatile Exception failure;
    private volatile FollowingPeer peer;

    Server(InstantSource clock, Optional<Instant> heard) {
      this.clock = clock;
      this.heard = heard;
    }

    void run(QuorumPeerConfig config) {
      try {
        runFromConfig(config);
      } catch (Exception e) {
        failure = e;
      }
    }

    @Override
    protected QuorumPeer getQuorumPeer() throws SaslException {
      peer = new FollowingPeer(heard, clock);
      return peer;
    }

    /** Whether it has what the leader had when it came. */
    boolean serves() {
      var server = peer == null ? null : peer.getActiveServer();
      return server != null && server.isRunning();
    }
  }

  private UnlistedObserver(QuorumPeerConfig config, Server server) {
    this.server = server;
    thread = Thread.ofPlatform().name("observer").daemon().start(() -> server.run(config));
  }

  /**
   * Begins to follow, and returns at once.
   *
   * @param address under which members find this one
   * @param folder for its files; empty, or with data to go on from
   * @param heard when these data were complete; empty when there are none yet
   */
  static UnlistedObserver start(
      BackupTask task, String address, Path folder, InstantSource clock, Optional<Instant> heard)
      throws IOException {
    // The format of the leader's transactions depends on it. ZooKeeper reads the property only
    // once,
    // which may have been before the configuration is parsed.
    ZooKeeperServer.setCloseSessionTxnEnabled(
        Boolean.parseBoolean(task.settings().getOrDefault("closeSessionTxn.enabled", "true")));
    return new UnlistedObserver(
        config(task.servers(), task.settings(), address, folder), new Server(clock, heard));
  }

  /**
   * Returns when it has all data of the ensemble, as a member has it.
   *
   * @throws IOException when that lasts too long
   */
  void awaitData(Duration limit) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + limit.toNanos();
    while (!server.serves()) {
      if (hasEnded(LOOK)) {
        throw new IOException("cannot follow the ensemble: " + server.failure, server.failure);
      }
      if (System.nanoTime() > deadline) {
        throw new IOException(
            "no leader has given all of the data within %d s".formatted(limit.toSeconds()));
      }
    }
  }

  /** Waits for that so long. */
  boolean hasEnded(Duration pause) throws InterruptedException {
    return thread.join(pause);
  }

  /** Empty while it starts. */
  Optional<FollowingPeer> peer() {
    return Optional.ofNullable(server.peer);
  }

  /** It cannot be ended before it has begun. */
  @Override
  public void close() throws IOException {
    try {
      while (!hasEnded(LOOK)) {
        Optional.ofNullable(server.peer)
            .filter(QuorumPeer::isAlive)
            .ifPresent(QuorumPeer::shutdown);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while a server ends", e);
    }
  }

  /**
   * The same as for every member that joins: it learns the ensemble's list, which is not its own.
   */
  private static QuorumPeerConfig config(
      List<String> servers, Map<String, String> settings, String address, Path folder)
      throws IOException {
    Files.createDirectories(folder);
    // Several may follow at a time, and have different addresses.
    int id = FIRST_ID + Math.floorMod(address.hashCode(), IDS);
    Files.writeString(folder.resolve("myid"), Integer.toString(id));
    List<String> list = new ArrayList<>(servers);
    list.add(ServerLine.of(new MemberId(id), address, Role.OBSERVER).render());
    var lines = new Properties();
    lines.putAll(settings);
    lines.setProperty("dataDir", folder.toString());
    lines.setProperty(
        "dynamicConfigFile", Files.write(folder.resolve("zoo.cfg.dynamic"), list).toString());
    lines.setProperty("admin.enableServer", "false");
    lines.setProperty("reconfigEnabled", "true");
    lines.setProperty("standaloneEnabled", "false");
    // Else each file begins with 64 MB of nothing.
    lines.setProperty("preAllocSize", "1024");
    // What it begins with is nothing, and not an empty database.
    lines.setProperty("db.autocreate", "false");
    var file = folder.resolve("zoo.cfg");
    try (var out = Files.newBufferedWriter(file)) {
      lines.store(out, null);
    }
    var config = new QuorumPeerConfig();
    try {
      config.parse(file.toString());
    } catch (QuorumPeerConfig.ConfigException e) {
      throw new IOException("the ensemble's configuration cannot be used: " + e.getMessage(), e);
    }
    return config;
  }
}
