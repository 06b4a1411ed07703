package dev.quorate.backup.job;

import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.quorate.backup.format.Directories;
import dev.quorate.backup.storage.BackupKey;
import dev.quorate.model.Sleeper;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreTask;
import dev.quorate.model.job.StorageLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** The directories of an ensemble's first member, as its restore container sees them. */
final class RestoreJobFixture {
  private static final String SERVER = "server.1=127.0.9.1:2888:3888:participant;127.0.9.1:2181";

  private final StorageLocation location;
  private Instant until;
  private InstantSource clock = InstantSource.system();
  private Sleeper sleeper = _ -> {};
  private final Path volume;
  private final Path pod;
  private final Path membership;

  RestoreJobFixture(Path folder, StorageLocation location) throws IOException {
    this.location = location;
    this.volume = Files.createDirectory(folder.resolve("volume"));
    this.pod = Files.createDirectory(folder.resolve("pod"));
    this.membership = Files.createDirectory(folder.resolve("membership"));
    setMemberCount(1);
  }

  Path volume() {
    return volume;
  }

  void setMemberCount(int members) throws IOException {
    Files.write(membership.resolve("servers"), Collections.nCopies(members, SERVER));
  }

  void setClusterUid(String clusterUid) throws IOException {
    Files.writeString(membership.resolve("cluster-uid"), clusterUid);
  }

  /** Publishes the new history, as the operator does after it has stopped all other members. */
  void publishHistory(String historyId) throws IOException {
    Files.writeString(membership.resolve("history"), historyId);
  }

  /** Lets the kubelet update the membership files only once the job waits. */
  void publishHistoryLate(String historyId) {
    sleeper =
        _ ->
            assertThatNoException()
                .isThrownBy(() -> {
                  setMemberCount(1);
                  publishHistory(historyId);
                });
  }

  /** Restores into a new ensemble. */
  void restore(Optional<BackupKey> key) throws IOException {
    run(key, null);
  }

  /** Restores into a new ensemble, up to a target time. */
  void restore(Instant targetTime) throws IOException {
    until = targetTime;
    clock = InstantSource.offset(clock, Duration.ofHours(1));
    run(Optional.empty(), null);
  }

  /** Restores into an ensemble that has data. */
  void restoreInPlace(String historyId) throws IOException {
    run(Optional.empty(), historyId);
  }

  private void run(Optional<BackupKey> key, String history) throws IOException {
    var task =
        new RestoreTask(
            new RestoreParameters(location, null, until, true),
            SERVER,
            volume.toString(),
            volume.toString(),
            membership.toString(),
            history);
    new RestoreJob(task, key, pod, clock, sleeper).run();
  }

  void wipe() throws IOException {
    Directories.deleteRecursively(volume.resolve("version-2"));
    Directories.deleteRecursively(volume.resolve("conf"));
  }

  List<Path> listSetAside() throws IOException {
    try (var files = Files.list(volume)) {
      return files.filter(f -> f.getFileName().toString().startsWith("set-aside-")).toList();
    }
  }
}
