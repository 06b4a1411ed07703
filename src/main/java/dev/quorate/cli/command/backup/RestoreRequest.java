package dev.quorate.cli.command.backup;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.cli.cluster.AnnotationWriter;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.Poller;
import dev.quorate.cli.cluster.RequestRecords;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.RequestGuard;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.ProgressPrinter;
import dev.quorate.ensemble.request.Request;
import dev.quorate.ensemble.validation.rule.RecoveryRules;
import dev.quorate.model.CancelCommands;
import dev.quorate.model.Reason;
import dev.quorate.model.RequestExpiry;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.NewHistoryRequest;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/**
 * Asks the operator to restore a backup by setting an annotation, and follows the restore trial, in
 * which a pod reads the backup before any member stops.
 */
final class RestoreRequest {
  private final ApiConnection apiConnection;
  private final CommandContext context;
  private final ProgressPrinter printer;
  private final ClusterFacts before;
  private final String backup;
  private final String annotationValue;
  private final CommandHints commandHints;
  private final Duration timeout;
  private final Poller poller;
  private final RequestRecords records;

  /**
   * Prepares the request.
   *
   * @param before the cluster's state before this request
   * @param timeout limits all waits together
   */
  RestoreRequest(
      ApiConnection apiConnection,
      CommandContext context,
      ClusterFacts before,
      String backup,
      Duration timeout) {
    this.apiConnection = apiConnection;
    this.context = context;
    this.printer = new ProgressPrinter(context.out());
    this.timeout = timeout;
    this.poller = new Poller(apiConnection, printer, timeout);
    this.records = new RequestRecords(apiConnection, before.name());
    this.before = before;
    this.backup = backup;
    this.annotationValue =
        findRunning(before, backup)
            .orElseGet(
                () -> backup + " " + context.clock().instant().truncatedTo(ChronoUnit.MILLIS));
    this.commandHints = new CommandHints(before.namespace(), before.name());
  }

  /** A repeated command follows the running restore, instead of restoring a second time. */
  private static Optional<String> findRunning(ClusterFacts facts, String backup) {
    return facts
        .annotation(Labels.RESTORE)
        .filter(
            value -> facts.isRecovering() && RecoveryRules.parseBackupName(value).equals(backup));
  }

  /** Returns a guard that withdraws this request. */
  RequestGuard newGuard() {
    return new RequestGuard(context, this::withdraw, cancelCommand());
  }

  /**
   * Waits until the operator has cleaned up after an earlier request. The status does not show
   * which request it rejects, so the earlier result would count as the result of this one.
   */
  void awaitEndOfEarlierTrial() throws InterruptedException {
    if (RestorePrediction.findReportedRejection(before, backup).isPresent()) {
      new AnnotationWriter(apiConnection)
          .removeFromCluster(
              before.name(), Labels.RESTORE, before.annotation(Labels.RESTORE).orElseThrow());
    }
    var pod = new ResourceNames(before.namespace(), before.name(), "").restoreTrialPod();
    var cause = "the operator has not removed the result of the previous request, or pod " + pod;
    if (!poller.awaitNone(() -> Optional.of(cause).filter(_ -> hasEarlierResult(read(), pod)))) {
      throw new CommandException(
          "Nothing was requested, because %s. Check that the operator is running, and run the command again."
              .formatted(cause));
    }
  }

  /** While the spec is invalid, the trial pod stays, and the new request is rejected anyway. */
  private boolean hasEarlierResult(ClusterFacts current, String trialPod) {
    return current.annotation(Labels.RESTORE).isEmpty()
        && (current.blocked().stream()
                .anyMatch(blocked ->
                    RestorePrediction.rejects(blocked, backup)
                        || RecoveryRules.RESTORE_FIELD.equals(blocked.subject()))
            || (readyMessage(current, Reason.INVALID_SPEC).isEmpty()
                && new RestoreTarget(apiConnection, current.resource()).hasPod(trialPod)));
  }

  void send() {
    new AnnotationWriter(apiConnection)
        .annotateCluster(before.name(), Labels.RESTORE, annotationValue, Labels.RECOVER_FROM);
  }

  private String cancelCommand() {
    return CancelCommands.removeAnnotation(before.namespace(), before.name(), Labels.RESTORE);
  }

  /** Returns the message for a request that the command does not wait for. */
  String describePending() {
    return "%s%nThe request expires if it cannot start within %s. To cancel it: %s"
        .formatted(commandHints.requestedMessage(), RequestExpiry.TEXT, cancelCommand());
  }

  /** Returns the exit code once the trial has passed or failed, or the timeout has expired. */
  int awaitTrial(boolean hasTrial) {
    printer.print(
        "Restore requested."
            + (hasTrial ? " A trial pod verifies the backup before any member stops." : ""));
    try {
      return poller
          .awaitWatching(before.name(), this::checkTrial)
          .orElseGet(() ->
              fail(
                  "The operator has not started the restore after %d s. To wait longer, use --timeout."
                      .formatted(timeout.toSeconds())));
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return fail("Interrupted.");
    }
  }

  private Optional<Integer> checkTrial() {
    var current = read();
    if (!current.annotation(Labels.RESTORE).equals(Optional.of(annotationValue))) {
      return Optional.of(
          fail("The restore request was canceled, or a different request replaced it."));
    }
    if (hasStarted(current)) {
      printer.print(
          "The operator started the restore. To watch the progress: " + commandHints.watch());
      return Optional.of(ExitCode.OK);
    }
    var rejection =
        RestorePrediction.findReportedRejection(current, backup)
            .or(() -> findValidationError(current))
            .or(() -> findExpiry(current));
    if (rejection.isEmpty()) {
      findProgressMessage(current).ifPresent(message -> printer.print("Waiting: " + message));
    }
    return rejection.map(reason -> fail("The restore was rejected: " + reason));
  }

  private ClusterFacts read() {
    return new ClusterReader(apiConnection, context).readWithoutMembers(before.name());
  }

  /** While an earlier request is still running, the Ready condition describes that one. */
  private boolean hasStarted(ClusterFacts current) {
    boolean replacesRunningRequest = before.isRecovering() && findRunning(before, backup).isEmpty();
    boolean isRequested = current.annotation(Labels.RESTORE).equals(Optional.of(annotationValue));
    return (isRequested && current.isRecovering() && !replacesRunningRequest)
        || new RestoreTarget(apiConnection, current.resource()).hasPodFor(annotationValue)
        || isKnownToHaveBegunHistory();
  }

  /** A user who may not read ConfigMaps can still follow a restore through the status. */
  private boolean isKnownToHaveBegunHistory() {
    try {
      return hasBegunHistory();
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return false;
    }
  }

  private boolean hasBegunHistory() {
    return records.hasBegunHistory(NewHistoryRequest.restoreMarker(annotationValue));
  }

  private Optional<String> findExpiry(ClusterFacts current) {
    return current.blocked().stream()
        .filter(blocked -> Reason.REQUEST_EXPIRED.text().equals(blocked.reason()))
        .filter(blocked -> annotationValue.equals(blocked.subject()))
        .map(BlockedStatus::message)
        .findFirst();
  }

  /**
   * Returns the validation error that rejects this request. An error that was already reported
   * before may belong to an earlier request, and is then ignored.
   */
  private Optional<String> findValidationError(ClusterFacts current) {
    return readyMessage(current, Reason.INVALID_SPEC)
        .filter(_ -> RestorePrediction.isStatusCurrent(current))
        .filter(message ->
            before.annotation(Labels.RESTORE).isEmpty()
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

  /** An earlier request that this one has replaced is not put back, because it could still run. */
  private String withdraw() {
    if (hasStarted(read())) {
      return "The restore has started, and it continues. To watch the progress: "
          + commandHints.watch();
    }
    new AnnotationWriter(apiConnection)
        .removeFromCluster(before.name(), Labels.RESTORE, annotationValue);
    return RequestGuard.awaitOutcome(apiConnection, context, before.name(), this::findOutcome);
  }

  /** The operator begins a history only for a request that it holds while the members stop. */
  private Optional<String> findOutcome() {
    boolean mayBeStarting =
        records.isInState(Request.Kind.RESTORE, annotationValue, Request.State.HELD);
    if (hasBegunHistory()) {
      return Optional.of(
          "The restore had already started, so the operator completes it. Keep spec.restoreFrom until then. To watch the progress: "
              + commandHints.watch());
    }
    return mayBeStarting
        ? Optional.empty()
        : Optional.of(
            "The restore request was withdrawn, and will not start later. To restore, run the command again.");
  }

  private static Optional<String> readyMessage(ClusterFacts facts, Reason reason) {
    return facts
        .condition(ConditionType.READY)
        .filter(condition -> reason.text().equals(condition.reason()))
        .map(Condition::message);
  }

  private int fail(String message) {
    context.err().println(message);
    return ExitCode.PROBLEMS;
  }
}
