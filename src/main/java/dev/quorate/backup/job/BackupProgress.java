package dev.quorate.backup.job;

import dev.quorate.backup.task.BackupStep;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs the progress of one step of a backup: when it begins, and then until it is closed. */
final class BackupProgress implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(BackupProgress.class);
  private static final int INTERVAL_SECONDS = 5;

  private final ScheduledExecutorService timer =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofPlatform().name("progress").daemon().factory());

  BackupProgress(BackupStep step, Supplier<String> progress) {
    Runnable report = () -> LOG.info(step.toLogMessage(progress.get()));
    report.run();
    var _ =
        timer.scheduleWithFixedDelay(report, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  @Override
  public void close() {
    timer.close();
  }
}
