package dev.quorate.backup.job;

import dev.quorate.backup.format.Directories;
import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.storage.BackupManifest;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.TestBackups;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.model.quorum.HistoryEpochs;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.jute.Record;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.Request;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.apache.zookeeper.txn.SetDataTxn;
import org.apache.zookeeper.txn.TxnDigest;
import org.apache.zookeeper.txn.TxnHeader;

/**
 * A seeded random simulation, in virtual time, of an ensemble with writes, leader changes, skewed
 * leader clocks, backups and restores. One or two log archive pods follow the ensemble; they fall
 * behind, restart and miss transactions.
 */
final class SimulatedHistory {
  private static final int DIGEST_VERSION = 2;
  private static final int NODES = 8;
  private static final Duration SKEW = PointInTimeReplayer.MAX_CLOCK_SKEW.dividedBy(2);
  private static final String UID = "uid";

  /** Identifies a state of the data, with the time at which the ensemble reached it. */
  private record State(long time, long digest, int nodes) {}

  /** The states of one history, starting with its initial state. */
  private record RecordedHistory(Instant start, List<State> states) {}

  private final Random random;
  private final Path folder;
  private final Path work;
  private final LogSegmentUploader.Limits limits;
  private final List<RecordedHistory> histories = new ArrayList<>();
  private Instant now = Instant.parse("2026-12-20T01:00:00Z");
  private Duration leaderClockOffset = Duration.ZERO;
  private DataTree tree = new DataTree();
  private Path leaderLogDir;

  /** The log of all transactions in the current history. */
  private FileTxnLog leaderLog;

  private String history;
  private String firstBackup;
  private int directoryCount;

  private final List<LogPod> pods = new ArrayList<>();
  private long lastWritten;

  /** A log archive pod with its own observer, independent of the other pod. */
  private static final class LogPod {
    FileTxnLog server;
    LogSegmentUploader uploader;
    String historyId;
    boolean hasGap;
    long followedFrom;
  }

  SimulatedHistory(long seed, Path folder) throws IOException {
    this.random = new Random(seed);
    this.folder = folder;
    this.work = newDirectory("work");
    // Use small limits, so that segments are merged and split within a few steps.
    this.limits =
        new LogSegmentUploader.Limits(
            1 + random.nextInt(4), 1 + random.nextInt(1500), 1 + random.nextInt(3));
    Stream.generate(LogPod::new).limit(1 + random.nextInt(2)).forEach(pods::add);
    startHistory(1);
    startLogArchive(pods.getFirst());
  }

  /** Starts a new history with the current tree. */
  private void startHistory(long epoch) throws IOException {
    leaderLogDir = newDirectory("leaders");
    leaderLog = new FileTxnLog(leaderLogDir.toFile());
    tree.lastProcessedZxid = epoch << Integer.SIZE;
    histories.add(new RecordedHistory(now, new ArrayList<>(List.of(state(Long.MIN_VALUE)))));
    pods.forEach(pod -> pod.hasGap = true);
  }

  private State state(long time) {
    return new State(time, tree.getTreeDigest(), tree.getNodeCount());
  }

  private Path newDirectory(String name) throws IOException {
    directoryCount++;
    return Files.createDirectories(folder.resolve(name + directoryCount));
  }

  /** Performs one random event. */
  void step() throws IOException {
    now = now.plusMillis(1 + random.nextInt(20_000));
    var pod = pods.get(random.nextInt(pods.size()));
    switch (random.nextInt(40)) {
      case 0 -> elect();
      case 1 -> backUp(history, null);
      case 2 -> pod.hasGap = true;
      case 3 -> resumeLog(pod);
      case 4 -> restoreInPlace();
      case 5 -> now = now.plus(Duration.ofMinutes(random.nextInt(90)));
      case 6, 7, 8, 9, 10, 11 -> follow(pod);
      default -> write();
    }
  }

  private void elect() {
    tree.lastProcessedZxid = ((tree.lastProcessedZxid >>> Integer.SIZE) + 1) << Integer.SIZE;
    leaderClockOffset = Duration.ofMillis(random.nextLong(-SKEW.toMillis(), SKEW.toMillis()));
  }

  private void write() throws IOException {
    var path = "/node-" + random.nextInt(NODES);
    byte[] data = Long.toString(random.nextLong()).getBytes(StandardCharsets.UTF_8);
    var node = tree.getNode(path);
    if (node == null) {
      var acl = ZooDefs.Ids.OPEN_ACL_UNSAFE;
      commit(ZooDefs.OpCode.create, new CreateTxn(path, data, acl, false, -1));
    } else if (random.nextInt(3) == 0) {
      commit(ZooDefs.OpCode.delete, new DeleteTxn(path));
    } else {
      commit(ZooDefs.OpCode.setData, new SetDataTxn(path, data, node.stat.getVersion() + 1));
    }
  }

  private void commit(int type, Record transaction) throws IOException {
    long time = now.plus(leaderClockOffset).toEpochMilli();
    var header = new TxnHeader(1, 1, tree.lastProcessedZxid + 1, time, type);
    tree.processTxn(header, transaction);
    lastWritten = header.getZxid();
    var digest = new TxnDigest(DIGEST_VERSION, tree.getTreeDigest());
    leaderLog.append(new Request(header, transaction, digest));
    leaderLog.commit();
    for (var pod : pods.stream().filter(one -> !one.hasGap).toList()) {
      pod.server.append(new Request(header, transaction, digest));
      pod.server.commit();
      if (random.nextInt(4) == 0) {
        pod.server.rollLog();
      }
    }
    histories.getLast().states().add(state(time));
  }

  private void follow(LogPod pod) throws IOException {
    if (pod.hasGap) {
      startLogArchive(pod);
    } else {
      store(pod);
    }
  }

  /** Uploads new transactions, or simulates a storage outage. */
  private void store(LogPod pod) throws IOException {
    if (random.nextInt(6) == 0) {
      var unavailable = new DirectoryStorage(Files.createTempFile(work, "no", "folder"));
      try {
        pod.uploader.upload(log(pod, unavailable), tree.lastProcessedZxid, now.minusSeconds(20));
      } catch (IOException _) {
        // The next upload resumes.
      }
      return;
    }
    pod.uploader.upload(log(pod), tree.lastProcessedZxid, now.minusSeconds(20));
    if (TransactionLogArchive.lastReachableZxid(log(pod).listSegments(), pod.followedFrom)
            < lastWritten
        && pod.followedFrom < lastWritten) {
      throw new AssertionError("a log that has missed nothing has a gap");
    }
  }

  private void startLogArchive(LogPod pod) throws IOException {
    // A pod may keep running briefly before the operator updates it for the new history.
    pod.historyId = random.nextInt(3) == 0 ? pod.historyId : history;
    var data = backUp(pod.historyId, true);
    follow(
        pod,
        data,
        new LogArchiveBootstrap.StartPosition(tree.lastProcessedZxid, Instant.EPOCH, now));
  }

  private void follow(LogPod pod, Path data, LogArchiveBootstrap.StartPosition startPosition)
      throws IOException {
    var files = data.resolve("version-2");
    pod.server = new FileTxnLog(files.toFile());
    pod.uploader = new LogSegmentUploader(files, work, startPosition, limits);
    pod.followedFrom = startPosition.zxid();
    pod.hasGap = false;
  }

  private TransactionLogArchive log(LogPod pod) {
    return log(pod, volume());
  }

  private TransactionLogArchive log(LogPod pod, DirectoryStorage store) {
    return new TransactionLogArchive(
        store, TransactionLogArchive.archiveNameOf(UID, pod.historyId), Optional.empty(), work);
  }

  private DirectoryStorage volume() {
    return new DirectoryStorage(folder.resolve("store"));
  }

  /** Replaces the pod while the leader still has the transactions that it missed. */
  private void resumeLog(LogPod pod) throws IOException {
    var data = newDirectory("resumed");
    var task =
        new BackupTask(
            "nightly",
            "ns/zk",
            UID,
            pod.historyId,
            "nightly",
            List.of(),
            null,
            null,
            null,
            null,
            null);
    var copy =
        new EnsembleCopier(task, "", backupRepository(), Duration.ZERO, InstantSource.fixed(now));
    var startPosition = new LogArchiveBootstrap(copy, log(pod)).resume(data);
    // Check for a leader of another history, as the observer does.
    long epoch = tree.lastProcessedZxid >>> Integer.SIZE;
    if (pod.hasGap
        || startPosition
            .filter(from -> !HistoryEpochs.mayBeNewHistory(epoch, from.lastContact()))
            .isEmpty()) {
      startLogArchive(pod);
      return;
    }
    follow(pod, data, startPosition.get());
    try (var missing = new FileTxnLog(leaderLogDir.toFile()).read(startPosition.get().zxid() + 1)) {
      for (boolean more = missing.getHeader() != null; more; more = missing.next()) {
        pod.server.append(new Request(missing.getHeader(), missing.getTxn(), missing.getDigest()));
      }
      pod.server.commit();
    }
  }

  private BackupRepository backupRepository() throws IOException {
    return new BackupRepository(volume(), Optional.empty(), newDirectory("archive"));
  }

  /** Takes a backup and returns a data directory with the same data. */
  private Path backUp(String historyId, Boolean isLogBase) throws IOException {
    var data = newDirectory("member");
    var files = Files.createDirectories(data.resolve("version-2"));
    var snapshot = files.resolve("snapshot." + Long.toHexString(tree.lastProcessedZxid));
    new FileSnap(files.toFile())
        .serialize(tree, new ConcurrentHashMap<>(), snapshot.toFile(), false);
    var plain = newDirectory("plain").resolve("data");
    var summary = OfflineDatabase.loadFromMember(data).writeBackup(plain);
    var backupManifest =
        new BackupManifest(
            "ns/zk",
            UID,
            historyId,
            "nightly",
            now.toString(),
            Long.toHexString(summary.zxid()),
            summary.znodeCount(),
            "",
            Files.size(plain),
            BackupRepository.sha256(plain),
            null,
            isLogBase,
            null);
    var saved =
        TestBackups.save(backupRepository(), "backup-" + directoryCount, plain, backupManifest);
    firstBackup = firstBackup == null ? saved.name() : firstBackup;
    return data;
  }

  /** Restores the ensemble to a random time, which may lie in an earlier history. */
  private void restoreInPlace() throws IOException {
    OfflineDatabase offlineDatabase;
    try {
      offlineDatabase = restore(randomTime());
    } catch (IOException _) {
      return;
    }
    now = now.plusSeconds(40);
    long epoch = HistoryEpochs.nextEpoch(tree.lastProcessedZxid >>> Integer.SIZE, now);
    var data = newDirectory("restored");
    offlineDatabase.startNewHistory(epoch << Integer.SIZE).writeMemberFiles(data, epoch);
    tree = new DataTree();
    new FileSnap(data.toFile()).deserialize(tree, new ConcurrentHashMap<>());
    history = "restore " + directoryCount;
    startHistory(epoch);
  }

  /** Returns a random time since the start of the simulation. */
  Instant randomTime() {
    var begin = histories.getFirst().start();
    return begin.plusMillis(random.nextLong(1 + Duration.between(begin, now).toMillis()));
  }

  /** Returns the data that a restore to the target time produces. */
  OfflineDatabase restore(Instant until) throws IOException {
    // The name identifies only the ensemble, not the base backup to replay from.
    var name = random.nextBoolean() ? null : firstBackup;
    var place = StorageLocation.onPvc("store", folder.toString());
    var later = InstantSource.fixed(now.plus(Duration.ofHours(1)));
    var scratch = newDirectory("restore");
    try {
      return new BackupReader(
              new RestoreParameters(place, name, until, true), Optional.empty(), later, _ -> {})
          .read(scratch)
          .offlineDatabase();
    } finally {
      Directories.deleteRecursively(scratch);
    }
  }

  /** Returns whether the ensemble had this data at the given time, by the clocks of its leaders. */
  boolean hadDataAt(OfflineDatabase offlineDatabase, Instant targetTime) {
    var summary = offlineDatabase.summary();
    for (int i = 0; i < histories.size(); i++) {
      var end = i + 1 < histories.size() ? histories.get(i + 1).start() : now;

      if (!targetTime.isBefore(histories.get(i).start().minus(SKEW))
          && !targetTime.isAfter(end.plus(SKEW))
          && statesAt(histories.get(i), targetTime)
              .anyMatch(state ->
                  state.digest() == summary.digest() && state.nodes() == summary.znodeCount())) {
        return true;
      }
    }
    return false;
  }

  /** If a new leader's clock is behind that of the old one, the target time passes twice. */
  private static Stream<State> statesAt(RecordedHistory history, Instant targetTime) {
    var states = history.states();
    long time = targetTime.toEpochMilli();
    return IntStream.range(0, states.size())
        .filter(i ->
            states.get(i).time() <= time
                && (i + 1 == states.size() || states.get(i + 1).time() > time))
        .mapToObj(states::get);
  }
}
