package dev.quorate.testing;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/**
 * Appends a line to the file {@code -Dquorate.journal} as soon as a test class has finished, so
 * that {@code dev/check-all} keeps the result even if the run is killed. The line has the name of
 * the class, its outcome, and its duration in milliseconds.
 */
public final class ClassResultJournal implements TestExecutionListener {
  private final Optional<Path> file;
  private final Map<String, ClassRun> runs = new HashMap<>();

  /** From best to worst. A class has the worst outcome of its tests, setup and teardown. */
  private enum Outcome {
    EMPTY,
    PASSED,
    SKIPPED,
    FAILED
  }

  private static final class ClassRun {
    private final long start = System.nanoTime();
    private Outcome outcome = Outcome.EMPTY;
  }

  public ClassResultJournal() {
    this(Optional.ofNullable(System.getProperty("quorate.journal")).map(Path::of));
  }

  ClassResultJournal(Optional<Path> file) {
    this.file = file;
  }

  @Override
  public void executionStarted(TestIdentifier test) {
    update(test, Outcome.EMPTY, false);
  }

  @Override
  public void executionSkipped(TestIdentifier test, String reason) {
    update(test, Outcome.SKIPPED, true);
  }

  @Override
  public void executionFinished(TestIdentifier test, TestExecutionResult result) {
    var outcome =
        switch (result.getStatus()) {
          case SUCCESSFUL -> test.isTest() ? Outcome.PASSED : Outcome.EMPTY;
          case ABORTED -> Outcome.SKIPPED;
          case FAILED -> Outcome.FAILED;
        };
    update(test, outcome, true);
  }

  private synchronized void update(TestIdentifier test, Outcome outcome, boolean hasEnded) {
    // The first segment is the engine, and the second one is the top-level class.
    var path = test.getUniqueIdObject().getSegments().stream().skip(1).toList();
    if (file.isEmpty() || path.isEmpty()) {
      return;
    }
    String className = path.getFirst().getValue();
    var run = runs.computeIfAbsent(className, _ -> new ClassRun());
    if (outcome.compareTo(run.outcome) > 0) {
      run.outcome = outcome;
    }
    if (hasEnded && path.size() == 1) {
      append(file.get(), className, runs.remove(className));
    }
  }

  private static void append(Path file, String className, ClassRun run) {
    long millis = Duration.ofNanos(System.nanoTime() - run.start).toMillis();
    String outcome = run.outcome.name().toLowerCase(Locale.ROOT);
    try {
      Files.writeString(
          file,
          className + " " + outcome + " " + millis + "\n",
          StandardOpenOption.CREATE,
          StandardOpenOption.APPEND);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
