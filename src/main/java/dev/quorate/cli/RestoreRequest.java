package dev.quorate.cli;

import dev.quorate.api.BlockedStatus;
import dev.quorate.api.Condition;
import dev.quorate.cli.cluster.AnnotationWriter;
import dev.quorate.cli.cluster.Changes;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.Connection;
import dev.quorate.cli.text.Hint;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;

/** Asks the operator to restore a backup, and follows the trial that comes first. */
final class RestoreRequest {
  private static final Duration BETWEEN_CHECKS = Duration.ofSeconds(2);

  private final Connection connection;
  private final CommandContext context;
  private final ClusterFacts before;
  private final String backup;
  private final String value;
  private final Hint hint;
  private String shown = "";

  /**
   * @param before the cluster without this request
   */
  RestoreRequest(
      Connection connection, CommandContext context, ClusterFacts before, String backup) {
    this.connection = connection;
    this.context = context;
    this.before = before;
    this.backup = backup;
    this.value = backup + " " + context.clock().instant().truncatedTo(ChronoUnit.SECONDS);
    this.hint = new Hint(before.namespace(), before.name());
  }

  void send() {
    new AnnotationWriter(connection)
        .onCluster(before.name(), Labels.RESTORE, value, Labels.RECOVER_FROM);
  }

  /** Returns the exit code once the trial has passed or failed, or the time is up. */
  int await(Duration timeout) {
    show("Requested. A trial pod reads the backup before any member stops.");
    long deadline = System.nanoTime() + timeout.toNanos();
    try (var changes = new Changes(connection, before.name())) {
      do {
        var exitCode = check();
        if (exitCode.isPresent()) {
          return exitCode.get();
        }
        changes.await(BETWEEN_CHECKS);
      } while (deadline - System.nanoTime() > 0);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return failed(
        "The trial has no result after %d s. The restore is still requested, and the members stop when the trial passes.%nTo follow it: %s%nTo cancel it: kubectl annotate zkc %s -n %s %s-"
            .formatted(
                timeout.toSeconds(),
                hint.watch(),
                before.name(),
                before.namespace(),
                Labels.RESTORE));
  }

  private Optional<Integer> check() {
    ClusterFacts now;
    try {
      now = new ClusterReader(connection, context).withoutMembers(before.name());
    } catch (KubernetesClientException e) {
      show("The status cannot be read; retrying. " + connection.explain(e));
      return Optional.empty();
    }
    if (!annotation(now, Labels.RESTORE).equals(Optional.of(value))) {
      return Optional.of(failed("The request was cancelled or replaced by another one."));
    }
    if (ready(now, Reason.RECOVERING).isPresent()
        || new RestoreTarget(connection, now.resource()).hasPodFor(value)) {
      show("The operator has accepted the backup and restores it. To follow it: " + hint.watch());
      return Optional.of(ExitCode.CLEAR);
    }
    var rejection = RestoreOutlook.rejection(now, backup).or(() -> invalidRequest(now));
    if (rejection.isEmpty()) {
      progress(now).ifPresent(message -> show("Waiting: " + message));
    }
    return rejection.map(this::withdraw);
  }

  /** A spec that was invalid before may only have had an earlier request. */
  private Optional<String> invalidRequest(ClusterFacts now) {
    return ready(now, Reason.INVALID_SPEC)
        .filter(_ -> RestoreOutlook.isCurrent(now))
        .filter(message ->
            annotation(before, Labels.RESTORE).isEmpty()
                || !ready(before, Reason.INVALID_SPEC).equals(Optional.of(message)));
  }

  private static Optional<String> progress(ClusterFacts now) {
    var reasons = List.of(Reason.RESTORE_PENDING.text(), Reason.BACKUP_UNREADABLE.text());
    return now.blocked().stream()
        .filter(blocked -> reasons.contains(blocked.reason()))
        .map(BlockedStatus::message)
        .findFirst()
        .or(() -> ready(now, Reason.INVALID_SPEC));
  }

  /** Otherwise the trial would be retried, and a later change could stop the members unasked. */
  private int withdraw(String reason) {
    context.err().println("The restore was rejected: " + reason);
    new AnnotationWriter(connection)
        .reset(before.resource(), List.of(Labels.RESTORE, Labels.RECOVER_FROM));
    return failed(
        "This request was withdrawn, and no member was stopped. Fix the cause, and run the command again.");
  }

  private static Optional<String> ready(ClusterFacts facts, Reason reason) {
    return facts
        .condition("Ready")
        .filter(condition -> reason.text().equals(condition.reason()))
        .map(Condition::message);
  }

  private static Optional<String> annotation(ClusterFacts facts, String key) {
    return Optional.ofNullable(facts.resource().getMetadata().getAnnotations())
        .map(annotations -> annotations.get(key));
  }

  private void show(String line) {
    if (!line.equals(shown)) {
      shown = line;
      context.out().println(line);
      context.out().flush();
    }
  }

  private int failed(String message) {
    context.err().println(message);
    return ExitCode.PROBLEMS;
  }
}
