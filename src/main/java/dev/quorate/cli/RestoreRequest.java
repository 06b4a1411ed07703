package dev.quorate.cli;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.cli.cluster.AnnotationWriter;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterChangeWatch;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.ProgressPrinter;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Asks the operator to restore a backup by setting an annotation, and follows the restore trial, in
 * which a pod reads the backup before any member stops.
 */
final class RestoreRequest {
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(2);

  private final ApiConnection apiConnection;
  private final CommandContext context;
  private final ProgressPrinter printer;
  private final ClusterFacts before;
  private final String backup;
  private final String annotationValue;
  private final CommandHints commandHints;

  /**
   * Prepares the request.
   *
   * @param before the cluster's state before this request
   */
  RestoreRequest(
      ApiConnection apiConnection, CommandContext context, ClusterFacts before, String backup) {
    this.apiConnection = apiConnection;
    this.context = context;
    this.printer = new ProgressPrinter(context.out());
    this.before = before;
    this.backup = backup;
    this.annotationValue = backup + " " + context.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    this.commandHints = new CommandHints(before.namespace(), before.name());
  }

  void send() {
    new AnnotationWriter(apiConnection)
        .annotateCluster(before.name(), Labels.RESTORE, annotationValue, Labels.RECOVER_FROM);
  }

  /** Returns the exit code once the trial has passed or failed, or the timeout has expired. */
  int awaitTrial(Duration timeout) {
    printer.print("Restore requested. A trial pod verifies the backup before any member stops.");
    long deadline = System.nanoTime() + timeout.toNanos();
    try (var clusterChangeWatch = new ClusterChangeWatch(apiConnection, before.name())) {
      do {
        var exitCode = checkTrial();
        if (exitCode.isPresent()) {
          return exitCode.get();
        }
        clusterChangeWatch.awaitChange(POLL_INTERVAL);
      } while (deadline - System.nanoTime() > 0);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return fail(
        ("The trial pod has not finished after %d s. The restore is still requested,"
                + " and the members will stop when the trial passes.%nTo watch the progress:"
                + " %s%nTo cancel the restore: kubectl annotate zkc %s -n %s %s-")
            .formatted(
                timeout.toSeconds(),
                commandHints.watch(),
                before.name(),
                before.namespace(),
                Labels.RESTORE));
  }

  private Optional<Integer> checkTrial() {
    ClusterFacts current;
    try {
      current = new ClusterReader(apiConnection, context).readWithoutMembers(before.name());
    } catch (KubernetesClientException e) {
      printer.print(
          "Cannot read the status of the ZookeeperCluster; retrying. " + apiConnection.explain(e));
      return Optional.empty();
    }
    if (!annotation(current, Labels.RESTORE).equals(Optional.of(annotationValue))) {
      return Optional.of(
          fail("The restore request was canceled, or a different request replaced it."));
    }
    if (readyMessage(current, Reason.RECOVERING).isPresent()
        || new RestoreTarget(apiConnection, current.resource()).hasPodFor(annotationValue)) {
      printer.print(
          "The operator accepted the backup and started the restore. To watch the progress: "
              + commandHints.watch());
      return Optional.of(ExitCode.OK);
    }
    var rejection =
        RestorePreflightCheck.findReportedRejection(current, backup)
            .or(() -> findValidationError(current));
    if (rejection.isEmpty()) {
      findProgressMessage(current).ifPresent(message -> printer.print("Waiting: " + message));
    }
    return rejection.map(this::withdraw);
  }

  /**
   * Returns the validation error that rejects this request. An error that was already reported
   * before may belong to an earlier request, and is then ignored.
   */
  private Optional<String> findValidationError(ClusterFacts current) {
    return readyMessage(current, Reason.INVALID_SPEC)
        .filter(_ -> RestorePreflightCheck.isStatusCurrent(current))
        .filter(message ->
            annotation(before, Labels.RESTORE).isEmpty()
                || !readyMessage(before, Reason.INVALID_SPEC).equals(Optional.of(message)));
  }

  private static Optional<String> findProgressMessage(ClusterFacts current) {
    var reasons = List.of(Reason.RESTORE_PENDING.text(), Reason.BACKUP_UNREADABLE.text());
    return current.blocked().stream()
        .filter(blocked -> reasons.contains(blocked.reason()))
        .map(BlockedStatus::message)
        .findFirst()
        .or(() -> readyMessage(current, Reason.INVALID_SPEC));
  }

  /**
   * Removes the request. Otherwise the trial would be retried, and a later change could stop the
   * members unexpectedly.
   */
  private int withdraw(String reason) {
    context.err().println("The restore was rejected: " + reason);
    new AnnotationWriter(apiConnection)
        .reset(before.resource(), List.of(Labels.RESTORE, Labels.RECOVER_FROM));
    return fail(
        "The restore request was withdrawn, and no member was"
            + " stopped. Fix the cause, and run the command again.");
  }

  private static Optional<String> readyMessage(ClusterFacts facts, Reason reason) {
    return facts
        .condition("Ready")
        .filter(condition -> reason.text().equals(condition.reason()))
        .map(Condition::message);
  }

  private static Optional<String> annotation(ClusterFacts facts, String key) {
    return Optional.ofNullable(facts.resource().getMetadata().getAnnotations())
        .map(annotations -> annotations.get(key));
  }

  private int fail(String message) {
    context.err().println(message);
    return ExitCode.PROBLEMS;
  }
}
