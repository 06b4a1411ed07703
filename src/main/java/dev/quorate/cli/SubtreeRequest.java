package dev.quorate.cli;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.api.RestoreMode;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.api.ZookeeperRestoreSpec;
import dev.quorate.api.ZookeeperRestoreStatus;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFinder;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.text.Lines;
import dev.quorate.cli.text.ProgressPrinter;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.ensemble.validation.rule.BackupStorageRules;
import dev.quorate.ensemble.validation.rule.SubtreeRestoreRules;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Creates a ZookeeperRestore for a command, and waits for its result. */
record SubtreeRequest(ApiConnection apiConnection, CommandContext context, String cluster) {
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);
  private static final int MAX_NAME_PREFIX_LENGTH = 30;

  /** Accepts a time with a time zone, or a duration before now such as 2h. */
  static Instant parseTime(String option, String text, Instant now) {
    if (text.strip().matches("(?i)(?=.)(\\d{1,5}h)?(\\d{1,5}m)?(\\d{1,6}s)?")) {
      return now.minus(Duration.parse("PT" + text.strip())).truncatedTo(ChronoUnit.MILLIS);
    }
    SubtreeRestoreRules.checkTime(option, text, now).ifPresent(SubtreeRequest::reject);
    return BackupStorageRules.parseTime(text).orElseThrow();
  }

  static String parsePath(String option, String text, boolean isRestored) {
    SubtreeRestoreRules.checkPath(option, text, isRestored).ifPresent(SubtreeRequest::reject);
    return SubtreeRestoreRules.normalizePath(text);
  }

  private static void reject(Violation violation) {
    throw new CommandException(violation.message() + ".");
  }

  ZookeeperRestore create(String path, Instant until, RestoreMode mode, boolean dryRun) {
    new ClusterFinder(apiConnection).require(cluster);
    var resource = new ClusterReader(apiConnection, context).readWithoutMembers(cluster).resource();
    var storage =
        BackupsCommand.listResources(apiConnection, ZookeeperBackupSchedule.class).stream()
            .filter(schedule ->
                Boolean.TRUE.equals(schedule.getSpec().continuous())
                    && schedule.getSpec().clusterRef().isTo(resource, schedule))
            .map(ZookeeperBackupSchedule::getSpec)
            .min(Comparator.comparing(spec -> Boolean.TRUE.equals(spec.suspend())))
            .orElseThrow(() ->
                new CommandException(
                    "%s has no ZookeeperBackupSchedule with continuous: true, so its transactions are not archived. See docs/how-to/backup.md."
                        .formatted(cluster)))
            .storage();
    BackupsCommand.listResources(
        apiConnection, ZookeeperRestore.class); // Throws if the CRD is missing.
    var restore = new ZookeeperRestore();
    restore.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(apiConnection.namespace())
            .withName(
                "%s-%s"
                    .formatted(
                        cluster.substring(0, Math.min(cluster.length(), MAX_NAME_PREFIX_LENGTH)),
                        UUID.randomUUID().toString().substring(0, 8)))
            .build());
    restore.setSpec(
        new ZookeeperRestoreSpec(
            new ClusterReferenceSpec(cluster, null),
            path,
            until.toString(),
            mode,
            dryRun,
            storage,
            null,
            null));
    return apiConnection.client().resource(restore).create();
  }

  /**
   * Returns the status of the completed restore. Throws if the restore fails or the timeout
   * expires.
   */
  ZookeeperRestoreStatus await(ZookeeperRestore restore, Duration timeout)
      throws InterruptedException {
    var name = restore.getMetadata().getName();
    var progress = new ProgressPrinter(context.err());
    long deadline = System.nanoTime() + timeout.toNanos();
    do {
      var current = apiConnection.client().resource(restore).get();
      if (current == null) {
        throw new CommandException(
            "ZookeeperRestore %s was deleted before it finished.".formatted(name));
      }
      var conditions =
          Optional.ofNullable(current.getStatus())
              .map(ZookeeperRestoreStatus::conditions)
              .orElse(List.of());
      for (var condition :
          conditions.stream().filter(one -> one.status().equals("True")).toList()) {
        if (condition.type().equals("Ready")) {
          return current.getStatus();
        }
        if (condition.type().equals("Stalled")) {
          throw new CommandException(
              "ZookeeperRestore %s cannot finish: %s.".formatted(name, condition.message()));
        }
      }
      conditions.forEach(condition -> progress.print("Waiting: " + condition.message()));
      new CountDownLatch(1).await(POLL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
    } while (deadline - System.nanoTime() > 0);
    throw new CommandException(
        "ZookeeperRestore %s has not finished after %d s. To see the state of restores: kubectl get zkrestore -n %s"
            .formatted(name, timeout.toSeconds(), apiConnection.namespace()));
  }

  void delete(ZookeeperRestore restore) {
    apiConnection.client().resource(restore).delete();
  }

  /**
   * Restores a subtree, or previews the restore. The resource of a preview is deleted afterwards.
   */
  int restore(
      String path, Instant until, RestoreMode mode, boolean dryRun, Optional<Duration> timeout)
      throws InterruptedException {
    var restore = create(path, until, mode, dryRun);
    if (timeout.isEmpty()) {
      Lines.print(
          context.out(),
          List.of("Created ZookeeperRestore %s.".formatted(restore.getMetadata().getName())));
      return ExitCode.OK;
    }
    try {
      var status = await(restore, timeout.get());
      var lines =
          new ArrayList<>(
              List.of("%s: %s.".formatted(path, status.conditions().getFirst().message())));
      Stream.ofNullable(status.conflictPaths())
          .flatMap(List::stream)
          .forEach(conflict -> lines.add("  differs: " + conflict));
      Optional.ofNullable(status.backup())
          .ifPresent(
              backup -> lines.add("ZookeeperBackup %s has the previous data.".formatted(backup)));
      lines.add(
          dryRun
              ? "Nothing was changed. To restore, stop the application, and run the command with --until %s --yes."
                  .formatted(until)
              : "Restart the application that uses this path.");
      Lines.print(context.out(), lines);
      return ExitCode.OK;
    } finally {
      if (dryRun) {
        delete(restore);
      }
    }
  }
}
