package dev.quorate.cli.adopt.steps;

import static dev.quorate.cli.adopt.steps.SourceServers.podName;
import static dev.quorate.cli.adopt.steps.SourceServers.replicas;

import dev.quorate.api.MigrationGoal;
import dev.quorate.cli.cluster.ChangeProgress;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.model.Conditions;
import dev.quorate.model.Reason;
import dev.quorate.model.SourceRequest.Action;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Rolls a migration to new members back, by starting the source's servers when the operator asks
 * for it.
 */
public final class MigrationRollback {
  private final Steps steps;
  private final Takeover takeover;
  private final SourceServers servers;

  public MigrationRollback(Steps steps, Takeover takeover) {
    this.steps = steps;
    this.takeover = takeover;
    this.servers = new SourceServers(steps);
  }

  /** Returns the votes and the clients to the source. The new members keep following it. */
  public void run() {
    takeover.reportUnreadableSource();
    var source = takeover.sourceStatefulSet();
    if (source.filter(statefulSet -> replicas(statefulSet) == 0).isPresent()
        || Conditions.isTrue(takeover.readyEvenIfStalled())) {
      throw new CommandException(
          "The migration cannot be rolled back, because the last source server has stopped. Next: "
              + takeover.command("finish"));
    }
    steps.change(
        "Set spec.migrateFrom.until to Following",
        () -> takeover.patch("{\"spec\":{\"migrateFrom\":{\"until\":\"Following\"}}}"));
    source.ifPresent(statefulSet ->
        steps.change(
            "Route the source's Services to its own pods",
            () -> servers.redirector(statefulSet).undoRedirect().forEach(steps::say)));
    source
        .filter(_ -> steps.isDryRun())
        .ifPresent(statefulSet ->
            IntStream.range(replicas(statefulSet), takeover.sourceServers().size())
                .forEach(ordinal -> servers.scale(statefulSet, "Start", ordinal, ordinal + 1)));
    steps.say(
        "The rollback discards no data. If this command ends early, the rollback stays requested, but no further source server starts. To cancel it: "
            + takeover.command("cutover"));
    steps.await(this::nextRollbackStep);
    takeover
        .sourceStatefulSet()
        .ifPresent(statefulSet -> new PravegaOwnership(steps, statefulSet).restore());
    steps.conclude(
        ("The source has all votes again, and the new members only follow it. To try again: %s\n"
                + "To give up, delete the ZookeeperCluster %s and its PVCs; see docs/how-to/delete.md.")
            .formatted(takeover.command("cutover"), takeover.names().cluster()));
  }

  private Optional<String> nextRollbackStep() {
    takeover.requireGoal(MigrationGoal.FOLLOWING);
    var ready = takeover.readyEvenIfStalled();
    takeover
        .sourceStatefulSet()
        .filter(this::needsNextServer)
        .ifPresent(
            source -> servers.scale(source, "Start", replicas(source), replicas(source) + 1));
    return Optional.of(ChangeProgress.describe(ready))
        .filter(_ -> !Takeover.is(ready, Reason.FOLLOWING_SOURCE));
  }

  /**
   * A server that was stopped but not removed yet still has its vote, so the operator only waits
   * for it to sync.
   */
  private boolean needsNextServer(StatefulSet source) {
    String pod = podName(source, replicas(source));
    return takeover
        .findSourceRequest()
        .filter(request -> request.is(Action.START, pod) || request.is(Action.SYNC, pod))
        .isPresent();
  }
}
