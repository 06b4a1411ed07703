package dev.quorate.backup.format;

import static java.util.stream.Collectors.joining;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The snapshots and transaction logs of the one server that an import reads.
 *
 * @param snapshots oldest first
 * @param logs oldest first
 * @param ignored files that look like renamed snapshots or logs, such as {@code log.5.bak}
 */
record SourceFiles(List<Path> snapshots, List<Path> logs, List<Path> ignored) {
  private static final Pattern SNAPSHOT =
      Pattern.compile("snapshot\\.\\p{XDigit}+(\\.gz|\\.snappy)?");
  private static final Pattern LOG = Pattern.compile("log\\.\\p{XDigit}+");
  private static final Pattern COMPRESSED_LOG =
      Pattern.compile("log\\.\\p{XDigit}+\\.(gz|bz2|xz|zst|zip)");
  private static final String ONE_SERVER =
      "Specify only the dataDir and the dataLogDir of one server.";

  /** Finds the files in the given directories and among the given files. */
  static SourceFiles find(List<Path> paths) throws IOException {
    var files = new TreeSet<Path>();
    for (var path : paths) {
      for (var file : SourceFileFinder.find(path.toAbsolutePath())) {
        files.add(file.getParent().toRealPath().resolve(file.getFileName()));
      }
    }
    var snapshots = select(files, SNAPSHOT);
    var logs = select(files, LOG);
    rejectCompressedLogs(files, logs);
    if (snapshots.isEmpty() && logs.isEmpty()) {
      throw new RejectedImportException(
          "there are no snapshot.* or log.* files in " + join(paths),
          "Specify the dataDir of the server, and its dataLogDir if it has one. Unpack an archive first.");
    }
    var used = Stream.concat(snapshots.stream(), logs.stream()).toList();
    requireReadable(used);
    requireOneDirectory(snapshots, "snapshots");
    requireOneDirectory(logs, "transaction logs");
    requireOneServerId(used);
    used.forEach(files::remove);
    return new SourceFiles(snapshots, logs, List.copyOf(files));
  }

  private static List<Path> select(Collection<Path> files, Pattern name) {
    return files.stream()
        .filter(file -> name.matcher(file.getFileName().toString()).matches())
        .sorted(Comparator.comparing(TxnLogFiles::zxidOf, Long::compareUnsigned))
        .toList();
  }

  private static void rejectCompressedLogs(Set<Path> files, List<Path> logs) throws IOException {
    for (var file : select(files, COMPRESSED_LOG)) {
      if (logs.stream().noneMatch(log -> TxnLogFiles.zxidOf(log) == TxnLogFiles.zxidOf(file))) {
        throw new RejectedImportException(
            file + " is a compressed transaction log", "Unpack it first.");
      }
    }
  }

  private static void requireReadable(List<Path> files) throws IOException {
    for (var file : files) {
      if (!Files.isReadable(file)) {
        throw new RejectedImportException(file + " is not readable", "Check its permissions.");
      }
    }
  }

  private static void requireOneDirectory(List<Path> files, String kind) throws IOException {
    var directories = directoriesOf(files);
    if (directories.size() > 1) {
      throw new RejectedImportException(
          "there are %s in several directories, which may belong to different servers: %s"
              .formatted(kind, join(directories)),
          ONE_SERVER);
    }
  }

  private static void requireOneServerId(List<Path> files) throws IOException {
    var idFiles = new TreeMap<String, Path>();
    for (var directory : directoriesOf(files)) {
      var idFile = directory.resolveSibling("myid");
      if (directory.endsWith(SourceFileFinder.DATA_FOLDER) && Files.isReadable(idFile)) {
        idFiles.put(Files.readString(idFile, StandardCharsets.ISO_8859_1).strip(), idFile);
      }
    }
    if (idFiles.size() > 1) {
      throw new RejectedImportException(
          "the snapshots and the transaction logs belong to different servers, according to "
              + join(idFiles.values()),
          ONE_SERVER);
    }
  }

  private static List<Path> directoriesOf(List<Path> files) {
    return files.stream().map(Path::getParent).distinct().sorted().toList();
  }

  static String join(Collection<Path> paths) {
    return paths.stream().map(Path::toString).collect(joining(", "));
  }
}
