package dev.quorate.backup.format;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.quorate.model.job.MemberLimits;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.jute.BinaryInputArchive;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.ZooDefs.Ids;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FilePadding;
import org.apache.zookeeper.server.persistence.FileTxnSnapLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.slf4j.LoggerFactory;

/**
 * Tests that the fuzzy snapshots of a real server, each with only its own log, give exactly the
 * server's data. {@code -Dquorate.seed} and {@code -Dquorate.snapshots} select other runs.
 */
@Tag("slow")
@Isolated("changes how all servers of this JVM write their logs")
class FuzzySnapshotTest {
  private static final long SEED = Long.getLong("quorate.seed", 1);
  private static final int SNAPSHOTS = Integer.getInteger("quorate.snapshots", 300);
  private static final long EPOCH = 9;
  private static final String FORCE_SYNC = "zookeeper.forceSync";

  @TempDir Path dataDir;
  @TempDir Path output;

  private final long preallocation = FilePadding.getPreAllocSize();
  private final Logger logger = (Logger) LoggerFactory.getLogger("org.apache.zookeeper");
  private final Level level = logger.getLevel();
  private final Map<String, String> failures = new TreeMap<>();

  private int exactTrees;

  @BeforeEach
  void writeSmallLogsQuietlyWithoutFsync() {
    logger.setLevel(Level.OFF);
    FilePadding.setPreallocSize(1 << 14);
    System.setProperty(FORCE_SYNC, "no");
  }

  @AfterEach
  void resetSettings() {
    logger.setLevel(level);
    FilePadding.setPreallocSize(preallocation);
    System.clearProperty(FORCE_SYNC);
  }

  @Test
  void importBackupAndReplayGiveTheDataOfTheServer() throws Exception {
    var files = dataDir.resolve("version-2");
    try (var server = new BusyServer(dataDir, SEED)) {
      for (int i = 0; i < SNAPSHOTS; i++) {
        var replayed = copyOf(server.tree());
        try (var previous = Files.list(files)) {
          for (var file : previous.toList()) {
            Files.delete(file);
          }
        }
        server.writeFuzzySnapshot();
        var expected = Znodes.of(server.tree());

        check("import " + i, expected, this::importFiles);
        check("backup " + i, expected, this::backUp);
        check("observer " + i, expected, this::backUpFromMemory);
        check("restore " + i, restoredFromTree(), this::restoreWithoutTree);
        check(
            "replay " + i,
            expected,
            () -> {
              replayed.replay(files, -1);
              return replayed;
            });
      }
    }
    assertThat(failures).as("%d failures with seed %d", failures.size(), SEED).isEmpty();
    assertThat(exactTrees).as("backups from the observer's memory").isPositive();
  }

  /** With all its transactions, a tree is inexact only after rare races between the clients. */
  @Test
  void snapshotWithoutTheTransactionsThatItOverlapsIsNotExact() throws Exception {
    var tree = new DataTree();
    tree.createNode("/later", new byte[0], Ids.OPEN_ACL_UNSAFE, 0, -1, 5, 0);
    tree.lastProcessedZxid = 4;
    var files = new FileTxnSnapLog(dataDir.toFile(), dataDir.toFile());
    files.save(tree, new ConcurrentHashMap<>(), false);
    files.close();
    var observed = newObservedDatabase();
    observed.loadDataBase();
    observed.close();

    assertThat(observed.isExact()).isFalse();
  }

  private ObservedDatabase newObservedDatabase() throws IOException {
    return new ObservedDatabase(
        new FileTxnSnapLog(dataDir.toFile(), dataDir.toFile()),
        new EpochChangeCheck(InstantSource.system()));
  }

  /** Does what {@code adopt import} does. */
  private OfflineDatabase importFiles() throws IOException {
    var result = DataImport.run(List.of(dataDir), newFile(), false);
    assertThat(result.warnings()).isEmpty();
    return OfflineDatabase.loadFromBackup(output.resolve("backup.gz"));
  }

  /** Does what {@code backup --file} does with the files that it has received. */
  private OfflineDatabase backUp() throws IOException {
    var file = newFile();
    BackupFile.verify(file, OfflineDatabase.loadFromMember(dataDir).writeBackup(file));
    return OfflineDatabase.loadFromBackup(file);
  }

  /** Does what a backup pod does with the tree that ZooKeeper's own replay has built. */
  private OfflineDatabase backUpFromMemory() throws IOException {
    var observed = newObservedDatabase();
    try {
      observed.loadDataBase();
    } catch (RuntimeException e) {
      // ZooKeeper cannot replay some transactions on a znode whose ACL the snapshot lacks.
      assertThat(observed.isExact()).as("the tree after %s", e).isFalse();
    }
    observed.close();
    if (!observed.isExact()) {
      return backUp();
    }
    exactTrees++;
    var file = newFile();
    BackupFile.verify(file, observed.writeBackup(file));
    return OfflineDatabase.loadFromBackup(file);
  }

  private Map<String, String> restoredFromTree() throws IOException {
    return Znodes.of(backUp().startNewHistory(EPOCH << Integer.SIZE).tree());
  }

  private OfflineDatabase restoreWithoutTree() throws IOException {
    BackupFile.open(output.resolve("backup.gz"), new MemberCapacityCheck(MemberLimits.UNKNOWN))
        .writeNewHistory(Files.createDirectories(output.resolve("version-2")), EPOCH);
    var restored = OfflineDatabase.loadFromMember(output);
    assertThat(restored.tree().getEphemeralsCount()).isZero();
    return restored;
  }

  /** Returns the state of an idle server, as a base backup has it. */
  private static OfflineDatabase copyOf(DataTree original) throws IOException {
    var bytes = new ByteArrayOutputStream();
    original.serialize(BinaryOutputArchive.getArchive(bytes), "tree");
    var tree = new ReplayedDataTree();
    tree.deserialize(
        BinaryInputArchive.getArchive(new ByteArrayInputStream(bytes.toByteArray())), "tree");
    tree.lastProcessedZxid = original.lastProcessedZxid;
    return new OfflineDatabase(tree, 0);
  }

  private Path newFile() throws IOException {
    var file = output.resolve("backup.gz");
    Files.deleteIfExists(file);
    return file;
  }

  private void check(String name, Map<String, String> expected, Callable<OfflineDatabase> loader) {
    try {
      assertThat(Znodes.of(loader.call().tree())).containsExactlyEntriesOf(expected);
    } catch (Exception | AssertionError e) {
      failures.put(name, e.toString());
    }
  }
}
