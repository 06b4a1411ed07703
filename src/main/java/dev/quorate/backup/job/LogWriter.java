package dev.quorate.backup.job;

import dev.quorate.backup.Folders;
import dev.quorate.backup.LogFiles;
import dev.quorate.backup.store.TransactionLog;
import dev.quorate.backup.store.TransactionLog.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Brings into a store what a server writes into its log. What is new is stored at once, as a small
 * part; many small ones are stored again as one. So nothing is ever overwritten, which a bucket
 * with versions would keep each time. While nothing is written, an empty part says so every minute.
 */
final class LogWriter {
  private static final Logger LOG = LoggerFactory.getLogger(LogWriter.class);
  private static final Duration BETWEEN_MARKS = Duration.ofMinutes(1);
  private static final int SNAPSHOTS = 2;

  private final Path server;
  private final Path work;
  private final Sizes sizes;
  private final ClockLead lead = new ClockLead();

  /** Parts that will be joined, and empty ones that a later part makes useless. */
  private final List<Part> small = new ArrayList<>();

  private long bytes;
  private long joined;
  private long stored;
  private Instant complete;

  /**
   * How large parts are.
   *
   * @param parts small ones are joined when there are more of them
   * @param bytes or when they have more of these
   * @param files no part is made of more of a server's, however long the store was away
   */
  record Sizes(int parts, long bytes, int files) {
    static final Sizes USUAL = new Sizes(60, 4 << 20, 16);
  }

  /**
   * @param server the folder with its log
   * @param start what is stored already
   */
  LogWriter(Path server, Path work, LogBeginning.Start start, Sizes sizes) {
    this.server = server;
    this.work = work;
    this.sizes = sizes;
    this.joined = start.zxid();
    this.stored = start.zxid();
    this.complete = start.complete();
  }

  /**
   * Stores what has come since. After a failure the next call goes on where this one was.
   *
   * @param log with the present key
   * @param committed the last transaction that counts; a server may have written more
   * @param until when every transaction that was committed by then is among them
   * @return whether the server had written all of them to its files
   */
  boolean store(TransactionLog log, long committed, Instant until) throws IOException {
    var before = lead.begin();
    for (long end : ends(committed)) {
      keep(log, end, Instant.EPOCH, Optional.empty());
    }
    boolean isAll = keep(log, committed, until, before);
    if (isAll) {
      lead.hasAll(until);
    }
    return isAll;
  }

  /** Where parts end on the way to a transaction that is too far ahead for one. */
  private List<Long> ends(long committed) throws IOException {
    var ahead =
        LogFiles.of(server).stream()
            .map(file -> LogFiles.number(file) - 1)
            .filter(end -> end > stored && end < committed)
            .toList();
    return IntStream.rangeClosed(1, ahead.size() / sizes.files())
        .mapToObj(i -> ahead.get(i * sizes.files() - 1))
        .toList();
  }

  /**
   * @param before the time that the look before has known all of
   * @return whether the server had written all of them
   */
  private boolean keep(TransactionLog log, long upTo, Instant until, Optional<Instant> before)
      throws IOException {
    var folder = empty("news");
    long last = LogFiles.copy(server, stored, upTo, folder);
    boolean isNew = last != stored;
    if (isNew && before.filter(until::isAfter).isPresent()) {
      compareClocks(before.get(), LogFiles.times(folder, stored, until).latest(), until);
    }
    // A new leader counts from one, and nothing has that number yet.
    boolean isAll = Long.compareUnsigned(last, upTo) >= 0 || (int) upTo == 0;
    // A part with transactions stays for long, so its time is one that was compared.
    var time = isNew && before.isEmpty() ? complete : lead.ofLeader(until);
    add(log, last, isAll && time.isAfter(complete) ? time : complete, folder);
    return isAll;
  }

  private void compareClocks(Instant before, Instant written, Instant until) {
    if (lead.compare(before, written, until) && complete.isAfter(written)) {
      complete = written;
    }
  }

  private void add(TransactionLog log, long last, Instant known, Path folder) throws IOException {
    if (last != stored || !known.isBefore(complete.plus(BETWEEN_MARKS))) {
      small.add(log.keep(stored, last, known, folder));
      bytes += size(folder);
      stored = last;
      complete = known;
      removeEmpty(log);
    }
    if (small.size() > sizes.parts() || bytes > sizes.bytes()) {
      join(log);
    }
  }

  /** One that is large by itself stays as it is. */
  private void join(TransactionLog log) throws IOException {
    var folder = empty("joined");
    if (small.size() > 1 && LogFiles.copy(server, joined, stored, folder) == stored) {
      var whole = log.keep(joined, stored, complete, folder);
      small.removeIf(part -> part.name().equals(whole.name()));
      delete(log, small);
    }
    small.clear();
    bytes = 0;
    joined = stored;
    removeOldFiles();
  }

  /** The newest part says all that they say. */
  private void removeEmpty(TransactionLog log) {
    var useless = small.subList(0, small.size() - 1).stream().filter(Part::isEmpty).toList();
    delete(log, useless);
    small.removeAll(useless);
  }

  /** A key may have no right to delete; then they stay, and do no harm. */
  private static void delete(TransactionLog log, List<Part> parts) {
    try {
      for (var part : parts) {
        log.store().delete(part.name());
      }
    } catch (IOException e) {
      LOG.warn("small parts of the log stay in the store: {}", e.getMessage());
    }
  }

  /** The server needs them only when it starts, and it starts with other data. */
  private void removeOldFiles() throws IOException {
    var logs = LogFiles.of(server);
    for (int i = 0; i + 1 < logs.size(); i++) {
      if (Long.compareUnsigned(LogFiles.number(logs.get(i + 1)), stored) <= 0) {
        Files.delete(logs.get(i));
      }
    }
    var snapshots = LogFiles.numbered(server, "snapshot.");
    for (var old : snapshots.subList(0, Math.max(0, snapshots.size() - SNAPSHOTS))) {
      Files.delete(old);
    }
  }

  private Path empty(String name) throws IOException {
    var folder = work.resolve(name);
    Folders.delete(folder);
    return Files.createDirectory(folder);
  }

  private static long size(Path folder) throws IOException {
    long size = 0;
    for (var file : LogFiles.of(folder)) {
      size += Files.size(file);
    }
    return size;
  }
}
