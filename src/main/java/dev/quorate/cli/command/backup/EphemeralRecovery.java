package dev.quorate.cli.command.backup;

import dev.quorate.api.BlockedStatus;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterReader;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.MemberScript;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.cluster.Poller;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.ProgressPrinter;
import dev.quorate.ensemble.validation.rule.RecoveryRules;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import java.time.Duration;
import java.util.Optional;

/**
 * Finishes the recovery of an ensemble with ephemeral storage. Its data does not survive a pod, so
 * the operator only publishes the new membership list. This class restarts the containers, which
 * then read that list. The chosen member restarts last, so that no other member joins it with the
 * old configuration.
 *
 * @param request the value of the annotation that requests the recovery
 */
record EphemeralRecovery(
    ApiConnection apiConnection, CommandContext context, String name, String request) {
  /** The kubelet updates a mounted ConfigMap within about a minute and a half. */
  private static final Duration TIMEOUT = Duration.ofMinutes(5);

  private static final MemberScript RESTART_FOR_HISTORY =
      MemberScript.load(EphemeralRecovery.class, "restart-for-history.sh");

  /** Returns when the chosen member serves again. */
  void finish() throws InterruptedException {
    var printer = new ProgressPrinter(context.out());
    var hints = new CommandHints(apiConnection.namespace(), name);
    if (!new Poller(apiConnection, printer, TIMEOUT).awaitNone(this::nextStep)) {
      throw new CommandException(
          "The recovery has not finished. To continue, run the command again. To find the cause: "
              + hints.doctor());
    }
    printer.print(
        "%s serves again, and the other members copy its data. To watch the progress: %s"
            .formatted(member(), hints.watch()));
  }

  private String member() {
    return RecoveryRules.firstWord(request);
  }

  /** Returns what the command waits for; empty if the recovery has finished. */
  private Optional<String> nextStep() {
    var facts = new ClusterReader(apiConnection, context).readWithoutMembers(name);
    if (!facts.annotation(Labels.RECOVER_FROM).equals(Optional.of(request))) {
      throw new CommandException("The recovery was canceled, or a different request replaced it.");
    }
    var refusal =
        facts.blocked().stream()
            .filter(blocked -> Reason.RECOVERY_REFUSED.text().equals(blocked.reason()))
            .findFirst();
    if (refusal.isPresent()) {
      return refusal.map(BlockedStatus::message);
    }
    var running =
        facts.requirePods().stream().filter(PodSummary::isRunning).map(PodSummary::name).toList();
    var others = running.stream().filter(pod -> !pod.equals(member()));
    return others.map(this::restart).toList().stream()
        .flatMap(Optional::stream)
        .findFirst()
        .or(() ->
            running.contains(member())
                ? restart(member())
                : Optional.of("the container of %s is not running".formatted(member())))
        .or(() -> Optional.of(member() + " is loading its data").filter(_ -> !facts.hasQuorum()));
  }

  /** Returns what the command waits for; empty if the member has already restarted. */
  private Optional<String> restart(String pod) {
    try {
      var target = MemberDatabase.target(apiConnection, pod);
      return Optional.of(pod + " restarts as soon as it has the new membership list")
          .filter(_ -> !RESTART_FOR_HISTORY.readText(target, request).equals("done"));
    } catch (CommandException e) {
      // The script fails while the container restarts.
      return Optional.of(e.getMessage());
    }
  }
}
