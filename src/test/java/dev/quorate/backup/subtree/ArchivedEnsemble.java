package dev.quorate.backup.subtree;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.job.LogArchiveJob;
import dev.quorate.backup.job.LogArchiveProgress;
import dev.quorate.backup.storage.TestBackups;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.backup.task.SubtreeResult;
import dev.quorate.backup.task.SubtreeTask;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.testing.BareEnsemble;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZKUtil;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** Three real servers whose transactions are archived, and a client. */
final class ArchivedEnsemble implements AutoCloseable {
  static final int DEFAULT_MAX_BUFFER = 0xfffff;

  final BareEnsemble ensemble;
  final ZooKeeper client;
  final StorageLocation location;
  final Path store;
  private final Path folder;
  private final int maxBuffer;
  private final AtomicBoolean isStopped = new AtomicBoolean();
  private CompletableFuture<Void> archiver;

  ArchivedEnsemble(Path folder, int maxBuffer) throws Exception {
    this.folder = folder;
    this.maxBuffer = maxBuffer;
    store = Files.createDirectories(folder.resolve("store/zk"));
    location = StorageLocation.onPvc("zk", store.getParent().toString());
    Files.writeString(
        Files.createDirectory(folder.resolve("secret")).resolve(ResourceKeys.PASSWORD), "unused");
    ensemble =
        BareEnsemble.of(ZooKeeperDistribution.defaultRelease(), 3, 0)
            .start(
                "-Dzookeeper.extendedTypesEnabled=true",
                // A leader then sends at most 500 missed transactions, and otherwise a snapshot.
                "-Dzookeeper.snapshotSizeFactor=-1",
                "-Djute.maxbuffer=" + maxBuffer,
                "-Xmx384m");
    client = connect();
    startArchiver();
    Eventually.holds("a base backup", () -> !files(".json").isEmpty());
    backdate(files(".json").getFirst());
  }

  /** The first minute after a backup is not a valid target time. */
  void backdate(Path manifest) throws IOException {
    TestBackups.backdate(manifest, Instant.parse("2026-01-01T00:00:00Z"));
  }

  List<Path> files(String suffix) throws IOException {
    try (var files = Files.list(store)) {
      return files.filter(file -> file.toString().endsWith(suffix)).sorted().toList();
    }
  }

  List<String> servers() {
    return ensemble.servers().stream().map(server -> server.host() + ":2181").toList();
  }

  ZooKeeper connect() throws IOException {
    var session = new ZooKeeper(String.join(",", servers()), 20_000, _ -> {});
    Eventually.holds("a session", () -> session.getState() == ZooKeeper.States.CONNECTED);
    return session;
  }

  private void archive() {
    var lines =
        ensemble.servers().stream()
            .map(s -> "server.%d=%s:2888:3888:participant;%2$s:2181".formatted(s.id(), s.host()))
            .toList();
    var task =
        new BackupTask(
            "log",
            "team/zk",
            "uid",
            null,
            null,
            lines,
            Map.of("tickTime", "1000", "initLimit", "20", "syncLimit", "10"),
            location,
            null,
            null,
            null);
    try {
      new LogArchiveJob(
              task,
              ensemble.server(1).host().replaceFirst("\\d+$", "253"),
              Optional::empty,
              work(),
              Duration.ofMinutes(1),
              Duration.ofMillis(300),
              new LogArchiveProgress(InstantSource.system()))
          .run(isStopped::get);
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException(e);
    }
  }

  Path work() throws IOException {
    return Files.createTempDirectory(folder, "work");
  }

  SubtreeTask task(SubtreeTask.Request request) {
    return new SubtreeTask(
        "uid",
        location,
        request,
        new SubtreeTask.Target(
            servers(), folder.resolve("secret").toString(), null, maxBuffer, true),
        null);
  }

  SubtreeResult run(SubtreeTask task, OutputStream out) throws Exception {
    var result =
        new SubtreeJob(
                task,
                Optional.empty(),
                work(),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                Thread::sleep)
            .run();
    var synced = new CompletableFuture<Integer>();
    client.sync("/", (code, _, _) -> synced.complete(code), null);
    Eventually.awaitResult("a sync", synced);
    return result;
  }

  SubtreeResult restore(String path, Instant until, boolean replace) throws Exception {
    return run(
        task(new SubtreeTask.Request(path, until, replace, false, false)),
        OutputStream.nullOutputStream());
  }

  /** Returns a time that lies after all earlier writes and before all later ones. */
  static Instant now() {
    var time = Instant.now().plusMillis(2);
    Eventually.holds("the clock has moved", () -> Instant.now().isAfter(time.plusMillis(2)));
    return time;
  }

  String create(String path, int bytes) throws Exception {
    return client.create(path, new byte[bytes], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
  }

  void deleteAll(String path) throws Exception {
    assertThat(ZKUtil.deleteRecursive(client, path, 100)).isTrue();
  }

  /** Describes each znode of a subtree, without using the code under test. */
  NavigableMap<String, String> describe(String root) throws Exception {
    var znodes = new TreeMap<String, String>();
    for (var path :
        client.exists(root, false) == null
            ? List.<String>of()
            : ZKUtil.listSubTreeBFS(client, root)) {
      var stat = new Stat();
      var data = Arrays.toString(client.getData(path, false, stat));
      znodes.put(path, "%s v%d %s".formatted(data, stat.getVersion(), client.getACL(path, null)));
    }
    return znodes;
  }

  void startArchiver() {
    isStopped.set(false);
    archiver = CompletableFuture.runAsync(this::archive, task -> Thread.ofPlatform().start(task));
  }

  void stopArchiver() {
    isStopped.set(true);
    archiver.join();
  }

  @Override
  public void close() {
    try (ensemble) {
      stopArchiver();
      client.close();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
