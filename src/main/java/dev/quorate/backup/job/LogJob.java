package dev.quorate.backup.job;

import dev.quorate.backup.Folders;
import dev.quorate.backup.MissingTransactions;
import dev.quorate.backup.store.Archive;
import dev.quorate.backup.store.BackupStore;
import dev.quorate.backup.store.TransactionLog;
import dev.quorate.model.job.BackupTask;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.apache.zookeeper.server.persistence.FileTxnLog;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Follows an ensemble as a server without a vote, and stores its transactions soon after they are
 * committed, so that a restore can stop at any moment.
 *
 * @param address under which members find this pod
 * @param work an empty folder
 * @param patience for a leader to appear, and to send all of its data
 * @param pause between two looks at what is new
 * @param progress is told how it goes
 */
public record LogJob(
    BackupTask task,
    String address,
    KeySource key,
    Path work,
    Duration patience,
    Duration pause,
    LogProgress progress) {
  private static final Logger LOG = LoggerFactory.getLogger(LogJob.class);
  private static final int BYTES_OF_A_FILE = 4 << 20;
  private static final int TICK_MILLIS = 2000;
  private static final int SYNC_TICKS = 5;
  private static final Duration REACTION = Duration.ofMillis(100);
  private static final Duration BETWEEN_FINAL_UPLOADS = Duration.ofSeconds(1);
  private static final int FINAL_UPLOADS = 10;

  /**
   * Runs until the process is told to terminate, and delays its exit until the transactions that it
   * has received are uploaded.
   */
  public void runUntilTerminated() throws IOException, InterruptedException {
    var isTerminated = new AtomicBoolean();
    var following = new Semaphore(1, true);
    Runnable awaitUpload =
        () -> {
          isTerminated.set(true);
          following.acquireUninterruptibly();
        };
    Runtime.getRuntime().addShutdownHook(new Thread(awaitUpload, "final-upload"));
    run(isTerminated::get, following);
  }

  /**
   * Goes on until the server has ended.
   *
   * @param isOver whether to end it
   */
  public void run(BooleanSupplier isOver) throws IOException, InterruptedException {
    run(isOver, new Semaphore(1));
  }

  /**
   * @param following is held while there may be transactions to upload
   */
  private void run(BooleanSupplier isOver, Semaphore following)
      throws IOException, InterruptedException {
    FileTxnLog.setTxnLogSizeLimit(BYTES_OF_A_FILE);
    FileTxnLog.setPreallocSize(0);
    var member = work.resolve("member");
    try (var store = Stores.open(task.place())) {
      var start = beginning(store).resume(member);
      while (!isOver.getAsBoolean()) {
        if (start.isEmpty()) {
          progress.hasNone("all data are copied first");
          Folders.delete(member);
          start = Optional.of(beginning(store).anew(member));
        }
        follow(store, member, start.get(), isOver, following);
        start = Optional.empty();
      }
    }
  }

  private TransactionLog log(BackupStore store) throws IOException {
    return new TransactionLog(
        store, TransactionLog.name(task.uid(), task.history()), key.get(), work);
  }

  private LogBeginning beginning(BackupStore store) throws IOException {
    var log = log(store);
    return new LogBeginning(
        new EnsembleCopy(task, address, log.key(), work, patience, progress.clock()),
        new Archive(store, log.key(), work),
        log);
  }

  /** Returns when it is over, or when transactions are missing and what follows leads nowhere. */
  private void follow(
      BackupStore store,
      Path member,
      LogBeginning.Start start,
      BooleanSupplier isOver,
      Semaphore following)
      throws IOException, InterruptedException {
    var parts = Files.createDirectories(work.resolve("parts"));
    var writer = new LogWriter(member.resolve("version-2"), parts, start, LogWriter.Sizes.USUAL);
    LOG.info("following from 0x{}", Long.toHexString(start.zxid()));
    try (var observer =
        UnlistedObserver.start(
            task, address, member, progress.clock(), Optional.of(start.heard()))) {
      following.acquire();
      try {
        storeUntilOver(observer, writer, store, isOver);
      } finally {
        following.release();
      }
    } catch (MissingTransactions e) {
      LOG.warn("the log begins again: {}", e.getMessage());
    }
  }

  private void storeUntilOver(
      UnlistedObserver observer, LogWriter writer, BackupStore store, BooleanSupplier isOver)
      throws IOException, InterruptedException {
    boolean hasEnded = false;
    long next = System.nanoTime() + pause.toNanos();
    while (!hasEnded
        && !isOver.getAsBoolean()
        && observer.peer().filter(FollowingPeer::hasMissed).isEmpty()) {
      if (System.nanoTime() - next >= 0 && observer.peer().isPresent()) {
        storeNews(observer.peer().get(), writer, store);
        next = System.nanoTime() + pause.toNanos();
      }
      hasEnded = observer.hasEnded(REACTION);
    }
    storeRemainder(observer, writer, store);
    if (hasEnded) {
      throw new IOException("the server that follows the ensemble has ended");
    }
  }

  /** The files of this pod may be the only copy outside the members' volumes. */
  private void storeRemainder(UnlistedObserver observer, LogWriter writer, BackupStore store)
      throws MissingTransactions, InterruptedException {
    var received = observer.peer().map(FollowingPeer::received).orElse(OptionalLong.empty());
    if (received.isEmpty()) {
      return;
    }
    var zxid = Long.toHexString(received.getAsLong());
    for (int attempt = 0; attempt < FINAL_UPLOADS; attempt++) {
      if (upload(received.getAsLong(), Instant.EPOCH, writer, store).orElse(false)) {
        LOG.info("all received transactions are stored, up to 0x{}", zxid);
        return;
      }
      boolean _ = observer.hasEnded(BETWEEN_FINAL_UPLOADS);
    }
    LOG.error("the last transactions up to 0x{} could not be stored", zxid);
  }

  private void storeNews(FollowingPeer peer, LogWriter writer, BackupStore store)
      throws MissingTransactions {
    var until = peer.connected().compareTo(certainty()) >= 0 ? certain() : Instant.EPOCH;
    var committed = peer.committed();
    // That is known before the server has what has come instead.
    if (committed.isEmpty() || peer.hasMissed()) {
      var received = peer.received();
      if (received.isPresent()) {
        // The members may never come back, so the last transactions must not wait for a leader.
        upload(received.getAsLong(), Instant.EPOCH, writer, store);
      }
      progress.hasNone("no leader is heard");
    } else if (upload(committed.getAsLong(), until, writer, store).isPresent()) {
      progress.hasAll();
    }
  }

  /** Whether the server had written every transaction up to the zxid; empty after a failure. */
  private Optional<Boolean> upload(long zxid, Instant until, LogWriter writer, BackupStore store)
      throws MissingTransactions {
    try {
      return Optional.of(writer.store(log(store), zxid, until));
    } catch (MissingTransactions e) {
      throw e;
    } catch (IOException e) {
      progress.hasNone(e.getMessage());
      LOG.warn("transactions are stored later: {}", e.getMessage());
      return Optional.empty();
    }
  }

  private Instant certain() {
    return progress.clock().instant().minus(certainty());
  }

  /**
   * A leader that nobody follows any more notices that after some ticks, and so does who hears
   * nothing of it. If it is still heard after twice that time, there was no other one before.
   */
  private Duration certainty() {
    int tick = setting("tickTime", TICK_MILLIS);
    return Duration.ofMillis(2L * tick * (setting("syncLimit", SYNC_TICKS) + 1));
  }

  private int setting(String name, int usual) {
    return Integer.parseInt(task.settings().getOrDefault(name, Integer.toString(usual)));
  }
}
