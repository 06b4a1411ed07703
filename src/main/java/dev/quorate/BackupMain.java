package dev.quorate;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.backup.Folders;
import dev.quorate.backup.job.BackupJob;
import dev.quorate.backup.job.BackupReader;
import dev.quorate.backup.job.JobEnvironment;
import dev.quorate.backup.job.LogJob;
import dev.quorate.backup.job.LogProgress;
import dev.quorate.backup.job.RestoreJob;
import dev.quorate.metrics.HttpEndpoint;
import dev.quorate.metrics.SelfCheck;
import dev.quorate.model.Keys;
import dev.quorate.model.ReadBackup;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes a backup, stores transactions, finds out whether a backup can be restored, or brings it
 * onto the volume of an ensemble's first member, and ends with 0 when that is done. It runs in pods
 * that the operator makes.
 */
public final class BackupMain {
  private static final Logger LOG = LoggerFactory.getLogger(BackupMain.class);

  /** Where Kubernetes looks for what a container has to say at its end. */
  private static final Path LAST_WORDS =
      Path.of(System.getProperty("quorate.termination.log", "/dev/termination-log"));

  private static final Path SCRATCH = Path.of(System.getProperty("java.io.tmpdir"));
  private static final Duration PATIENCE = Duration.ofMinutes(30);
  private static final Duration BETWEEN_LOOKS = Duration.ofSeconds(10);

  private static final int WRONG_USAGE = 2;

  /** What a pod is started for; its argument is the name in lower case. */
  enum Task {
    BACKUP,
    FOLLOW,
    TRY,
    RESTORE;

    /** Empty unless the arguments are exactly one task. */
    static Optional<Task> of(List<String> arguments) {
      return Stream.of(values())
          .filter(task -> arguments.equals(List.of(task.name().toLowerCase(Locale.ROOT))))
          .findFirst();
    }
  }

  private BackupMain() {}

  public static void main(String[] args) throws InterruptedException {
    AddressOrder.choose(System.getenv(), System.getProperties());
    LogSetup.apply(
        new OperatorConfig.Log(OperatorConfig.Log.Format.TEXT, OperatorConfig.Log.Level.INFO));
    var task = Task.of(List.of(args));
    if (task.isEmpty()) {
      LOG.error(
          "unknown task {}; expected one of backup, follow, try or restore. Check that this pod has"
              + " the operator's image (QUORATE_BACKUP_IMAGE)",
          List.of(args));
      System.exit(WRONG_USAGE);
    }
    var environment = new JobEnvironment(System.getenv());
    boolean done =
        switch (task.orElseThrow()) {
          case BACKUP -> back(environment);
          case FOLLOW -> follow(environment);
          case TRY -> read(environment);
          case RESTORE -> restore(environment);
        };
    // ZooKeeper's threads may still wait for something.
    System.exit(done ? 0 : 1);
  }

  private static boolean back(JobEnvironment environment) throws InterruptedException {
    try {
      var job =
          new BackupJob(
              environment.backup(),
              environment.address(),
              environment.key(),
              Files.createTempDirectory(SCRATCH, "backup"),
              PATIENCE,
              environment.clock(InstantSource.system()));
      var result = job.run();
      JsonMapper.builder().build().writeValue(LAST_WORDS.toFile(), result);
      return result.failure() == null;
    } catch (IOException e) {
      LOG.error("there is no backup: {}", e.getMessage());
      return false;
    }
  }

  private static boolean follow(JobEnvironment environment) throws InterruptedException {
    var progress = new LogProgress(environment.clock(InstantSource.system()));
    var checks = List.of(new SelfCheck("log", progress::problem));
    var work = SCRATCH.resolve("follow");
    try (var _ =
        HttpEndpoint.start(
            environment.address(),
            Keys.LOG_PORT,
            new HttpEndpoint.Contents(() -> "", List.of(), checks))) {
      // An earlier run of this container has left what nobody needs.
      Folders.delete(work);
      new LogJob(
              environment.backup(),
              environment.address(),
              environment::key,
              Files.createDirectory(work),
              PATIENCE,
              BETWEEN_LOOKS,
              progress)
          .runUntilTerminated();
    } catch (IOException e) {
      LOG.error("transactions are not stored: {}", e.getMessage());
    }
    return false;
  }

  /** Nothing is kept of what was read, nor of an earlier attempt. */
  private static boolean read(JobEnvironment environment) {
    var work = SCRATCH.resolve("try");
    try {
      Folders.delete(work);
      var contents =
          new BackupReader(environment.wanted(), environment.key(), InstantSource.system())
              .read(Files.createDirectory(work));
      LOG.info("can be restored: {}", contents);
      writeLastWords(new ReadBackup(contents.database().size()).words());
      Folders.delete(work);
      return true;
    } catch (IOException e) {
      LOG.error("cannot be restored: {}", e.getMessage());
      writeLastWords(e.getMessage());
      return false;
    }
  }

  /** Without them, Kubernetes shows the end of the log. */
  private static void writeLastWords(String text) {
    try {
      Files.writeString(LAST_WORDS, text);
    } catch (IOException e) {
      LOG.warn("{} cannot be written: {}", LAST_WORDS, e.getMessage());
    }
  }

  private static boolean restore(JobEnvironment environment) {
    try {
      new RestoreJob(environment.restore(), environment.key(), SCRATCH, InstantSource.system())
          .run();
      return true;
    } catch (IOException e) {
      LOG.error("nothing is restored: {}", e.getMessage());
      writeLastWords(e.getMessage());
      return false;
    }
  }
}
