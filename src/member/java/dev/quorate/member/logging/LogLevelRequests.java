package dev.quorate.member.logging;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.Paths;
import java.nio.file.StandardCopyOption;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Answers requests for a temporary log level. They arrive as files in the run directory, so only
 * commands in the container can send them (decision 76).
 *
 * <p>{@code ID.request} contains the level, the logger and the seconds. {@code ID.response} then
 * contains {@code applied}, or the reason for a rejection. This class uses no type of logback,
 * because an image may have a different logging library.
 */
public final class LogLevelRequests {
  private static final Logger LOG = LoggerFactory.getLogger(LogLevelRequests.class);
  private static final Pattern REQUEST = Pattern.compile("(DEBUG|INFO) ([\\w.$]+) ([1-9]\\d{0,8})");
  private static final long MAX_SECONDS = TimeUnit.HOURS.toSeconds(1);

  private final Path folder;

  /** Null while the levels of the spec apply. */
  private Runnable undo;

  private long endNanos;

  private LogLevelRequests(Path folder) {
    this.folder = folder;
  }

  /** Answers requests in the background, independently of the state of the server. */
  public static void start() {
    String runDirectory = System.getenv("QUORATE_RUN_DIR");
    if (runDirectory != null) {
      LogLevelRequests requests =
          new LogLevelRequests(Paths.get(runDirectory, "quorate-log-level"));
      Thread thread = new Thread(requests::poll, "log-level");
      thread.setDaemon(true);
      thread.start();
    }
  }

  private void poll() {
    try {
      while (true) {
        if (undo != null && System.nanoTime() - endNanos >= 0) {
          endCurrentLevel();
          LOG.warn("The log levels of the spec apply again");
        }
        answerAll();
        TimeUnit.SECONDS.sleep(1);
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** Survives every failure, because this thread also ends the current level. */
  private void answerAll() {
    try (DirectoryStream<Path> requests = Files.newDirectoryStream(folder, "*.request")) {
      for (Path request : requests) {
        answer(request);
      }
    } catch (IOException | RuntimeException e) {
      LOG.debug("Cannot answer the requests in {}", folder, e);
    }
  }

  private void answer(Path file) throws IOException {
    String request = new String(Files.readAllBytes(file), UTF_8).trim();
    // Fails if the sender has withdrawn the request meanwhile.
    Path claimed = Files.move(file, sibling(file, ".claimed"), StandardCopyOption.ATOMIC_MOVE);
    Files.write(claimed, respondTo(request).getBytes(UTF_8));
    Files.move(claimed, sibling(file, ".response"), StandardCopyOption.ATOMIC_MOVE);
  }

  private static Path sibling(Path request, String suffix) {
    return request.resolveSibling(request.getFileName().toString().replace(".request", suffix));
  }

  private String respondTo(String request) {
    Matcher words = REQUEST.matcher(request);
    if (!words.matches() || Long.parseLong(words.group(3)) > MAX_SECONDS) {
      return "the request needs the level DEBUG or INFO, a logger, and at most 3600 seconds";
    }
    try {
      apply(words.group(1), words.group(2), Long.parseLong(words.group(3)));
      return "applied";
    } catch (IllegalArgumentException e) {
      return e.getMessage();
    } catch (LinkageError | ClassCastException e) {
      return "its image does not log with a supported logback (" + e + "); use spec.logging";
    }
  }

  private void apply(String level, String logger, long seconds) {
    Runnable undoNew = VerboseFilter.install(level, logger);
    endCurrentLevel();
    undo = undoNew;
    endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(seconds);
    LOG.warn("kubectl zk log-level enabled {} for {}, for {} s", level, logger, seconds);
  }

  private void endCurrentLevel() {
    if (undo != null) {
      undo.run();
      undo = null;
    }
  }
}
