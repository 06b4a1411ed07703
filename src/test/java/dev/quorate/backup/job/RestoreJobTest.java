package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.format.TxnLogFiles;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.testing.RequiresPosix;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.zip.GZIPOutputStream;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.txn.CreateTTLTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a restore uses the requested data, or explains why it is not available. */
@RequiresPosix
class RestoreJobTest {
  private static final Instant NIGHT = Instant.parse("2026-01-20T01:00:00Z");

  @TempDir Path folder;
  private FakeServerLog server;
  private BackupRepository backupRepository;

  @BeforeEach
  void setUp() throws IOException {
    server = new FakeServerLog(folder);
    backupRepository =
        new BackupRepository(
            new DirectoryStorage(folder.resolve("store")), Optional.empty(), folder);
  }

  private static Instant hours(int later) {
    return NIGHT.plus(Duration.ofHours(later));
  }

  private StorageLocation storageLocation() {
    return StorageLocation.onPvc("store", folder.toString());
  }

  private Set<String> read(RestoreParameters parameters) throws IOException {
    return new BackupReader(parameters, Optional.empty(), InstantSource.fixed(hours(24)), _ -> {})
        .read(Files.createTempDirectory(folder, "work"))
        .offlineDatabase()
        .children("/");
  }

  private Set<String> read(String name, Instant until) throws IOException {
    return read(new RestoreParameters(storageLocation(), name, until, false));
  }

  /** Takes a backup, creates a znode one hour later, and archives the log for one more hour. */
  private void backUpAndArchive(String backup, int hour, String node) throws IOException {
    server.backUp(backupRepository, backup, "team/zk", hours(hour));
    var startPosition =
        new LogArchiveBootstrap.StartPosition(server.zxid(), Instant.EPOCH, hours(hour));
    var uploader =
        new LogSegmentUploader(
            server.logDirectory(), folder, startPosition, LogSegmentUploader.Limits.DEFAULT);
    var log =
        new TransactionLogArchive(backupRepository.storage(), "team", Optional.empty(), folder);
    server.create(node, hours(hour + 1));
    uploader.upload(log, server.zxid(), hours(hour + 1));
    uploader.upload(log, server.zxid(), hours(hour + 2));
  }

  @Test
  void ambiguousBackupOfSeveralEnsemblesIsRejected() throws IOException {
    server.backUp(backupRepository, "nightly", "team/zk", NIGHT);
    server.create("/of-others", NIGHT);
    server.backUp(backupRepository, "nightly", "others/zk", hours(1));

    assertThatIOException()
        .isThrownBy(() -> read(null, null))
        .withMessageContainingAll("several ensembles", "team/zk", "others/zk");
    assertThatIOException()
        .isThrownBy(() -> read("nightly", null))
        .withMessageContainingAll("nightly.team (team/zk", "nightly.others (others/zk");
    assertThat(read("nightly.team", null)).doesNotContain("of-others");
  }

  /** Only the first backup has a ZookeeperBackup resource that a user could name. */
  @Test
  void namedBackupReachesEveryLaterArchivedTime() throws IOException {
    backUpAndArchive("nightly", 0, "/early");
    server.create("/missed", hours(3));
    server.startEpoch(2);
    backUpAndArchive("nightly-log", 4, "/late");

    assertThat(read("nightly", hours(1))).contains("early").doesNotContain("missed");
    assertThat(read("nightly", hours(5))).contains("early", "missed", "late");
    assertThatIOException()
        .isThrownBy(() -> read("nightly", hours(3)))
        .withMessageContainingAll(
            "archive ends at 2026-01-20T02:59:00Z",
            "next restorable period starts at 2026-01-20T05:01:00Z");
    assertThatIOException()
        .isThrownBy(() -> read("nightly", hours(9)))
        .withMessageContaining("archive ends at 2026-01-20T06:59:00Z");
    assertThatIOException()
        .isThrownBy(() -> read("nightly-log", hours(1)))
        .withMessageContaining("nightly-log was taken at 2026-01-20T05:00:00Z");
  }

  /**
   * A legacy archive consists of server log files and covers no time after its last transaction.
   */
  @Test
  void logArchiveOfAnEarlierReleaseIsRead() throws IOException {
    server.backUp(backupRepository, "nightly", "team/zk", NIGHT);
    long state = server.zxid();
    server.create("/wanted", hours(1));
    server.create("/too-late", hours(3));
    for (var file : TxnLogFiles.listLogs(server.logDirectory())) {
      var name = "store/team.%016x.%016x.log.gz".formatted(state, TxnLogFiles.zxidOf(file));
      try (var out = new GZIPOutputStream(Files.newOutputStream(folder.resolve(name)))) {
        Files.copy(file, out);
      }
    }

    assertThat(read(null, hours(2))).contains("wanted").doesNotContain("too-late");
    assertThatIOException()
        .isThrownBy(() -> read(null, hours(4)))
        .withMessageContaining("archive ends at " + hours(3));

    Files.delete(folder.resolve("store/team.%016x.%016x.log.gz".formatted(state, state + 1)));
    assertThatIOException()
        .isThrownBy(() -> read(null, hours(2)))
        .withMessageContaining("archive is incomplete");
  }

  @Test
  void ttlZnodesRequireExtendedTypes() throws IOException {
    // Reading a backup enables TTL znodes in this JVM.
    server.backUp(backupRepository, "before", "team/zk", NIGHT);
    var node = new CreateTTLTxn("/timed", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, -1, 60_000);
    server.commit(ZooDefs.OpCode.createTTL, node, NIGHT);
    server.backUp(backupRepository, "nightly", "team/zk", hours(1));

    assertThatIOException()
        .isThrownBy(() -> read(null, null))
        .withMessageContainingAll("/timed", "extendedTypesEnabled");
    assertThat(read(new RestoreParameters(storageLocation(), null, null, true))).contains("timed");
  }

  @Test
  void restoreIsRetriedAfterAFailureAndClosesAllSessions() throws IOException {
    server.create("/data", NIGHT);
    var lock = new CreateTxn("/lock", new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, true, -1);
    server.commit(ZooDefs.OpCode.create, lock, NIGHT);
    server.backUp(backupRepository, "nightly", "team/zk", NIGHT);
    assertThat(read(null, null)).contains("lock");
    var member = new RestoreJobFixture(folder, storageLocation());
    var blockingDirectory = Files.createDirectory(member.volume().resolve("myid"));
    assertThatIOException()
        .isThrownBy(() -> member.restore(Optional.empty()))
        .withMessageContaining("myid");
    Files.delete(blockingDirectory);

    member.restore(Optional.empty());

    assertThat(OfflineDatabase.loadFromMember(member.volume()).children("/"))
        .contains("data")
        .doesNotContain("lock");
    var sessions = new ConcurrentHashMap<Long, Integer>();
    new FileSnap(member.volume().resolve("version-2").toFile())
        .deserialize(new DataTree(), sessions);
    assertThat(sessions).isEmpty();
  }

  @Test
  void fullNameImportsOnlyABackupOfTheSameEnsemble() throws IOException {
    server.backUp(backupRepository, "nightly", "team/zk", NIGHT);
    server.backUp(backupRepository, "nightly", "others/zk", hours(1));

    assertThat(backupRepository.find("nightly.team", "team")).isPresent();
    assertThat(backupRepository.find("nightly.others", "team")).isEmpty();
    assertThatIOException()
        .isThrownBy(() -> read("nightly", null))
        .withMessageContaining("a different ensemble's backup into a new ZookeeperCluster");
  }

  @Test
  void interruptedRestoreDoesNotMistakeThePreviousDataForItsOwn() throws IOException {
    server.backUp(backupRepository, "nightly", "team/zk", NIGHT);
    var member = new RestoreJobFixture(folder, storageLocation());
    Files.createDirectories(member.volume().resolve("restoring/version-2"));
    Files.writeString(
        Files.createDirectory(member.volume().resolve("version-2")).resolve("snapshot.1"),
        "previous");
    member.publishHistory("restore nightly");

    member.restoreInPlace("restore nightly");

    assertThat(member.listSetAside())
        .singleElement()
        .satisfies(
            aside -> assertThat(aside.resolve("version-2/snapshot.1")).hasContent("previous"));
  }

  /** Otherwise the member starts with its previous data, which an only voter would then serve. */
  @ParameterizedTest
  @ValueSource(ints = {1, 3})
  void restoreWaitsForTheCurrentConfigMap(int voters) throws IOException {
    server.backUp(backupRepository, "nightly", "team/zk", NIGHT);
    var member = new RestoreJobFixture(folder, storageLocation());
    member.setMemberCount(voters);
    member.publishHistoryLate("restore nightly");

    member.restoreInPlace("restore nightly");

    assertThat(member.volume().resolve("conf/history")).hasContent("restore nightly");
  }

  @Test
  void restoreThatWasInterruptedBeforeItsLastMoveIsRepeated() throws IOException {
    server.backUp(backupRepository, "nightly", "team/zk", NIGHT);
    var member = new RestoreJobFixture(folder, storageLocation());
    Files.createDirectories(member.volume().resolve("restoring/conf"));
    Files.createDirectory(member.volume().resolve("version-2"));

    member.restore(Optional.empty());

    assertThat(member.volume().resolve("conf/restored")).exists();
    assertThat(member.listSetAside()).isEmpty();
  }

  /** After a failback, the path also has the backups of the site's previous ensemble. */
  @Test
  void secondFailoverRestoresTheNewestDataOfTheNamedEnsemble() throws IOException {
    server.backUp(backupRepository, "nightly", "earlier/zk", NIGHT);
    server.startEpoch(2);
    backUpAndArchive("nightly", 1, "/after-failback");

    assertThatIOException()
        .isThrownBy(() -> read(null, RestoreSource.LATEST))
        .withMessageContainingAll("several ensembles", "nightly.earlier", "nightly.team");
    assertThat(read("nightly.team", RestoreSource.LATEST)).contains("after-failback");
  }

  /** An ensemble with ephemeral storage that has lost all pods starts again at a low zxid. */
  @Test
  void laterBackupWithALowerZxidCausesAWarning(@TempDir Path other) throws IOException {
    server.create("/before-the-loss", NIGHT);
    server.backUp(backupRepository, "before", "team/zk", NIGHT);
    assertThat(warningFor(null, null)).isEmpty();

    new FakeServerLog(other).backUp(backupRepository, "after", "team/zk", hours(1));

    for (var until : new Instant[] {null, RestoreSource.LATEST}) {
      assertThat(warningFor(null, until).orElseThrow())
          .contains(
              "backup after.team was taken later than before.team", "spec.restoreFrom.backup");
    }
    assertThat(warningFor("after.team", null)).isEmpty();
    assertThat(read("after.team", null)).doesNotContain("before-the-loss");
  }

  /** The segments after the empty start seem to prove that the lost data was still current. */
  @Test
  void targetTimeAfterAnEmptyStartCausesAWarning(@TempDir Path other) throws IOException {
    server.create("/before-the-loss", NIGHT);
    server.backUp(backupRepository, "before", "team/zk", NIGHT);
    var emptied = new FakeServerLog(other);
    emptied.backUp(backupRepository, "after", "team/zk", hours(2));
    var noFiles = Files.createTempDirectory(folder, "empty");
    backupRepository.log("team").upload(emptied.zxid(), emptied.zxid(), hours(4), noFiles);

    assertThat(warningFor(null, hours(1))).isEmpty();
    assertThat(warningFor(null, hours(3)).orElseThrow())
        .contains("backup after.team was taken later than before.team");
  }

  private Optional<String> warningFor(String name, Instant until) throws IOException {
    var parameters = new RestoreParameters(storageLocation(), name, until, false);
    return new BackupReader(parameters, Optional.empty(), InstantSource.fixed(hours(24)), _ -> {})
        .read(Files.createTempDirectory(folder, "work"))
        .damage()
        .describe();
  }
}
