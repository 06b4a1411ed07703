package dev.quorate.cli.adopt.steps;

import static dev.quorate.cli.adopt.steps.SourceServers.podName;
import static dev.quorate.cli.adopt.steps.SourceServers.replicas;

import dev.quorate.api.MigrationGoal;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.model.Conditions;
import dev.quorate.model.SourceRequest.Action;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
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
    takeover.setGoal("Following");
    source.ifPresent(statefulSet ->
        steps.change(
            "Route the source's Services to its own pods",
            () -> servers.redirector(statefulSet).undoRedirect().forEach(steps::say)));
    if (steps.isDryRun() && source.isPresent()) {
      IntStream.range(replicas(source.get()), takeover.sourceServers().size())
          .forEach(ordinal -> servers.start(source.get(), ordinal));
    }
    steps.say(
        "The rollback discards no data. If this command ends early, the rollback stays requested, but no further source server starts. To cancel it: "
            + takeover.command("cutover"));
    steps.runUntilDone(this::decide);
    takeover
        .sourceStatefulSet()
        .ifPresent(statefulSet -> new PravegaOwnership(steps, statefulSet).restore());
    steps.conclude(
        ("The source has all votes again, and the new members only follow it. To try again: %s\n"
                + "To give up, delete the ZookeeperCluster %s and its PVCs; see docs/how-to/delete.md.")
            .formatted(takeover.command("cutover"), takeover.names().cluster()));
  }

  private NextStep decide() {
    takeover.requireGoal(MigrationGoal.FOLLOWING);
    var progress = Takeover.checkFollowing(takeover.readyEvenIfStalled());
    var source = takeover.sourceStatefulSet().orElse(null);
    if (source != null && needsNextServer(source)) {
      return new NextStep.Change(() -> servers.start(source, replicas(source)), progress);
    }
    return progress;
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
