package dev.quorate.backup.format;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.backup.job.BackupReader;
import dev.quorate.backup.storage.BackupKey;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.RestoreSource;
import dev.quorate.model.job.StorageLocation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.apache.zookeeper.server.DataTree;
import org.apache.zookeeper.server.persistence.FileSnap;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Restores what each release has written in {@code dev/release.d/record-backups}. */
class ReleasedBackupsTest {
  private static final String KEY =
      "000102030405060708090a0b0c0d0e0f101112131415161718191a1b1c1d1e1f";
  private static final String RELEASE_WITHOUT_BACKUPS = "2eb4b0b";

  @TempDir Path work;
  @TempDir Path member;

  static List<Path> storages() throws IOException {
    try (var releases = Files.list(Path.of("src/test/resources/released"))) {
      return releases
          .filter(release -> !release.endsWith(RELEASE_WITHOUT_BACKUPS))
          .sorted()
          .flatMap(release -> Stream.of("backups/plain", "backups/encrypted").map(release::resolve))
          .toList();
    }
  }

  @ParameterizedTest
  @MethodSource("storages")
  void backupIsRestored(Path storage) throws IOException {
    assertThat(restore(storage, null))
        .containsExactlyInAnyOrder(
            "/app v1 version=1 perms=31",
            "/app/größe groß version=0 perms=31",
            "/app/item-0000000001 one version=0 perms=31",
            "/app/old old version=0 perms=31",
            "/app/read-only text version=0 perms=1");
  }

  @ParameterizedTest
  @MethodSource("storages")
  void archiveIsReplayedUpToATargetTime(Path storage) throws IOException {
    var until = Instant.parse(Files.readString(storage.resolveSibling("target-time")).strip());

    assertThat(restore(storage, until))
        .containsExactlyInAnyOrder(
            "/app v2 version=2 perms=31",
            "/app/größe groß version=0 perms=31",
            "/app/item-0000000001 one version=0 perms=31",
            "/app/item-0000000004 two version=0 perms=31",
            "/app/read-only text version=0 perms=1");
  }

  @ParameterizedTest
  @MethodSource("storages")
  void archiveIsReplayedToItsEnd(Path storage) throws IOException {
    assertThat(restore(storage, RestoreSource.LATEST))
        .containsExactlyInAnyOrder(
            "/app v3 version=3 perms=31",
            "/app/größe groß version=0 perms=3",
            "/app/item-0000000001 one version=0 perms=31",
            "/app/item-0000000004 two version=0 perms=31",
            "/app/read-only text version=0 perms=1");
  }

  /** Returns the znodes that ZooKeeper's own code loads from the restored files. */
  private List<String> restore(Path storage, Instant until) throws IOException {
    var location = StorageLocation.onPvc(storage.toString(), ".");
    var key = storage.endsWith("plain") ? null : BackupKey.parse(KEY);
    new BackupReader(
            new RestoreParameters(location, "first", until, false),
            Optional.ofNullable(key),
            InstantSource.fixed(Instant.parse("2100-01-01T00:00:00Z")),
            _ -> {})
        .read(work)
        .offlineDatabase()
        .startNewHistory(9L << 32)
        .writeMemberFiles(member, 9);
    var tree = new DataTree();
    new FileSnap(member.toFile()).deserialize(tree, new ConcurrentHashMap<>());
    var znodes = new ArrayList<>(List.of(describe(tree, "/app")));
    tree.getNode("/app").getChildren().forEach(name -> znodes.add(describe(tree, "/app/" + name)));
    return znodes;
  }

  private static String describe(DataTree tree, String path) {
    var node = tree.getNode(path);
    return "%s %s version=%d perms=%d"
        .formatted(
            path,
            new String(node.getData(), UTF_8),
            node.stat.getVersion(),
            tree.getACL(node).getFirst().getPerms());
  }
}
