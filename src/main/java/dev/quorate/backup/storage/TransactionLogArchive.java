package dev.quorate.backup.storage;

import dev.quorate.backup.format.TxnLogFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The archived transactions of one ensemble history in the backup storage, used for point-in-time
 * recovery. A history is one lineage of an ensemble's data; a restore or recovery starts a new one.
 * The name of each segment records the preceding zxid and the time up to which the archive is
 * complete. Idle periods have segments too, so a gap is never mistaken for a period without writes.
 *
 * @param archiveName the name of this archive, from {@link #archiveNameOf}
 * @param key the encryption key; empty for no encryption
 * @param work a directory for temporary files
 */
public record TransactionLogArchive(
    BackupStorageBackend storage, String archiveName, Optional<BackupKey> key, Path work) {
  private static final Pattern SEGMENT_NAME =
      Pattern.compile(
          "(?<owner>.+)\\.(?<after>[0-9a-f]{16})\\.(?<last>[0-9a-f]{16})\\.(?<complete>\\d{8}T\\d{6}Z)"
              + "\\.log\\.gz(\\.cms)?");

  private static final DateTimeFormatter TIME_FORMAT =
      DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmssX", Locale.ROOT).withZone(ZoneOffset.UTC);

  private static final String ENCRYPTED_SUFFIX = ".cms";

  /** A zxid above that of every transaction. It also marks a segment whose end is unknown. */
  public static final long MAX_ZXID = -1;

  /**
   * A file with a contiguous range of transactions.
   *
   * @param afterZxid the zxid before the first transaction
   * @param lastZxid the zxid of the last transaction; equal to {@code afterZxid} if the segment is
   *     empty
   * @param completeUntil every transaction up to this time is in this segment or an earlier one;
   *     null for {@link LegacyLogFiles}
   */
  public record Segment(String name, long afterZxid, long lastZxid, Instant completeUntil) {
    /** Returns whether the segment has no transactions. */
    public boolean isEmpty() {
      return afterZxid == lastZxid;
    }

    /** Returns whether the segment is known to end with a transaction after this zxid. */
    public boolean endsAfter(long zxid) {
      // A zxid with the counter 0 marks the start of an epoch and belongs to no transaction.
      return lastZxid != MAX_ZXID
          && (int) lastZxid != 0
          && Long.compareUnsigned(lastZxid, zxid) > 0;
    }

    /** Returns whether the segment has the transaction that follows this zxid. */
    public boolean continuesFrom(long zxid) {
      return Long.compareUnsigned(afterZxid, zxid) <= 0 && Long.compareUnsigned(lastZxid, zxid) > 0;
    }
  }

  /**
   * Returns the name of an archive. Each history has its own, because its transactions do not apply
   * to other histories.
   *
   * @param uid the uid of the ZookeeperCluster
   * @param history the ID of the history; null for the first
   */
  public static String archiveNameOf(String uid, String history) {
    return history == null ? uid : uid + "-" + Integer.toHexString(history.hashCode());
  }

  /** Returns the names of all archives of a cluster, one for each history. */
  public static Set<String> listArchiveNames(BackupStorageBackend storage, String uid)
      throws IOException {
    return storage.list().stream()
        .flatMap(file -> findArchiveName(file).stream())
        .filter(archiveName -> archiveName.equals(uid) || archiveName.startsWith(uid + "-"))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Optional<String> findArchiveName(String file) {
    var name = SEGMENT_NAME.matcher(file);
    return name.matches() ? Optional.of(name.group("owner")) : LegacyLogFiles.findArchiveName(file);
  }

  /**
   * Returns all segments in zxid order. Of two that start at the same zxid, the longer one comes
   * first.
   */
  public List<Segment> listSegments() throws IOException {
    var segments = new ArrayList<Segment>();
    var files = storage.list();
    for (var name : files) {
      var segment = SEGMENT_NAME.matcher(name);
      if (segment.matches() && segment.group("owner").equals(archiveName)) {
        parseSegment(segment).ifPresent(segments::add);
      }
    }
    segments.sort(Comparator.comparing(Segment::lastZxid, (a, b) -> Long.compareUnsigned(b, a)));
    // Legacy files of one server share their start zxid. The stable sort keeps them in the order in
    // which they were written.
    segments.addAll(LegacyLogFiles.toSegments(files, archiveName));
    segments.sort(Comparator.comparing(Segment::afterZxid, Long::compareUnsigned));
    return List.copyOf(segments);
  }

  /** Returns empty for a foreign file whose name has no valid time. */
  private static Optional<Segment> parseSegment(Matcher name) {
    try {
      return Optional.of(
          new Segment(
              name.group(),
              parseZxid(name.group("after")),
              parseZxid(name.group("last")),
              TIME_FORMAT.parse(name.group("complete"), Instant::from)));
    } catch (DateTimeException _) {
      return Optional.empty();
    }
  }

  static long parseZxid(String text) {
    return Long.parseUnsignedLong(text, 16);
  }

  /** Returns the last zxid that the segments reach from the given zxid without a gap. */
  public static long lastReachableZxid(List<Segment> segments, long zxid) {
    long end = zxid;
    for (var segment : segments) {
      if (segment.continuesFrom(end)) {
        end = segment.lastZxid();
      }
    }
    return end;
  }

  /**
   * Returns the first segment that does not continue the data with this zxid, but lies beyond it.
   */
  public static Optional<Segment> findSegmentAfterGap(List<Segment> segments, long zxid) {
    return segments.stream()
        // A marker at the start of an epoch follows no transaction.
        .filter(segment -> !segment.isEmpty() || (int) segment.afterZxid() != 0)
        .filter(segment -> Long.compareUnsigned(segment.afterZxid(), zxid) > 0)
        .findFirst();
  }

  /** Names the file that would precede the segment. Only its last zxid is known. */
  public String describeGapBefore(Segment segment) {
    var suffix = segment.name().endsWith(ENCRYPTED_SUFFIX) ? ENCRYPTED_SUFFIX : "";
    return "file %s.*.%016x.*.log.gz%s is missing or was never written"
        .formatted(archiveName, segment.afterZxid(), suffix);
  }

  /**
   * Uploads a segment.
   *
   * @param directory the directory with the log file; it may be empty if there are no transactions
   */
  public Segment upload(long afterZxid, long lastZxid, Instant completeUntil, Path directory)
      throws IOException {
    var gzipped = work.resolve("log.packed");
    try (var out = new GZIPOutputStream(Files.newOutputStream(gzipped))) {
      for (var file : TxnLogFiles.listLogs(directory)) {
        Files.copy(file, out);
      }
    }
    var time = TIME_FORMAT.format(completeUntil);
    var name = "%s.%016x.%016x.%s.log.gz".formatted(archiveName, afterZxid, lastZxid, time);
    if (key.isPresent()) {
      var encrypted = work.resolve("log.encrypted");
      key.get().encrypt(gzipped, encrypted);
      Files.delete(gzipped);
      gzipped = encrypted;
      name += ENCRYPTED_SUFFIX;
    }
    storage.put(name, gzipped);
    Files.delete(gzipped);
    return new Segment(name, afterZxid, lastZxid, completeUntil);
  }

  /**
   * Downloads a segment into an empty directory, as a ZooKeeper log file.
   *
   * @throws DamagedFileException if the file is missing, or lacks transactions that its name
   *     promises
   */
  public void download(Segment segment, Path directory) throws IOException {
    var stored = work.resolve("log.packed");
    var decrypted = work.resolve("log.plain");
    boolean isEncrypted = segment.name().endsWith(ENCRYPTED_SUFFIX);
    if (isEncrypted && key.isEmpty()) {
      throw new IOException(
          segment.name() + " is encrypted, but no key was provided; set keySecretName");
    }
    if (!storage.get(segment.name(), stored)) {
      throw DamagedFileException.missing(segment.name());
    }
    try {
      if (isEncrypted) {
        key.get().decrypt(stored, decrypted);
      }
      unpack(segment, isEncrypted ? decrypted : stored, directory);
    } catch (IOException e) {
      throw explain(segment, e);
    } finally {
      Files.deleteIfExists(stored);
      Files.deleteIfExists(decrypted);
    }
  }

  /** A missing key and the pod's own disk say nothing about the stored file. */
  private static IOException explain(Segment segment, IOException error) {
    var cause = Objects.requireNonNullElse(error.getMessage(), "it is truncated");
    return error instanceof BackupKey.UnknownKeyException || VolumeError.isDiskFull(error)
        ? new IOException("%s cannot be read: %s".formatted(segment.name(), cause), error)
        : DamagedFileException.corrupt(segment.name(), cause);
  }

  /** The files of earlier releases do not record where they end. */
  private static void unpack(Segment segment, Path gzipped, Path directory) throws IOException {
    try (var file = Files.newInputStream(gzipped);
        var in = new GZIPInputStream(file)) {
      Files.copy(in, directory.resolve("log.1"));
    }
    if (segment.completeUntil() != null
        && TxnLogFiles.scan(directory, segment.afterZxid(), Instant.EPOCH).lastZxid()
            != segment.lastZxid()) {
      throw new IOException("it does not have the transactions that its name says");
    }
  }

  /** Deletes the segments that end at or before the zxid. */
  public void deleteBefore(long zxid, ImmutableFiles immutable) throws IOException {
    var segments = listSegments();
    for (var segment : segments) {
      if (Long.compareUnsigned(LegacyLogFiles.lastNeededZxid(segment, segments), zxid) <= 0) {
        immutable.deleteUnlessImmutable(storage, segment.name());
      }
    }
  }
}
