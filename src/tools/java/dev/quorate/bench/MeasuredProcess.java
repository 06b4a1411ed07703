package dev.quorate.bench;

import dev.quorate.local.process.ProcessWaiter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;

/** A process whose CPU time and memory use a benchmark reads from Linux's {@code /proc}. */
final class MeasuredProcess implements AutoCloseable {
  /** The unit in which the kernel reports CPU time on every machine (USER_HZ). */
  private static final Duration TICK = Duration.ofMillis(10);

  private static final int USER_TICKS_FIELD = 11;
  private static final int SYSTEM_TICKS_FIELD = 12;

  private final Process process;
  private final Instant startTime;

  private MeasuredProcess(Process process, Instant startTime) {
    this.process = process;
    this.startTime = startTime;
  }

  static MeasuredProcess start(ProcessBuilder builder) {
    try {
      var before = Instant.now();
      return new MeasuredProcess(builder.start(), before);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the time just before the process was started. */
  Instant startTime() {
    return startTime;
  }

  /** Returns the CPU time that all threads of the process have used. */
  Duration cpuTime() {
    String stat = readProcFile(process.pid(), "stat");
    String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
    return TICK.multipliedBy(
        Long.parseLong(fields[USER_TICKS_FIELD]) + Long.parseLong(fields[SYSTEM_TICKS_FIELD]));
  }

  /** Returns the resident memory in MB, including pages of shared files. */
  double residentMegabytes() {
    return readMegabytes(process.pid(), "VmRSS:");
  }

  /** Returns the resident memory in MB that is private and not backed by a file. */
  double anonymousMegabytes() {
    return readMegabytes(process.pid(), "RssAnon:");
  }

  /** Returns the highest resident memory so far in MB, including pages of shared files. */
  double peakMegabytes() {
    return readMegabytes(process.pid(), "VmHWM:");
  }

  int threads() {
    return (int) readStatus(process.pid(), "Threads:");
  }

  private static double readMegabytes(long pid, String field) {
    return readStatus(pid, field) / 1024.0;
  }

  private static long readStatus(long pid, String field) {
    return readProcFile(pid, "status")
        .lines()
        .filter(line -> line.startsWith(field))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
        .findFirst()
        .orElseThrow();
  }

  private static String readProcFile(long pid, String file) {
    try {
      return Files.readString(Path.of("/proc", Long.toString(pid), file));
    } catch (IOException e) {
      throw new UncheckedIOException(
          "cannot read /proc; this needs Linux and a running process", e);
    }
  }

  /** Sends SIGTERM and waits until the process has exited. */
  void stop() {
    process.destroy();
    ProcessWaiter.awaitExit(process);
  }

  /** Sends SIGKILL and waits until the process has exited. */
  @Override
  public void close() {
    ProcessWaiter.killAndAwait(process);
  }
}
