package dev.quorate.backup.job;

import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.model.job.MemberLimits;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreTrialResult;
import dev.quorate.model.job.StorageLocation;
import dev.quorate.model.spec.JvmSettings;
import dev.quorate.testing.RequiresPosix;
import dev.quorate.testing.RestoreTrialProcess;
import java.io.ByteArrayOutputStream;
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
import java.util.Set;
import org.apache.jute.BinaryOutputArchive;
import org.apache.zookeeper.ZooDefs.OpCode;
import org.apache.zookeeper.server.persistence.FileHeader;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.apache.zookeeper.txn.CloseSessionTxn;
import org.apache.zookeeper.txn.CreateTxn;
import org.apache.zookeeper.txn.DeleteTxn;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A restore rejects data that may be the wrong data, or that the members cannot load. */
@RequiresPosix
class RestoreGuardsTest {
  private static final Instant NIGHT = Instant.parse("2026-01-20T01:00:00Z");
  private static final JvmSettings JVM = new JvmSettings(64, List.of());

  @TempDir Path folder;
  private FakeServerLog server;
  private BackupRepository backupRepository;
  private LogSegmentUploader uploader;
  private MemberLimits limits =
      MemberLimits.of(Map.of("jute.maxbuffer", "4096", "jute.maxbuffer.extrasize", "4096"), JVM);

  @BeforeEach
  void setUp() throws IOException {
    server = new FakeServerLog(folder);
    backupRepository =
        new BackupRepository(
            new DirectoryStorage(folder.resolve("store")), Optional.empty(), folder);
    server.backUp(backupRepository, "nightly", "team/zk", NIGHT);
    var startPosition = new LogArchiveBootstrap.StartPosition(server.zxid(), Instant.EPOCH, NIGHT);
    uploader =
        new LogSegmentUploader(
            server.logDirectory(), folder, startPosition, LogSegmentUploader.Limits.DEFAULT);
  }

  private static Instant hours(int later) {
    return NIGHT.plus(Duration.ofHours(later));
  }

  private StorageLocation storageLocation() {
    return StorageLocation.onPvc("store", folder.toString());
  }

  private Set<String> read(String name, Instant until) throws IOException {
    var parameters = new RestoreParameters(storageLocation(), name, until, false, limits);
    return new BackupReader(parameters, Optional.empty(), InstantSource.fixed(hours(24)), _ -> {})
        .read(Files.createTempDirectory(folder, "work"))
        .offlineDatabase()
        .children("/");
  }

  private void create(String path, int bytes, boolean isEphemeral, int hour) throws IOException {
    var node = new CreateTxn(path, new byte[bytes], OPEN_ACL_UNSAFE, isEphemeral, -1);
    server.commit(OpCode.create, node, hours(hour));
  }

  private void archiveLog() throws IOException {
    var log =
        new TransactionLogArchive(backupRepository.storage(), "team", Optional.empty(), folder);
    uploader.upload(log, server.zxid(), hours(8));
    uploader.upload(log, server.zxid(), hours(9));
  }

  @Test
  void drillWithTheSameNameIsNeverSelectedAsTheNewestBackup() throws IOException {
    create("/of-drill", 0, false, 1);
    server.backUp(backupRepository, "later", "team/zk", "drill", hours(2));

    for (var until : new Instant[] {null, hours(3)}) {
      assertThatIOException()
          .isThrownBy(() -> read(null, until))
          .withMessageContainingAll("spec.restoreFrom.backup", "nightly.team", "later.drill");
    }
    assertThat(read("nightly.team", null)).doesNotContain("of-drill");
    assertThat(read("later", null)).contains("of-drill");
  }

  @Test
  void volumeRestoredByADrillDoesNotCountAsRestored() throws IOException {
    var member = new RestoreJobFixture(folder, storageLocation());
    member.setClusterUid("drill");
    member.restore(Optional.empty());
    member.restore(Optional.empty());

    member.setClusterUid("production");

    assertThatIOException()
        .isThrownBy(() -> member.restore(Optional.empty()))
        .withMessageContaining("data of an earlier ZookeeperCluster");
    assertThat(member.listSetAside()).isEmpty();
  }

  @Test
  void limitsApplyToTheDataAtTheTargetTime() throws IOException {
    create("/ephemeral", 9000, true, 1);
    create("/large", 8193, false, 3);
    server.commit(OpCode.delete, new DeleteTxn("/large"), hours(5));
    archiveLog();

    assertThat(read(null, hours(2))).contains("ephemeral");
    assertThatIOException()
        .isThrownBy(() -> read(null, hours(4)))
        .withMessageContainingAll("/large has 8193 bytes", "8192", "jute.maxbuffer: \"1048576\"");
    assertThat(read(null, hours(6))).doesNotContain("large");
  }

  /** The file is parsed before its checksum is known. */
  @Test
  void damagedLengthIsReportedAsCorruptionAndNotAsAFullHeap() throws Exception {
    var damaged = new ByteArrayOutputStream();
    var archive = BinaryOutputArchive.getArchive(damaged);
    new FileHeader(FileSnap.SNAP_MAGIC, 2, -1).serialize(archive, "header");
    archive.writeInt(0, "sessions");
    archive.writeInt(0, "ACLs");
    archive.writeInt(1_000_000_000, "length of the first path");
    Files.write(folder.resolve("store/nightly.team.snapshot.gz"), damaged.toByteArray());
    var request = new RestoreParameters(storageLocation(), null, null, false);

    var trial = RestoreTrialProcess.run(request, folder, Map.of());

    assertThat(trial.exitCode()).isOne();
    assertThat(trial.terminationLog()).content().contains("is corrupt");
  }

  @Test
  void trialAndRestoreReportAccessRecords() throws Exception {
    for (var path : List.of("", "/access", "/access/revoked")) {
      create("/zookeeper/quorate" + path, 0, false, 1);
    }
    server.backUp(backupRepository, "protected", "team/zk", hours(2));

    for (var name : List.of("nightly", "protected")) {
      var request = new RestoreParameters(storageLocation(), name, null, false);
      var reader = new BackupReader(request, Optional.empty(), InstantSource.system(), _ -> {});
      var restored = reader.prepare(Files.createTempDirectory(folder, "work")).result();
      var trial =
          RestoreTrialProcess.run(request, Files.createTempDirectory(folder, "pod"), Map.of());
      var message = Files.readString(trial.terminationLog());

      assertThat(RestoreTrialResult.parseSize(message)).isPresent();
      assertThat(
              List.of(
                  restored.hasAccessRecords(), RestoreTrialResult.reportsAccessRecords(message)))
          .containsOnly(name.equals("protected"));
    }
  }

  @Test
  void longPathCountsLikeLargeData() throws IOException {
    create("/" + "ä".repeat(5000), 0, false, 1);
    archiveLog();

    assertThatIOException()
        .isThrownBy(() -> read(null, hours(2)))
        .withMessageContaining("... has 10001 bytes");
  }

  @Test
  void heapDependsOnTheGarbageCollector() throws IOException {
    for (int i = 0; i < 50; i++) {
      create("/node-" + i, 530_000, false, 1);
    }
    server.backUp(backupRepository, "large", "team/zk", hours(2));

    limits = MemberLimits.of(Map.of(), JVM);
    assertThatIOException()
        .isThrownBy(() -> read("large", null))
        .withMessageContainingAll("the members have 64Mi", "set spec.jvm.heap to");
    limits = MemberLimits.of(Map.of(), new JvmSettings(64, List.of("-XX:+UseSerialGC")));
    assertThat(read("large", null)).contains("node-49");
  }

  /** Thirty paths make a transaction of 3 MB, and two look like the version of a digest. */
  @ParameterizedTest
  @CsvSource({"0, true", "2, true", "30, true", "0, false", "2, false"})
  void closedSessionIsReplayedWithAndWithoutItsPaths(int ephemerals, boolean listsPaths)
      throws IOException {
    var paths = new ArrayList<String>();
    for (int i = 0; i < ephemerals; i++) {
      paths.add("/" + i + "x".repeat(100_000));
      create(paths.getLast(), 0, true, 1);
    }
    server.commit(OpCode.closeSession, listsPaths ? new CloseSessionTxn(paths) : null, hours(1));
    create("/after", 0, false, 2);
    archiveLog();

    assertThat(read(null, hours(3))).containsExactlyInAnyOrder("zookeeper", "after");
  }
}
