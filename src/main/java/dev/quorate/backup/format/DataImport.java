package dev.quorate.backup.format;

import dev.quorate.backup.format.SourceLoader.Origin;
import dev.quorate.model.job.MemberLimits;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * Converts the snapshots and transaction logs of a stopped server, from ZooKeeper 3.4 on, into a
 * backup file. It only reads the server's files.
 */
public final class DataImport {
  /** The length of a SHA-1 hash in Base64. */
  private static final int SHA1_LENGTH = 28;

  private DataImport() {}

  /**
   * What an import has written.
   *
   * @param snapshot the snapshot that it started from; empty if it replayed the whole log
   * @param lastTime the time of the last transaction; empty if no log contains it
   * @param warnings sentences about the input, and about the settings that the data requires
   */
  public record Result(
      DataSummary summary,
      Optional<Path> snapshot,
      Optional<Instant> lastTime,
      int sessionCount,
      int ephemeralCount,
      List<String> warnings) {}

  /**
   * Writes and verifies a backup file. A failed import leaves no file.
   *
   * @param paths directories or files of one server
   * @param target must not exist
   * @param allowsSnapshotOnly whether to accept a snapshot that no transaction log continues
   * @throws IOException with a message for the user
   */
  public static Result run(List<Path> paths, Path target, boolean allowsSnapshotOnly)
      throws IOException {
    var files = SourceFiles.find(paths);
    checkTarget(paths, target);
    boolean keepsTarget = false;
    try {
      // A separate method holds the data, so that its memory is free during the verification.
      var result = write(files, target, allowsSnapshotOnly);
      BackupFile.verify(target, result.summary());
      keepsTarget = true;
      return result;
    } catch (FileAlreadyExistsException _) {
      keepsTarget = true;
      throw alreadyExists(target);
    } finally {
      if (!keepsTarget) {
        Files.deleteIfExists(target);
      }
    }
  }

  private static void checkTarget(List<Path> paths, Path target) throws IOException {
    if (Files.exists(target, LinkOption.NOFOLLOW_LINKS)) {
      throw alreadyExists(target);
    }
    var directory = target.toAbsolutePath().getParent();
    if (!Files.isDirectory(directory) || !Files.isWritable(directory)) {
      throw new RejectedImportException(
          directory + " is not a writable directory", "Choose a different location with --file.");
    }
    for (var path : paths) {
      if (directory.toRealPath().startsWith(path.toRealPath())) {
        throw new RejectedImportException(
            "%s would be written into the input directory %s".formatted(target, path),
            "Choose a different location with --file.");
      }
    }
  }

  private static IOException alreadyExists(Path target) {
    return new RejectedImportException(
        "the file %s already exists".formatted(target), "Choose a different name with --file.");
  }

  private static Result write(SourceFiles files, Path target, boolean allowsSnapshotOnly)
      throws IOException {
    var origin = allowsSnapshotOnly ? Origin.SNAPSHOT_ONLY : Origin.COPY;
    var loaded = SourceLoader.load(files.snapshots(), files.logs(), origin);
    var tree = loaded.snapshot().tree();
    // Replaces the source's server list and its ACL with the empty znode of a new server.
    tree.addConfigNode();
    var database = new OfflineDatabase(tree, 0);
    var warnings = new ArrayList<>(loaded.warnings());
    if (!files.ignored().isEmpty()) {
      warnings.add(
          "Ignored files that ZooKeeper does not name this way: %s."
              .formatted(SourceFiles.join(files.ignored())));
    }
    warnings.addAll(database.measure(MemberLimits.UNKNOWN).describeRequiredConfig());
    warnings.addAll(describeUnsupportedSchemes(tree));
    if (!database.hasApplicationData()) {
      warnings.add(
          "The data has no znodes outside /zookeeper. Check that this is the right server.");
    }
    return new Result(
        database.writeBackup(target),
        loaded.snapshot().file(),
        loaded.lastTime(),
        tree.sessionTimeouts().size(),
        tree.getEphemeralsCount(),
        List.copyOf(warnings));
  }

  private static List<String> describeUnsupportedSchemes(ReplayedDataTree tree) {
    Map<String, String> examples = new TreeMap<>();
    tree.forEachApplicationZnode((path, node) ->
        tree.getACL(node).stream()
            .map(ACL::getId)
            .filter(id -> !worksByDefault(id))
            .forEach(id -> examples.putIfAbsent(id.getScheme(), path)));
    return examples.entrySet().stream()
        .map(example ->
            ("Some ACLs use the scheme %s, for example that of %s. %s the ACLs with kubectl zk"
                    + " shell NAME --superuser. Otherwise the clients lose these permissions.")
                .formatted(example.getKey(), example.getValue(), adviceFor(example.getKey())))
        .toList();
  }

  private static boolean worksByDefault(Id id) {
    return switch (id.getScheme()) {
      case "world", "ip" -> true;
      case "digest" -> id.getId().substring(id.getId().indexOf(':') + 1).length() <= SHA1_LENGTH;
      default -> false;
    };
  }

  private static String adviceFor(String scheme) {
    return switch (scheme) {
      case "sasl" -> "Enable spec.sasl and create the same logins, or change";
      case "x509" -> "Add the clients' CA to spec.tls.trustedCAs, or change";
      case "digest" -> "Their hashes are not SHA-1, which members use. After the restore, change";
      default -> "Quorate cannot authenticate clients with this scheme. After the restore, change";
    };
  }
}
