package dev.quorate.cli.command.backup;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.api.RestoreMode;
import dev.quorate.api.ZookeeperBackupSchedule;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.api.ZookeeperRestoreSpec;
import dev.quorate.api.ZookeeperRestoreStatus;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFinder;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.Poller;
import dev.quorate.cli.cluster.UnfinishedRestores;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.RequestGuard;
import dev.quorate.cli.text.Lines;
import dev.quorate.cli.text.ProgressPrinter;
import dev.quorate.ensemble.observe.JobPodStatus;
import dev.quorate.ensemble.validation.context.Violation;
import dev.quorate.ensemble.validation.rule.SubtreeRestoreRules;
import dev.quorate.model.RequestExpiry;
import dev.quorate.model.ShellLine;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.CommonMetadata;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/** Creates a ZookeeperRestore for a command, and waits for its result. */
record SubtreeRequest(ApiConnection apiConnection, CommandContext context, String cluster) {
  private static final int MAX_NAME_PREFIX_LENGTH = 30;

  /** Accepts a time with a time zone, or a duration before now such as 2h. */
  static Instant parseTime(String option, String text, Instant now) {
    if (text.strip().matches("(?i)(?=.)(\\d{1,5}h)?(\\d{1,5}m)?(\\d{1,6}s)?")) {
      return now.minus(Duration.parse("PT" + text.strip())).truncatedTo(ChronoUnit.MILLIS);
    }
    SubtreeRestoreRules.checkTime(option, text, now).ifPresent(SubtreeRequest::reject);
    return Timestamps.parse(text).orElseThrow();
  }

  static String parsePath(String option, String text, boolean isRestored) {
    SubtreeRestoreRules.checkPath(option, text, isRestored).ifPresent(SubtreeRequest::reject);
    return SubtreeRestoreRules.normalizePath(text);
  }

  private static void reject(Violation violation) {
    throw new CommandException(violation.message() + ".");
  }

  /**
   * Runs a restore that changes nothing, and passes its result to the reader. Its resource is
   * deleted afterward, also after Ctrl-C.
   */
  int inspect(
      ZookeeperRestore restore, Duration timeout, ToIntFunction<ZookeeperRestoreStatus> reader)
      throws InterruptedException {
    Supplier<String> cleanUp =
        () -> {
          delete(restore);
          return "";
        };
    try (var guard =
        new RequestGuard(context, cleanUp, UnfinishedRestores.cancelCommand(restore))) {
      guard.send(() -> apiConnection.client().resource(restore).create());
      return reader.applyAsInt(await(restore, timeout));
    }
  }

  ZookeeperRestore build(String path, Instant until, RestoreMode mode, boolean dryRun) {
    var resource = new ClusterFinder(apiConnection).require(cluster);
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
    var metadata =
        new ObjectMetaBuilder()
            .withNamespace(apiConnection.namespace())
            .withName(
                "%s-%s"
                    .formatted(
                        cluster.substring(0, Math.min(cluster.length(), MAX_NAME_PREFIX_LENGTH)),
                        UUID.randomUUID().toString().substring(0, 8)))
            .build();
    restore.setMetadata(CommonMetadata.ofResource(resource).addTo(metadata));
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
    return restore;
  }

  /**
   * Returns the status of the completed restore. Throws if the restore fails or the timeout
   * expires.
   */
  private ZookeeperRestoreStatus await(ZookeeperRestore restore, Duration timeout)
      throws InterruptedException {
    var progress = new ProgressPrinter(context.err());
    return new Poller(apiConnection, progress, timeout)
        .await(() -> findResult(restore, progress))
        .orElseThrow(() ->
            new CommandException(
                "ZookeeperRestore %s has not finished after %d s. To see the state of restores: %s"
                    .formatted(
                        restore.getMetadata().getName(),
                        timeout.toSeconds(),
                        ShellLine.format(
                            "kubectl get zkrestore -n %s", apiConnection.namespace()))));
  }

  private Optional<ZookeeperRestoreStatus> findResult(
      ZookeeperRestore restore, ProgressPrinter progress) {
    var name = restore.getMetadata().getName();
    var current = apiConnection.client().resource(restore).get();
    if (current == null) {
      throw new CommandException(
          "ZookeeperRestore %s was deleted before it finished.".formatted(name));
    }
    var status = Optional.ofNullable(current.getStatus());
    var conditions = status.map(ZookeeperRestoreStatus::conditions).orElse(List.of());
    for (var condition : conditions.stream().filter(Conditions::isTrue).toList()) {
      if (condition.type().equals("Ready")) {
        return status;
      }
      if (condition.type().equals("Stalled")) {
        throw new CommandException(
            restore.getSpec().mode() == RestoreMode.REPORT
                ? "Cannot list the changes: %s.".formatted(condition.message())
                : "ZookeeperRestore %s cannot finish: %s.".formatted(name, condition.message()));
      }
    }
    conditions.forEach(condition -> progress.print("Waiting: " + condition.message()));
    return Optional.empty();
  }

  private void delete(ZookeeperRestore restore) {
    apiConnection.client().resource(restore).delete();
  }

  /** Previews a restore. */
  int preview(String path, Instant until, RestoreMode mode, Duration timeout)
      throws InterruptedException {
    var nextStep =
        "Nothing was changed. To restore, stop the application, and run the command with --yes --until %s"
            .formatted(until);
    return inspect(
        build(path, until, mode, true), timeout, status -> printResult(path, status, nextStep));
  }

  /**
   * Restores a subtree. A repeated command follows the restore that it has requested before.
   *
   * @param timeout empty to exit without waiting
   */
  int restore(String path, Instant until, RestoreMode mode, Optional<Duration> timeout)
      throws InterruptedException {
    var wanted = build(path, until, mode, false);
    var restore = findUnfinished(wanted.getSpec()).orElse(wanted);
    boolean isNew = restore.getMetadata().getUid() == null;
    var cancel = UnfinishedRestores.cancelCommand(restore);
    try (var guard = new RequestGuard(context, () -> withdraw(restore), cancel)) {
      guard.send(() -> {
        if (isNew) {
          apiConnection.client().resource(restore).create();
        }
      });
      if (timeout.isPresent()) {
        return guard.keepIfOk(
            printResult(
                path,
                await(restore, timeout.get()),
                "Restart the application that uses this path."));
      }
      Lines.print(
          context.out(),
          List.of(
              "%s ZookeeperRestore %s."
                  .formatted(
                      isNew ? "Created" : "This request already exists as",
                      restore.getMetadata().getName()),
              "It expires if it cannot start within %s. To cancel it: %s"
                  .formatted(RequestExpiry.TEXT, cancel)));
      return guard.keepIfOk(ExitCode.OK);
    }
  }

  /** Throws if a different restore may write to the same znodes. */
  private Optional<ZookeeperRestore> findUnfinished(ZookeeperRestoreSpec wanted) {
    var overlapping =
        UnfinishedRestores.select(
                BackupsCommand.listResources(apiConnection, ZookeeperRestore.class), cluster)
            .filter(other ->
                other.getSpec().path() != null && overlap(other.getSpec().path(), wanted.path()))
            .findFirst();
    if (overlapping.filter(other -> !isSameRequest(other.getSpec(), wanted)).isPresent()) {
      throw new CommandException(
          "Nothing was changed. " + UnfinishedRestores.describe(overlapping.get()));
    }
    return overlapping;
  }

  private static boolean overlap(String one, String other) {
    var first = SubtreeRestoreRules.normalizePath(one) + "/";
    var second = SubtreeRestoreRules.normalizePath(other) + "/";
    return first.startsWith(second) || second.startsWith(first);
  }

  private static boolean isSameRequest(ZookeeperRestoreSpec one, ZookeeperRestoreSpec other) {
    return other.path().equals(one.path())
        && other.until().equals(one.until())
        && other.mode() == one.mode();
  }

  /** A restore whose pod is running continues, because it would leave an incomplete subtree. */
  private String withdraw(ZookeeperRestore restore) {
    var name = restore.getMetadata().getName();
    var current = apiConnection.client().resource(restore).get();
    if (current == null || UnfinishedRestores.isFinished(current)) {
      return "ZookeeperRestore %s has ended, and will not run again.".formatted(name);
    }
    var pods = listPods(current);
    if (pods.stream().anyMatch(JobPodStatus::isRunning)) {
      return "The restore has started, and it continues. " + UnfinishedRestores.describe(current);
    }
    delete(current);
    return RequestGuard.awaitOutcome(
        apiConnection, context, cluster, () -> findOutcome(pods, listPods(current)));
  }

  /** A pod that was waiting can still start until Kubernetes has deleted it. */
  private static Optional<String> findOutcome(List<Pod> before, List<Pod> now) {
    if (Stream.concat(before.stream(), now.stream())
        .anyMatch(
            pod -> JobPodStatus.isRunning(pod) || JobPodStatus.termination(pod).isPresent())) {
      return Optional.of(
          "The restore was withdrawn after one of its pods had started, so the subtree may be incomplete; run the command again.");
    }
    return now.isEmpty()
        ? Optional.of("The restore was withdrawn, and will not start later.")
        : Optional.empty();
  }

  private List<Pod> listPods(ZookeeperRestore restore) {
    return apiConnection.pods().withLabel(Labels.BACKUP_OF).list().getItems().stream()
        .filter(pod -> pod.hasOwnerReferenceFor(restore))
        .toList();
  }

  private int printResult(String path, ZookeeperRestoreStatus status, String nextStep) {
    var lines =
        new ArrayList<>(
            List.of("%s: %s.".formatted(path, status.conditions().getFirst().message())));
    Stream.ofNullable(status.conflictPaths())
        .flatMap(List::stream)
        .forEach(conflict -> lines.add("  differs: " + conflict));
    Optional.ofNullable(status.backup())
        .ifPresent(
            backup -> lines.add("ZookeeperBackup %s has the previous data.".formatted(backup)));
    lines.add(nextStep);
    Lines.print(context.out(), lines);
    return ExitCode.OK;
  }
}
