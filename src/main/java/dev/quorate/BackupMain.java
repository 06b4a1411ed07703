package dev.quorate;

import com.fasterxml.jackson.databind.json.JsonMapper;
import dev.quorate.backup.format.Directories;
import dev.quorate.backup.job.BackupJob;
import dev.quorate.backup.job.BackupReader;
import dev.quorate.backup.job.BackupStorageFactory;
import dev.quorate.backup.job.JobEnvironment;
import dev.quorate.backup.job.LogArchiveJob;
import dev.quorate.backup.job.LogArchiveProgress;
import dev.quorate.backup.job.RestoreCheckJob;
import dev.quorate.backup.job.RestoreJob;
import dev.quorate.backup.job.SecretCheck;
import dev.quorate.backup.job.StorageCheckJob;
import dev.quorate.backup.subtree.SubtreeJob;
import dev.quorate.backup.task.RestoreCheckResult;
import dev.quorate.backup.task.SubtreeResult;
import dev.quorate.model.job.RestoreTrialResult;
import dev.quorate.model.job.TaskJson;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.operator.IpFamilyPreference;
import dev.quorate.operator.config.OperatorConfig;
import dev.quorate.operator.log.LogSetup;
import dev.quorate.runtime.metrics.HttpEndpoint;
import dev.quorate.runtime.metrics.SelfCheck;
import dev.quorate.zookeeper.session.RequestFailedException;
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
 * The entry point of the backup and restore pods that the operator creates. Depending on its
 * argument, it takes a backup, archives the transaction log, checks a storage or that a backup can
 * be restored, restores one subtree, or restores a backup to the volume of an ensemble's first
 * member. It exits with 0 on success.
 */
public final class BackupMain {
  private static final Logger LOG = LoggerFactory.getLogger(BackupMain.class);

  /** The file from which Kubernetes reads the container's termination message. */
  private static final Path TERMINATION_LOG =
      Path.of(System.getProperty("quorate.termination.log", "/dev/termination-log"));

  private static final Path TEMP_DIR = Path.of(System.getProperty("java.io.tmpdir"));
  private static final Duration TIMEOUT = Duration.ofMinutes(30);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(10);

  /** The kubelet needs up to 90 seconds to update the volume of a Secret. */
  private static final Duration SECRET_WAIT =
      Duration.ofSeconds(Long.getLong("quorate.secret.wait.seconds", 120));

  private static final int EXIT_USAGE_ERROR = 2;

  /** The task of a pod. The command-line argument is the constant's name in lower case. */
  enum Task {
    BACKUP,
    FOLLOW,
    TRY,
    RESTORE,
    SUBTREE,
    CHECK,
    STORAGE;

    /** Returns empty unless the arguments are exactly one task name. */
    static Optional<Task> of(List<String> arguments) {
      return Stream.of(values())
          .filter(task -> arguments.equals(List.of(task.name().toLowerCase(Locale.ROOT))))
          .findFirst();
    }
  }

  private BackupMain() {}

  public static void main(String[] args) throws InterruptedException {
    IpFamilyPreference.configure(System.getenv(), System.getProperties());
    // By default, the JDK's HTTP client does not send a login to a proxy when it opens a tunnel.
    System.setProperty("jdk.http.auth.tunneling.disabledSchemes", "none");
    LogSetup.apply(
        new OperatorConfig.Log(OperatorConfig.Log.Format.TEXT, OperatorConfig.Log.Level.INFO));
    var task = Task.of(List.of(args));
    if (task.isEmpty()) {
      LOG.error(
          "unknown task {}; expected one of backup, follow, try, restore, subtree, check or storage. Check that this pod has"
              + " the operator's image (QUORATE_BACKUP_IMAGE)",
          List.of(args));
      System.exit(EXIT_USAGE_ERROR);
    }
    var environment = new JobEnvironment(System.getenv());
    if (!checkSecrets(task.orElseThrow(), environment)) {
      System.exit(1);
    }
    boolean succeeded =
        switch (task.orElseThrow()) {
          case BACKUP -> runBackup(environment);
          case FOLLOW -> archiveTransactionLog(environment);
          case TRY -> tryRestore(environment);
          case RESTORE -> restore(environment);
          case CHECK -> checkNewestData(environment);
          case SUBTREE -> restoreSubtree(environment);
          case STORAGE -> checkStorage(environment);
        };
    // Exit explicitly, because ZooKeeper's threads may still be running.
    System.exit(succeeded ? 0 : 1);
  }

  /** Only a pod that runs once waits for a Secret. Kubernetes restarts the other containers. */
  private static boolean checkSecrets(Task task, JobEnvironment environment)
      throws InterruptedException {
    boolean runsOnce = task == Task.BACKUP || task == Task.SUBTREE || task == Task.CHECK;
    try {
      new SecretCheck(environment.secrets(), Thread::sleep)
          .run(runsOnce ? SECRET_WAIT : Duration.ZERO);
      return true;
    } catch (IOException e) {
      LOG.error("the job cannot start: {}", e.getMessage());
      writeTerminationMessage(
          switch (task) {
            case SUBTREE -> TaskJson.write(SubtreeResult.of(false, e.getMessage()));
            case CHECK -> TaskJson.write(new RestoreCheckResult(null, e.getMessage()));
            case BACKUP, FOLLOW, TRY, RESTORE, STORAGE -> e.getMessage();
          });
      return false;
    }
  }

  private static boolean runBackup(JobEnvironment environment) throws InterruptedException {
    try {
      var job =
          new BackupJob(
              environment.backupTask(),
              environment.address(),
              environment.key(),
              Files.createTempDirectory(TEMP_DIR, "backup"),
              TIMEOUT,
              environment.clock(InstantSource.system()));
      var result = job.run();
      JsonMapper.builder().build().writeValue(TERMINATION_LOG.toFile(), result);
      return result.failure() == null;
    } catch (IOException e) {
      LOG.error("the backup failed: {}", e.getMessage());
      return false;
    }
  }

  private static boolean archiveTransactionLog(JobEnvironment environment)
      throws InterruptedException {
    var progress = new LogArchiveProgress(environment.clock(InstantSource.system()));
    var checks = List.of(new SelfCheck("log", progress::findProblem));
    var workDir = TEMP_DIR.resolve("follow");
    try (var _ =
        HttpEndpoint.start(
            environment.address(),
            ResourceKeys.LOG_ARCHIVER_PORT,
            new HttpEndpoint.Contents(() -> "", List.of(), checks))) {
      // Remove the files of an earlier run of this container.
      Directories.deleteRecursively(workDir);
      new LogArchiveJob(
              environment.backupTask(),
              environment.address(),
              environment::key,
              Files.createDirectory(workDir),
              TIMEOUT,
              POLL_INTERVAL,
              progress)
          .runUntilTerminated();
    } catch (IOException e) {
      LOG.error("transaction log archiving failed: {}", e.getMessage());
    }
    return false;
  }

  /** Reads the whole backup to check it. Keeps no files from this or an earlier attempt. */
  private static boolean tryRestore(JobEnvironment environment) {
    var workDir = TEMP_DIR.resolve("try");
    try {
      Directories.deleteRecursively(workDir);
      var loadedBackup =
          new BackupReader(
                  environment.restoreRequest(),
                  environment.key(),
                  InstantSource.system(),
                  Thread::sleep)
              .read(Files.createDirectory(workDir));
      LOG.info("the backup can be restored: {}", loadedBackup);
      var database = loadedBackup.offlineDatabase();
      writeTerminationMessage(
          new RestoreTrialResult(database.snapshotSize(), database.hasAccessRecords())
              .toTerminationMessage());
      Directories.deleteRecursively(workDir);
      return true;
    } catch (IOException e) {
      LOG.error("the backup cannot be restored: {}", e.getMessage());
      writeTerminationMessage(e.getMessage());
      return false;
    }
  }

  /** The operator replaces a pod that exits without a result. */
  private static boolean restoreSubtree(JobEnvironment environment) throws InterruptedException {
    try {
      var task = environment.subtreeTask();
      var job =
          new SubtreeJob(
              task,
              environment.key(),
              Files.createTempDirectory(TEMP_DIR, "subtree"),
              System.out,
              Thread::sleep);
      var expired = task.findExpiry(InstantSource.system().instant());
      var result = expired.isPresent() ? expired.get() : job.run();
      LOG.info("{}", result.message());
      writeTerminationMessage(TaskJson.write(result));
      return result.succeeded();
    } catch (IOException | RequestFailedException e) {
      LOG.error("the subtree restore cannot start: {}", e.getMessage());
      return false;
    }
  }

  private static boolean checkNewestData(JobEnvironment environment) {
    RestoreCheckResult result;
    try {
      result =
          new RestoreCheckJob(
                  environment.restoreRequest(),
                  environment.key(),
                  InstantSource.system(),
                  Thread::sleep)
              .run(Files.createTempDirectory(TEMP_DIR, "check"));
    } catch (IOException e) {
      result = new RestoreCheckResult(null, e.getMessage());
    }
    LOG.info("{}", result.message());
    writeTerminationMessage(TaskJson.write(result));
    return result.dataTime() != null;
  }

  private static boolean checkStorage(JobEnvironment environment) {
    var workDir = TEMP_DIR.resolve("storage");
    try (var storage = BackupStorageFactory.open(environment.storageCheckTask().place())) {
      // An invalid encryption key would fail every backup.
      var _ = environment.key();
      Directories.deleteRecursively(workDir);
      new StorageCheckJob(storage).run(Files.createDirectory(workDir));
      LOG.info("the storage can list, write and read");
      return true;
    } catch (IOException e) {
      LOG.error("the storage check failed: {}", e.getMessage());
      writeTerminationMessage(e.getMessage());
      return false;
    }
  }

  /** If this fails, Kubernetes shows the end of the log instead. */
  private static void writeTerminationMessage(String text) {
    try {
      Files.writeString(TERMINATION_LOG, text);
    } catch (IOException e) {
      LOG.warn("{} cannot be written: {}", TERMINATION_LOG, e.getMessage());
    }
  }

  private static boolean restore(JobEnvironment environment) {
    try {
      new RestoreJob(
              environment.restoreTask(),
              environment.key(),
              TEMP_DIR,
              InstantSource.system(),
              Thread::sleep)
          .run()
          .ifPresent(BackupMain::writeTerminationMessage);
      return true;
    } catch (IOException e) {
      LOG.error("the restore failed: {}", e.getMessage());
      writeTerminationMessage(e.getMessage());
      return false;
    }
  }
}
