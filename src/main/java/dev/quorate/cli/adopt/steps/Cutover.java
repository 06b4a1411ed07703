package dev.quorate.cli.adopt.steps;

import dev.quorate.api.Condition;
import dev.quorate.api.MigrationGoal;
import dev.quorate.cli.adopt.SourceNameRedirector;
import dev.quorate.cli.adopt.source.SourceEnsembleReader;
import dev.quorate.cli.adopt.source.StatefulSetSettings;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ChangeProgress;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Reason;
import dev.quorate.model.ServerLine;
import dev.quorate.model.SourceRequest;
import dev.quorate.model.SourceRequest.Action;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Stops or starts the servers of a source when the operator asks for it in the status. For a source
 * outside the Kubernetes cluster, it prints each request and waits for the user.
 */
public final class Cutover {
  private final Steps steps;
  private final Takeover takeover;
  private boolean redirectsPodNames = true;
  private long lastRedirect = System.nanoTime();

  public Cutover(Steps steps, Takeover takeover) {
    this.steps = steps;
    this.takeover = takeover;
    if (!takeover.isMigration()) {
      throw new CommandException(
          "%s has no spec.migrateFrom. Only a migration to new members has a cutover; an adoption in place needs none."
              .formatted(takeover.names().cluster()));
    }
  }

  /** Redirects only Services, for users who may not write EndpointSlices. */
  public Cutover withoutPodNames() {
    redirectsPodNames = false;
    return this;
  }

  /** Moves the votes to the new members. */
  public void run(boolean keepLast) {
    redirectClients();
    steps.change(
        "Set spec.migrateFrom.until to Moved",
        () -> takeover.patch("{\"spec\":{\"migrateFrom\":{\"until\":\"Moved\"}}}"));
    if (steps.isDryRun()) {
      takeover
          .sourceStatefulSet()
          .ifPresent(source ->
              IntStream.range(keepLast ? 1 : 0, replicas(source))
                  .boxed()
                  .toList()
                  .reversed()
                  .forEach(ordinal -> scale(source, "Stop", ordinal, ordinal)));
    }
    steps.await(() -> nextForwardStep(keepLast));
    // The redirect after a stop may have failed.
    takeover.sourceStatefulSet().filter(_ -> !steps.isDryRun()).ifPresent(this::redirect);
    steps.conclude(
        keepLast && takeover.sourceStatefulSet().filter(source -> replicas(source) == 0).isEmpty()
            ? "One source server is left. Run one of:\n  %s\n  %s"
                .formatted(takeover.command("cutover"), takeover.command("rollback"))
            : "The new members have replaced the source. Check your applications, and then run: "
                + takeover.command("finish"));
  }

  /** Routes the source's Services, and the names of its stopped pods, to the new members. */
  void redirectClients() {
    takeover
        .sourceStatefulSet()
        .ifPresentOrElse(
            source -> {
              new PravegaOwnership(steps, source).release();
              steps.await(() ->
                  Optional.of("no new member is ready")
                      .filter(
                          _ -> takeover.memberPods().stream().noneMatch(Readiness::isPodReady)));
              steps.change(
                  "Route the source's Services to the new members",
                  () -> redirect(source).forEach(steps::say));
            },
            () ->
                steps.say(
                    "Add the address of the new members to your clients' connection strings before you stop a source server."));
  }

  private List<String> redirect(StatefulSet source) {
    lastRedirect = System.nanoTime();
    String target = takeover.names().qualifiedName();
    try {
      return redirectsPodNames
          ? redirector(source).redirectTo(target)
          : redirector(source).redirectServicesTo(target);
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
          && ApiConnection.messageOf(e).contains("endpointslices")) {
        throw new CommandException(
            "You may not write EndpointSlices, which redirect the DNS names of stopped pods. Get that"
                + " permission or, if no client depends on those names, add --services-only.");
      }
      throw e;
    }
  }

  private SourceNameRedirector redirector(StatefulSet source) {
    return new SourceNameRedirector(steps.client(), steps.client().resource(source).require());
  }

  private Optional<String> nextForwardStep(boolean keepLast) {
    takeover.requireGoal(MigrationGoal.MOVED);
    var ready = takeover.ready();
    var request = takeover.findSourceRequest();
    if (keepLast && request.filter(SourceRequest::isLast).isPresent()) {
      return Optional.empty();
    }
    var source = takeover.sourceStatefulSet().filter(statefulSet -> replicas(statefulSet) > 0);
    if (source.isEmpty()) {
      return Optional.of(ChangeProgress.describe(ready)).filter(_ -> !isReady(ready));
    }
    // A server that restarts at the wrong moment is removed without a request to stop it.
    int last = replicas(source.get()) - 1;
    String pod = podName(source.get(), last);
    if (!isReady(ready) && request.filter(wanted -> wanted.is(Action.STOP, pod)).isEmpty()) {
      return Optional.of(ChangeProgress.describe(ready));
    }
    return keepLast && last == 0
        ? Optional.empty()
        : Optional.of(stop(source.get(), last, isReady(ready)));
  }

  private static boolean isReady(Condition ready) {
    return ready.status().equals("True");
  }

  /** Returns what the command waits for next. */
  private String stop(StatefulSet source, int ordinal, boolean hasLeft) {
    if (ordinal == 0
        && Duration.ofNanos(System.nanoTime() - lastRedirect).compareTo(Steps.DNS_CACHE_TIME) < 0) {
      return "the last server stops after %d s, when clients no longer cache the old pod addresses"
          .formatted(Steps.DNS_CACHE_TIME.toSeconds());
    }
    return findServerThatIsDown(source, hasLeft ? 0 : ordinal)
        .orElseGet(() -> {
          scale(source, "Stop", ordinal, ordinal);
          redirect(source);
          return podName(source, ordinal) + " is stopping";
        });
  }

  /** The status may be old, so the servers that must keep the quorum are asked again. */
  private Optional<String> findServerThatIsDown(StatefulSet source, int remainingSourceServers) {
    int port = SourceEnsembleReader.clientPort(StatefulSetSettings.of(steps.client(), source));
    return Stream.concat(
            IntStream.range(0, remainingSourceServers)
                .mapToObj(n -> podName(source, n))
                .map(name ->
                    findProblem(
                        name,
                        steps.resource(Pod.class, source.getMetadata().getNamespace(), name).get(),
                        port)),
            takeover.memberPods().stream()
                .map(pod -> findProblem(pod.getMetadata().getName(), pod, ServerLine.CLIENT_PORT)))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private Optional<String> findProblem(String name, Pod pod, int port) {
    return steps.servers().mode(pod, port) instanceof Probed.Unknown<?>(String reason)
        ? Optional.of("%s is not serving: %s".formatted(name, reason))
        : Optional.empty();
  }

  /** Returns the votes and the clients to the source. The new members keep following it. */
  public void rollBack() {
    var source = takeover.sourceStatefulSet();
    if (source.filter(statefulSet -> replicas(statefulSet) == 0).isPresent()
        || isReady(takeover.readyEvenIfStalled())) {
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
            () -> redirector(statefulSet).undoRedirect().forEach(steps::say)));
    source
        .filter(_ -> steps.isDryRun())
        .ifPresent(statefulSet ->
            IntStream.range(replicas(statefulSet), takeover.sourceServers().size())
                .forEach(ordinal -> scale(statefulSet, "Start", ordinal, ordinal + 1)));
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
        .ifPresent(source -> scale(source, "Start", replicas(source), replicas(source) + 1));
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

  private void scale(StatefulSet source, String verb, int ordinal, int replicas) {
    steps.change(
        "%s %s by scaling the source to %d".formatted(verb, podName(source, ordinal), replicas),
        () -> steps.edit(source, live -> live.getSpec().setReplicas(replicas)));
  }

  private static int replicas(StatefulSet source) {
    return source.getSpec().getReplicas();
  }

  private static String podName(StatefulSet source, int ordinal) {
    return source.getMetadata().getName() + "-" + ordinal;
  }
}
