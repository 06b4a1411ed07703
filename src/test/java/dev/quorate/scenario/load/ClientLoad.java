package dev.quorate.scenario.load;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.TestReporter;

/**
 * A client workload that checks ZooKeeper's guarantees until it is stopped. It consists of two
 * writers, a reader, a lock holder, and two watchers of a znode that another client keeps changing.
 */
public final class ClientLoad implements AutoCloseable {
  private static final String ROOT = "/load";
  private static final String READER_PATH = "/reader";
  private static final String WATCHED_PATH = "/bell";
  private static final Duration DEFAULT_PAUSE = Duration.ofMillis(60);

  /** Far more than any election or restart takes, even on an overloaded machine. */
  private static final Duration MAX_WRITE_GAP = Duration.ofMinutes(2);

  private static final int BATCH_SIZE = 1_000;

  private final Supplier<? extends Map<String, String>> members;
  private final ConnectionSettings memberAccess;
  private final AcknowledgedWrites acknowledgedWrites = new AcknowledgedWrites();
  private final ConsistencyReader consistencyReader;
  private final WatchTrigger watchTrigger;
  private final DataWatcher dataWatcher;
  private final PersistentWatcher persistentWatcher;
  private final List<LoadActor> actors;
  private final List<Thread> threads = new ArrayList<>();
  private final List<Throwable> failures = new CopyOnWriteArrayList<>();
  private final Instant start = Instant.now();
  private volatile boolean stopped;

  private ClientLoad(Supplier<? extends Map<String, String>> members, ConnectionSettings access)
      throws KeeperException, InterruptedException {
    this(members, access, access);
  }

  private ClientLoad(
      Supplier<? extends Map<String, String>> members,
      ConnectionSettings memberAccess,
      ConnectionSettings access)
      throws KeeperException, InterruptedException {
    this.members = members;
    this.memberAccess = memberAccess;
    var root = ROOT + "-" + Instant.now().toEpochMilli();
    try (var loadSession = new LoadSession(access)) {
      for (var path : List.of(root, root + READER_PATH, root + WATCHED_PATH)) {
        loadSession.create(path, CreateMode.PERSISTENT);
      }
    }
    consistencyReader = new ConsistencyReader(root + READER_PATH, access, acknowledgedWrites);
    watchTrigger = new WatchTrigger(root + WATCHED_PATH, access);
    dataWatcher = new DataWatcher(root + WATCHED_PATH, access);
    persistentWatcher = new PersistentWatcher(root + WATCHED_PATH, access);
    actors =
        List.of(
            new ZnodeWriter(root + "/ann", access, acknowledgedWrites),
            new ZnodeWriter(root + "/bob", access, acknowledgedWrites),
            consistencyReader,
            new LockHolder(root + "/lock", access),
            watchTrigger,
            dataWatcher,
            persistentWatcher);
  }

  /**
   * Starts the clients for a serving ensemble.
   *
   * @param members supplies the members' current addresses by name
   */
  public static ClientLoad start(Supplier<? extends Map<String, String>> members)
      throws KeeperException, InterruptedException {
    return start(members, DEFAULT_PAUSE);
  }

  /** Starts clients that pause for the given time after each operation. */
  public static ClientLoad start(Supplier<? extends Map<String, String>> members, Duration pause)
      throws KeeperException, InterruptedException {
    return new ClientLoad(members, ConnectionSettings.plain(() -> members.get().values()))
        .startActors(pause);
  }

  /**
   * Starts clients that use TLS.
   *
   * @param members supplies the members' current addresses by name
   * @param keys the client TLS Secret that the operator publishes
   */
  public static ClientLoad startOverTls(
      Supplier<? extends Map<String, String>> members, Secret keys)
      throws KeeperException, InterruptedException, IOException {
    return new ClientLoad(members, ConnectionSettings.encrypted(() -> members.get().values(), keys))
        .startActors(DEFAULT_PAUSE);
  }

  /** Starts clients with the given settings, for example a SASL login, on the given port. */
  public static ClientLoad start(
      Supplier<? extends Map<String, String>> members, int port, ZKClientConfig config)
      throws KeeperException, InterruptedException {
    return new ClientLoad(
            members, new ConnectionSettings(() -> members.get().values(), port, config))
        .startActors(DEFAULT_PAUSE);
  }

  /** Starts clients that connect through a Service. Writes are still verified on each member. */
  public static ClientLoad startThroughService(
      Supplier<? extends Map<String, String>> members, List<String> clusterIps, int port)
      throws KeeperException, InterruptedException {
    var direct = ConnectionSettings.plain(() -> members.get().values());
    var service = new ConnectionSettings(() -> clusterIps, port, direct.config());
    return new ClientLoad(members, direct, service).startActors(DEFAULT_PAUSE);
  }

  private ClientLoad startActors(Duration pause) {
    actors.forEach(loadActor -> threads.add(startThread(loadActor, pause)));
    return this;
  }

  private Thread startThread(LoadActor loadActor, Duration pause) {
    return Thread.ofVirtual()
        .name(loadActor.getClass().getSimpleName())
        .start(() -> {
          try {
            while (!stopped) {
              loadActor.runOnce();
              Thread.sleep(pause);
            }
          } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
          } catch (RuntimeException e) {
            failures.add(e);
          }
        });
  }

  /** Returns the number of writes acknowledged so far. */
  public int acknowledged() {
    return acknowledgedWrites.paths().size();
  }

  /**
   * Returns the longest period since the given time in which no client had a write acknowledged.
   */
  public Duration longestWriteGap(Instant since) {
    return acknowledgedWrites.gaps().longest(since);
  }

  /** Returns all pauses between writes since the given time. The last one ends now. */
  public List<WritePause> writePauses(Instant since) {
    return acknowledgedWrites.gaps().pausesUntilNow(since);
  }

  /** Formats the time elapsed since the given instant and the longest write gap in that period. */
  public String formatTimings(Instant since) {
    return "%d ms, longest write gap %d ms"
        .formatted(
            Duration.between(since, Instant.now()).toMillis(), longestWriteGap(since).toMillis());
  }

  /** Stops all clients, reports the number of writes, and fails if any guarantee was violated. */
  public Result assertGuaranteesKept(TestReporter reporter)
      throws KeeperException, InterruptedException {
    var result = stopAndVerify();
    reporter.publishEntry("acknowledged writes", Integer.toString(result.acknowledged()));
    result.assertGuaranteesKept();
    return result;
  }

  /** Stops all clients and then reads every acknowledged write back from every member. */
  public Result stopAndVerify() throws KeeperException, InterruptedException {
    stopped = true;
    for (var thread : threads) {
      thread.join();
    }
    List<String> missedNotifications = new ArrayList<>(dataWatcher.missedNotifications());
    missedNotifications.addAll(
        persistentWatcher.missedNotifications(watchTrigger.acknowledgedZxids()));
    var lost = findLostWrites();
    var lostSessions = actors.stream().flatMap(ClientLoad::lostSessions).toList();
    int notifications = Math.min(dataWatcher.notifications(), persistentWatcher.notifications());
    return new Result(
        acknowledged(),
        acknowledged() == 0 ? Duration.ZERO : longestWriteGap(start),
        lost,
        consistencyReader.staleReads(),
        notifications,
        missedNotifications,
        lostSessions,
        List.copyOf(failures));
  }

  /**
   * Reads every acknowledged write back from every member. This also works after {@link #close}.
   */
  public List<String> findLostWrites() {
    var paths = acknowledgedWrites.paths();
    List<String> lost = new ArrayList<>();
    for (var member : members.get().entrySet()) {
      findMissingOn(member.getValue(), paths)
          .forEach(path -> lost.add(member.getKey() + " lacks " + path));
    }
    return lost;
  }

  /** Writes the acknowledged writes with their times, and the events of all lost sessions. */
  public void saveHistory(Path file) {
    try {
      Files.write(
          file,
          Stream.concat(
                  acknowledgedWrites.history(), actors.stream().flatMap(ClientLoad::lostSessions))
              .toList());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Stream<String> lostSessions(LoadActor loadActor) {
    return loadActor.lostSessions().stream()
        .map(formatTimings -> loadActor.getClass().getSimpleName() + ", " + formatTimings);
  }

  /** Returns the paths that the member does not have. Reads are retried after a connection loss. */
  private List<String> findMissingOn(String address, List<String> paths) {
    List<String> missing = new ArrayList<>();
    try (var reconnectingClient = new ReconnectingClient(memberAccess.onlyTo(address))) {
      for (int from = 0; from < paths.size(); from += BATCH_SIZE) {
        missing.addAll(
            findMissingOn(
                reconnectingClient,
                address,
                paths.subList(from, Math.min(from + BATCH_SIZE, paths.size()))));
      }
    }
    return missing;
  }

  private static List<String> findMissingOn(
      ReconnectingClient reconnectingClient, String address, List<String> batch) {
    List<String> missing = new ArrayList<>();
    Eventually.holds(
        address + " answers",
        () ->
            reconnectingClient.attempt(loadSession -> {
              missing.clear();
              loadSession.sync();
              missing.addAll(loadSession.findMissing(batch));
            }));
    return missing;
  }

  /**
   * The result of verifying the load.
   *
   * @param acknowledged the number of acknowledged writes
   * @param longestWriteGap the longest time between two of them
   * @param lostWrites acknowledged writes that a member does not have
   * @param staleReads acknowledged writes that the reader did not find after a later write of its
   *     own
   * @param notifications the smallest number of notifications that a watcher received
   * @param missedNotifications changes that a watcher was not notified of
   * @param lostSessions sessions that expired although their clients were running, each with its
   *     event log
   * @param failures errors in the clients themselves, which invalidate the other results
   */
  public record Result(
      int acknowledged,
      Duration longestWriteGap,
      List<String> lostWrites,
      List<String> staleReads,
      int notifications,
      List<String> missedNotifications,
      List<String> lostSessions,
      List<Throwable> failures) {

    /** Fails unless the clients ran without errors and no guarantee was violated. */
    public void assertGuaranteesKept() {
      assertDataGuaranteesKept();
      assertThat(notifications).as("notifications of a watcher").isPositive();
      assertThat(missedNotifications).as("changes that a watcher was not notified of").isEmpty();
      assertThat(lostSessions).as("sessions lost").isEmpty();
    }

    /** Checks what holds even if sessions expire. */
    public void assertDataGuaranteesKept() {
      assertThat(failures).as("failures of the clients").isEmpty();
      assertThat(acknowledged).as("acknowledged writes").isPositive();
      assertThat(longestWriteGap).as("longest write pause").isLessThan(MAX_WRITE_GAP);
      assertThat(lostWrites).as("writes that a member does not have").isEmpty();
      assertThat(staleReads).as("writes that a reader did not find").isEmpty();
    }
  }

  @Override
  public void close() {
    stopped = true;
    threads.forEach(Thread::interrupt);
    actors.forEach(LoadActor::close);
  }
}
