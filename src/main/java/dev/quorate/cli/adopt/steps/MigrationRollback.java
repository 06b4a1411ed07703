package dev.quorate.cli.adopt.steps;

import static dev.quorate.cli.adopt.steps.SourceServers.podName;
import static dev.quorate.cli.adopt.steps.SourceServers.replicas;

import dev.quorate.api.MigrationGoal;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.model.SourceRequest.Action;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.model.quorum.ServerLine;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Rolls a migration to new members back, by starting the source's servers when the operator asks
 * for it.
 */
public record MigrationRollback(Steps steps, Takeover takeover) {
  private static final String COMMAND_STARTS_SERVERS =
      "If this command ends early, the rollback stays requested, but no further source server starts.";
  private static final String USER_STARTS_SERVERS =
      "The source runs elsewhere, so you must start its stopped servers. Start each with the data and configuration that it had, and only"
          + " when this command names it. Two servers that start together can form a separate ensemble. If this command ends early, the"
          + " rollback stays requested.";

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
    source.ifPresent(this::requireServingSource);
    takeover.setGoal("Following");
    var servers = new SourceServers(steps);
    source.ifPresent(servers::publishUnreadyPods);
    source.ifPresent(set ->
        steps.change(
            "Route the source's Services to its own pods",
            () -> servers.redirector(set).undoRedirect(replicas(set)).forEach(steps::say)));
    if (steps.isDryRun() && source.isPresent()) {
      IntStream.range(replicas(source.get()), takeover.sourceServers().size())
          .forEach(ordinal -> servers.start(source.get(), ordinal));
    }
    steps.say(
        "The rollback discards no data. %s To cancel it: %s"
            .formatted(
                source.isPresent() ? COMMAND_STARTS_SERVERS : USER_STARTS_SERVERS,
                takeover.command("cutover")));
    steps.runUntilDone(this::decide);
    takeover
        .sourceStatefulSet()
        .ifPresent(statefulSet -> new PravegaOwnership(steps, statefulSet).restore());
    steps.conclude(
        ("The source has all votes again, and the new members only follow it. To try again: %s\n"
                + "To give up, delete the ZookeeperCluster %s and its PVCs; see docs/how-to/delete.md.")
            .formatted(takeover.command("cutover"), takeover.names().cluster()));
  }

  /** If no member serves either, clients lose nothing, and the rollback may restore the quorum. */
  private void requireServingSource(StatefulSet source) {
    String namespace = source.getMetadata().getNamespace();
    var pods =
        IntStream.range(0, replicas(source))
            .mapToObj(n -> steps.resource(Pod.class, namespace, podName(source, n)).get());
    int port = steps.clientPort(source);
    if (!isAnyServing(pods, port)
        && isAnyServing(takeover.memberPods().stream(), ServerLine.CLIENT_PORT)) {
      throw new Steps.Stopped(
          "Nothing was changed, because no source server is serving, so clients could not connect. Try again when one serves, or complete the migration: "
              + takeover.command("cutover"));
    }
  }

  private boolean isAnyServing(Stream<Pod> pods, int port) {
    return pods.anyMatch(pod -> steps.servers().mode(pod, port).ifKnown().isPresent());
  }

  private NextStep decide() {
    takeover.requireGoal(MigrationGoal.FOLLOWING);
    var progress = Takeover.checkFollowing(takeover.readyEvenIfStalled());
    var source = takeover.sourceStatefulSet().orElse(null);
    if (source != null && needsNextServer(source)) {
      return new NextStep.Change(
          () -> new SourceServers(steps).start(source, replicas(source)), progress);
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
