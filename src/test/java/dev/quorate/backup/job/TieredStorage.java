package dev.quorate.backup.job;

import dev.quorate.backup.format.TxnLogFiles;
import dev.quorate.backup.storage.ArchivedFileException;
import dev.quorate.backup.storage.BackupRepository;
import dev.quorate.backup.storage.DirectoryStorage;
import dev.quorate.backup.storage.ForwardingStorage;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.StorageLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * A backup storage with a cold tier, and the ensemble that writes to it. Times are hours after the
 * start, and each znode is named after the hour of its creation.
 */
final class TieredStorage extends ForwardingStorage {
  static final InstantSource CLOCK = InstantSource.fixed(hours(9));
  static final String UID = "team";

  private final Path folder;
  private final FakeServerLog server;
  private final Map<String, Instant> written = new HashMap<>();
  private final Set<String> cold = new HashSet<>();
  private Instant now = hours(0);

  TieredStorage(Path folder) throws IOException {
    super(new DirectoryStorage(folder.resolve("store")));
    this.folder = folder;
    this.server = new FakeServerLog(folder);
  }

  static Instant hours(int later) {
    return Instant.parse("2026-01-20T00:00:00Z").plus(Duration.ofHours(later));
  }

  @Override
  public void put(String name, Path file) throws IOException {
    super.put(name, file);
    written.put(name, now.plusSeconds(1));
  }

  @Override
  public boolean get(String name, Path target) throws IOException {
    if (cold.contains(name)) {
      throw new ArchivedFileException(name);
    }
    return super.get(name, target);
  }

  @Override
  public List<String> list(Duration minAge) throws IOException {
    var cutoff = CLOCK.instant().minus(minAge);
    return list().stream().filter(name -> written.get(name).isBefore(cutoff)).toList();
  }

  void moveToColdTier(String prefix) throws IOException {
    list().stream().filter(name -> name.startsWith(prefix)).forEach(cold::add);
  }

  void rehydrate(String prefix) {
    cold.removeIf(name -> name.startsWith(prefix));
  }

  void write(int hour) throws IOException {
    server.create("/" + hour, hours(hour));
  }

  /** Returns the name of the segment, which is complete for another half hour. */
  String writeAndArchive(int hour) throws IOException {
    long before = server.zxid();
    write(hour);
    now = hours(hour).plus(Duration.ofMinutes(30));
    var files = newDirectory();
    long last = TxnLogFiles.copy(server.logDirectory(), before, server.zxid(), files);
    return repository().log(UID).upload(before, last, now, files).name();
  }

  void backUp(String name, int hour) throws IOException {
    backUp(name, UID, hour);
  }

  void backUp(String name, String uid, int hour) throws IOException {
    now = hours(hour);
    server.backUp(repository(), name, "team/zk", uid, now);
  }

  long zxid() {
    return server.zxid();
  }

  BackupRepository repository() {
    return new BackupRepository(this, Optional.empty(), folder);
  }

  Path newDirectory() throws IOException {
    return Files.createTempDirectory(folder, "work");
  }

  StorageLocation location() {
    return StorageLocation.onPvc("store", folder.toString());
  }

  RestoreParameters request(String backup, Instant until) {
    return new RestoreParameters(location(), backup, until, false);
  }

  BackupReader reader(String backup, Instant until) {
    return new BackupReader(request(backup, until), Optional.empty(), CLOCK, _ -> {});
  }

  BackupReader.LoadedBackup read(String backup, Instant until) throws IOException {
    return reader(backup, until).read(this, newDirectory());
  }

  /** Returns the names of the restored znodes as one string. */
  String restore(String backup, Instant until) throws IOException {
    var znodes = new TreeSet<>(read(backup, until).offlineDatabase().children("/"));
    znodes.remove("zookeeper");
    return String.join("", znodes);
  }
}
