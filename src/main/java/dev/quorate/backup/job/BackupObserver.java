package dev.quorate.backup.job;

import dev.quorate.backup.format.DataSummary;
import dev.quorate.backup.format.ObservedDatabase;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Properties;
import javax.security.sasl.SaslException;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.quorum.QuorumPeer;
import org.apache.zookeeper.server.quorum.QuorumPeerConfig;
import org.apache.zookeeper.server.quorum.QuorumPeerMain;

/**
 * An embedded ZooKeeper observer that syncs from an ensemble for a backup or for log archiving. It
 * is not in the dynamic configuration and has no vote, so the ensemble needs no reconfiguration
 * when it starts or stops.
 */
final class BackupObserver implements AutoCloseable {
  /**
   * Higher than all member IDs, because in leader election a server drops connections from lower
   * IDs and connects back.
   */
  private static final int FIRST_ID = 201;

  private static final int ID_COUNT = 54;

  private static final Duration POLL_INTERVAL = Duration.ofMillis(200);

  /** Limits the wait for a matching digest, which a leader without digests never sends. */
  private static final int MAX_POLLS_FOR_DIGEST = 50;

  private static final int MAX_IDLE_POLLS = 10;

  private final ObserverMain observerMain;
  private final Thread thread;
  private boolean isClosed;

  /** Runs the server and exposes its quorum peer. */
  private static final class ObserverMain extends QuorumPeerMain {
    private final BackupTask task;
    private final InstantSource clock;
    private final Optional<Instant> lastContact;
    private final boolean savesSnapshots;
    private volatile Exception failure;
    private volatile GapDetectingPeer peer;

    ObserverMain(
        BackupTask task,
        InstantSource clock,
        Optional<Instant> lastContact,
        boolean savesSnapshots) {
      this.task = task;
      this.clock = clock;
      this.lastContact = lastContact;
      this.savesSnapshots = savesSnapshots;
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
      peer = new GapDetectingPeer(lastContact, clock, savesSnapshots);
      if (task.settings().containsKey(BackupTask.FOLLOWS_TO_TLS_SETTING)) {
        peer.followSwitchToTls();
      }
      return peer;
    }

    /** Returns whether the observer has finished its initial sync with the leader. */
    boolean isServing() {
      var server = peer == null ? null : peer.getActiveServer();
      return server != null && server.isRunning();
    }
  }

  private BackupObserver(QuorumPeerConfig config, ObserverMain observerMain) {
    this.observerMain = observerMain;
    thread = Thread.ofPlatform().name("observer").daemon().start(() -> observerMain.run(config));
  }

  /**
   * Starts the observer and returns immediately.
   *
   * @param address the address at which members can reach this pod
   * @param dataDir the data directory; empty, or with data to continue from
   * @param lastContact when this data was last up to date; empty if there is no data
   * @param savesSnapshots whether the data directory must be loadable afterward
   */
  static BackupObserver start(
      BackupTask task,
      String address,
      Path dataDir,
      InstantSource clock,
      Optional<Instant> lastContact,
      boolean savesSnapshots)
      throws IOException {
    // The format of the leader's transactions depends on it. ZooKeeper reads the property only
    // once, which may have been before the configuration is parsed.
    ZooKeeperServer.setCloseSessionTxnEnabled(
        Boolean.parseBoolean(task.settings().getOrDefault("closeSessionTxn.enabled", "true")));
    Optional.ofNullable(task.settings().get(BackupTask.JAAS_FILE_SETTING))
        .ifPresent(file -> System.setProperty("java.security.auth.login.config", file));
    return new BackupObserver(
        buildConfig(task, address, dataDir),
        new ObserverMain(task, clock, lastContact, savesSnapshots));
  }

  /**
   * Waits until the observer has synced all data of the ensemble.
   *
   * @throws IOException if the observer fails or the timeout expires
   */
  void awaitData(Duration timeout) throws IOException, InterruptedException {
    long deadline = System.nanoTime() + timeout.toNanos();
    while (!observerMain.isServing()) {
      if (awaitTermination(POLL_INTERVAL)) {
        throw new IOException(
            "cannot connect to the ensemble as an observer: " + observerMain.failure,
            observerMain.failure);
      }
      if (System.nanoTime() > deadline) {
        throw new IOException(
            ("could not copy all data from the leader within %d s; check that the ensemble has a"
                    + " quorum and that this pod can reach the members")
                .formatted(timeout.toSeconds()));
      }
    }
  }

  /**
   * Writes a backup without leaving the ensemble. Call {@link #awaitData} first.
   *
   * @return empty if no transaction verifies the data, as in an idle ensemble
   */
  Optional<DataSummary> writeBackupWhileRunning(Path file)
      throws IOException, InterruptedException {
    var server = observerMain.peer.getActiveServer();
    var database = observerMain.peer.database();
    int idlePolls = 0;
    for (int poll = 0;
        server != null && poll < MAX_POLLS_FOR_DIGEST && idlePolls < MAX_IDLE_POLLS;
        poll++) {
      long zxid = database.getDataTreeLastProcessedZxid();
      // Delays a shutdown of the server, which replays the log into the tree.
      synchronized (server) {
        var summary =
            server.isRunning()
                ? database.writeBackupIfVerified(file)
                : Optional.<DataSummary>empty();
        if (summary.isPresent()) {
          return summary;
        }
      }
      boolean _ = awaitTermination(POLL_INTERVAL);
      idlePolls = database.getDataTreeLastProcessedZxid() == zxid ? idlePolls + 1 : 0;
    }
    return Optional.empty();
  }

  boolean isClosed() {
    return isClosed;
  }

  /** Waits up to the timeout, and returns whether the server has terminated. */
  boolean awaitTermination(Duration timeout) throws InterruptedException {
    return thread.join(timeout);
  }

  /** Returns the number of znodes that the observer has now. */
  int znodeCount() {
    return peer().map(GapDetectingPeer::database).map(ObservedDatabase::getNodeCount).orElse(0);
  }

  /** Returns empty while the server starts. */
  Optional<GapDetectingPeer> peer() {
    return Optional.ofNullable(observerMain.peer);
  }

  /**
   * Repeats the shutdown until the thread exits, because a peer cannot be shut down before it has
   * started.
   */
  @Override
  public void close() throws IOException {
    isClosed = true;
    try {
      while (!awaitTermination(POLL_INTERVAL)) {
        peer().filter(QuorumPeer::isAlive).ifPresent(QuorumPeer::shutdown);
      }
      // A peer that has crashed keeps its ports, which the next observer needs.
      peer()
          .filter(peer -> peer.getState() == Thread.State.TERMINATED && peer.isRunning())
          .ifPresent(QuorumPeer::shutdown);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted while waiting for the temporary observer to stop", e);
    }
  }

  /**
   * Builds the configuration of a joining server. Like any joiner, it learns the ensemble's dynamic
   * configuration, which does not contain it.
   */
  private static QuorumPeerConfig buildConfig(BackupTask task, String address, Path dataDir)
      throws IOException {
    Files.createDirectories(dataDir);
    // Derive the ID from the address, because several observers may run at the same time.
    int id = FIRST_ID + Math.floorMod(address.hashCode(), ID_COUNT);
    Files.writeString(dataDir.resolve("myid"), Integer.toString(id));
    List<String> serverLines = new ArrayList<>(task.servers());
    serverLines.add(ServerLine.of(new MemberId(id), address, Role.OBSERVER).render());
    var properties = new Properties();
    properties.putAll(task.settings());
    properties.setProperty("dataDir", dataDir.toString());
    properties.setProperty(
        "dynamicConfigFile",
        Files.write(dataDir.resolve("zoo.cfg.dynamic"), serverLines).toString());
    properties.setProperty("admin.enableServer", "false");
    properties.setProperty("reconfigEnabled", "true");
    properties.setProperty("standaloneEnabled", "false");
    // The default would preallocate 64 MB for each log file.
    properties.setProperty("preAllocSize", "1024");
    // Start without a database, not with an empty one.
    properties.setProperty("db.autocreate", "false");
    var file = dataDir.resolve("zoo.cfg");
    try (var out = Files.newBufferedWriter(file)) {
      properties.store(out, null);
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
