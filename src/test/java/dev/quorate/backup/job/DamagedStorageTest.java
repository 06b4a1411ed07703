package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.backup.format.OfflineDatabase;
import dev.quorate.backup.format.TxnLogFiles;
import dev.quorate.backup.storage.BackupKey;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.StoredBackup;
import dev.quorate.backup.storage.TransactionLogArchive;
import dev.quorate.backup.task.BackupTask;
import dev.quorate.backup.task.RestoreCheckResult;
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
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Damages each file of a backup storage in turn. Every kind of restore must then deliver exactly
 * the requested data, or fail and name the file.
 */
@RequiresPosix
@Tag("slow")
class DamagedStorageTest {
  private static final Instant NIGHT = Instant.parse("2026-01-20T01:00:00Z");
  private static final int RANDOM_FLIPS = 6;

  /** The znodes are named after the hour in which they were created. */
  private static final List<Request> REQUESTS =
      List.of(
          new Request("older", null, "0"),
          new Request("newer", null, "012"),
          new Request(null, null, "01245"),
          new Request(null, RestoreSource.LATEST, "01245"),
          new Request("older", RestoreSource.LATEST, "01245"),
          new Request(null, hours(1), "01"),
          new Request("older", hours(4), "0124"));

  private record Request(String backup, Instant until, String znodes) {}

  @TempDir Path folder;
  private final Random random = new Random(1);
  private Optional<BackupKey> key = Optional.empty();
  private Path store;
  private FakeServerLog server;
  private BackupRepository repository;
  private TransactionLogArchive log;

  private static Instant hours(int later) {
    return NIGHT.plus(Duration.ofHours(later));
  }

  private void fillStorage() throws IOException {
    store = folder.resolve("store");
    server = new FakeServerLog(folder);
    repository = new BackupRepository(new DirectoryStorage(store), key, folder);
    log = new TransactionLogArchive(repository.storage(), "team", key, folder);
    server.create("/0", hours(0));
    server.backUp(repository, "older", "team/zk", hours(0));
    writeAndArchive(1);
    writeAndArchive(2);
    server.backUp(repository, "newer", "team/zk", hours(3));
    writeAndArchive(4);
    writeAndArchive(5);
    log.upload(server.zxid(), server.zxid(), hours(6), newDirectory());
  }

  private void writeAndArchive(int hour) throws IOException {
    long before = server.zxid();
    server.create("/" + hour, hours(hour));
    archive(before, hours(hour));
  }

  private void archive(long after, Instant completeUntil) throws IOException {
    var files = newDirectory();
    long last = TxnLogFiles.copy(server.logDirectory(), after, server.zxid(), files);
    log.upload(after, last, completeUntil, files);
  }

  private Path newDirectory() throws IOException {
    return Files.createTempDirectory(folder, "work");
  }

  private RestoreParameters parameters(String backup, Instant until) {
    var location = StorageLocation.onPvc("store", folder.toString());
    return new RestoreParameters(location, backup, until, false);
  }

  private BackupReader reader(String backup, Instant until) {
    return new BackupReader(
        parameters(backup, until), key, InstantSource.fixed(hours(24)), _ -> {});
  }

  private RestoreCheckResult check() throws IOException {
    return new RestoreCheckJob(
            parameters(null, RestoreSource.LATEST), key, InstantSource.fixed(hours(24)), _ -> {})
        .run(newDirectory());
  }

  private static String znodes(OfflineDatabase database) {
    return String.join("", new TreeSet<>(database.children("/"))).replace("zookeeper", "");
  }

  /** Runs the trial and then the restore, which must not fail after the trial has passed. */
  private String restore(Request request) throws IOException {
    var reader = reader(request.backup(), request.until());
    var tried = reader.read(newDirectory());
    assertThatCode(
            () -> assertThat(reader.prepare(newDirectory()).result()).isEqualTo(tried.toResult()))
        .doesNotThrowAnyException();
    return znodes(tried.offlineDatabase());
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void restoreIsExactOrNamesTheDamagedFile(boolean isEncrypted) throws IOException {
    key = isEncrypted ? Optional.of(BackupKey.parse("ab".repeat(32))) : key;
    fillStorage();
    for (var name : new TreeSet<>(repository.storage().list())) {
      var file = store.resolve(name);
      byte[] original = Files.readAllBytes(file);
      Files.delete(file);
      assertExactOrNamed(name, "removed");
      for (var damaged : damagedVersions(original).entrySet()) {
        Files.write(file, damaged.getValue());
        assertExactOrNamed(name, damaged.getKey());
      }
      Files.write(file, original);
    }
  }

  private Map<String, byte[]> damagedVersions(byte[] original) {
    var versions = new TreeMap<String, byte[]>();
    for (int length : List.of(0, original.length / 2, original.length - 1)) {
      versions.put("truncated to " + length, Arrays.copyOf(original, length));
    }
    for (int i = 0; i < RANDOM_FLIPS; i++) {
      int position = random.nextInt(original.length);
      byte[] flipped = original.clone();
      flipped[position] ^= (byte) (1 << random.nextInt(Byte.SIZE));
      versions.put("changed at " + position, flipped);
    }
    return versions;
  }

  /** Of a removed segment, only the zxid at which it ends is known. */
  private static String knownPart(String name, String damage) {
    return damage.equals("removed") && name.contains(".log.gz")
        ? "team.*.%s.".formatted(name.split("\\.", -1)[2])
        : name;
  }

  private void assertExactOrNamed(String name, String damage) {
    for (var request : REQUESTS) {
      var description = "%s %s, %s".formatted(name, damage, request);
      try {
        assertThat(restore(request)).as(description).isEqualTo(request.znodes());
      } catch (IOException e) {
        assertThat(e).as(description).hasMessageContaining(knownPart(name, damage));
        assertThat(name.startsWith("newer") && !"newer".equals(request.backup()))
            .as("the older backup is enough: %s, %s", description, e)
            .isFalse();
      }
    }
  }

  @ParameterizedTest
  @CsvSource({"false, removed", "false, truncated", "true, removed", "true, truncated"})
  void checkNamesEveryDamagedFile(boolean isEncrypted, String damage) throws IOException {
    key = isEncrypted ? Optional.of(BackupKey.parse("ab".repeat(32))) : key;
    fillStorage();
    var names = new TreeSet<>(repository.storage().list());
    // The last segment only marks a time, and no restore reads it.
    names.remove(log.listSegments().getLast().name());
    for (var name : names) {
      var file = store.resolve(name);
      byte[] original = Files.readAllBytes(file);
      Files.delete(file);
      if (damage.equals("truncated")) {
        Files.write(file, Arrays.copyOf(original, original.length / 2));
      }

      assertThat(check().message()).contains(knownPart(name, damage));
      Files.write(file, original);
    }
    assertThat(check().message()).doesNotContain("file");
  }

  @Test
  void manifestWithALowerZxidDoesNotMakeAnOlderBackupTheNewest() throws IOException {
    fillStorage();
    for (var segment : log.listSegments()) {
      repository.storage().delete(segment.name());
    }
    var manifest = store.resolve("newer.team.json");
    Files.writeString(manifest, Files.readString(manifest).replace("100000003", "100000000"));

    assertThatIOException()
        .isThrownBy(() -> restore(new Request(null, null, "")))
        .withMessageContaining("newer.team.json");
  }

  /** A pod that was created before a restore, but ran after it, has written such a manifest. */
  @Test
  void backupThatNamesAnEarlierHistoryDoesNotHideTheArchive() throws IOException {
    fillStorage();
    var file = store.resolve("newer.team.json").toFile();
    var json = new ObjectMapper();
    json.writeValue(
        file, json.readValue(file, ObjectNode.class).put("history", "earlier").without("checksum"));

    assertThat(restore(new Request(null, RestoreSource.LATEST, ""))).isEqualTo("01245");
  }

  @Test
  void existingBackupIsReportedOnlyIfItsDataIsIntact() throws Exception {
    fillStorage();
    var place = parameters(null, null).place();
    var task =
        new BackupTask(
            "newer", "team/zk", "team", null, null, List.of(), Map.of(), place, null, NIGHT, null);
    var job =
        new BackupJob(task, "", key, newDirectory(), Duration.ZERO, InstantSource.fixed(NIGHT));
    assertThat(job.run().found()).isTrue();

    Files.delete(store.resolve("newer.team.snapshot.gz"));

    assertThat(job.run().failure()).contains("newer.team.snapshot.gz is missing");
  }

  @Test
  void restoreFromAnOlderBackupSaysWhy() throws IOException {
    fillStorage();
    Files.delete(store.resolve("newer.team.snapshot.gz"));

    assertThat(reader(null, RestoreSource.LATEST).prepare(newDirectory()).result().describe())
        .contains("restored backup older", "newer.team.snapshot.gz is missing");
  }

  @ParameterizedTest
  @ValueSource(strings = {"newer.team.json", "newer.team.snapshot.gz"})
  void olderBackupIsNotEnoughIfTheArchiveEndsBeforeTheNewest(String lost) throws IOException {
    fillStorage();
    for (var segment : log.listSegments().subList(1, 5)) {
      repository.storage().delete(segment.name());
    }
    Files.delete(store.resolve(lost));

    assertThatIOException()
        .isThrownBy(() -> restore(new Request("older", RestoreSource.LATEST, "")))
        .withMessageContaining(lost);
  }

  @Test
  void olderBackupIsNotEnoughIfTheLogOfAnEarlierReleaseEndsBeforeTheNewest() throws IOException {
    fillStorage();
    var segments = log.listSegments();
    long start = segments.getFirst().afterZxid();
    Files.copy(
        store.resolve(segments.getFirst().name()),
        store.resolve("team.%016x.%016x.log.gz".formatted(start, start + 1)));
    for (var segment : segments) {
      repository.storage().delete(segment.name());
    }
    Files.delete(store.resolve("newer.team.snapshot.gz"));

    assertThatIOException()
        .isThrownBy(() -> restore(new Request(null, RestoreSource.LATEST, "")))
        .withMessageContaining("newer.team.snapshot.gz");
  }

  @Test
  void lostManifestDoesNotSelectTheBackupOfADifferentEnsemble() throws IOException {
    fillStorage();
    server.backUp(repository, "newer", "drill/zk", hours(7));
    Files.delete(store.resolve("newer.team.json"));

    assertThatIOException()
        .isThrownBy(() -> restore(new Request("newer", null, "")))
        .withMessageContaining("newer.team.json");
    assertThat(restore(new Request("newer.drill", null, ""))).isEqualTo("01245");
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "{\"note\": \"x\"}", "null", "[1]", "text"})
  void foreignFilesChangeNoRestore(String content) throws IOException {
    fillStorage();
    var badTime = "team.%016x.%016x.99999999T999999Z.log.gz".formatted(1, 2);
    for (var name :
        List.of("notes.json", "older.json", "x.team.snapshot.gz", ".DS_Store", badTime)) {
      Files.writeString(store.resolve(name), content);
    }
    Files.copy(store.resolve("newer.team.json"), store.resolve("copy of newer.team.json"));
    Files.copy(
        store.resolve("older.team.snapshot.gz"), store.resolve("interrupted.drill.snapshot.gz"));

    for (var request : REQUESTS) {
      assertThat(restore(request)).as("%s", request).isEqualTo(request.znodes());
    }
    assertThat(repository.list()).map(StoredBackup::name).contains("older", "newer");
    assertThat(check().message()).contains("notes.json");
  }

  @Test
  void replayContinuesWithTheSegmentThatReplacedTheListedOnes() throws IOException {
    fillStorage();
    var listed = log.listSegments();
    archive(listed.getFirst().afterZxid(), hours(6));
    for (var segment : listed) {
      repository.storage().delete(segment.name());
    }
    var database = reader("older", null).read(newDirectory()).offlineDatabase();

    var end =
        new PointInTimeReplayer(log, listed, new StorageDamage()).replayUntil(database, hours(4));

    assertThat(end).isEmpty();
    assertThat(znodes(database)).isEqualTo("0124");
  }
}
