package dev.quorate.cli.adopt.steps;

import static dev.quorate.cli.adopt.steps.SourceServers.podName;
import static dev.quorate.cli.adopt.steps.SourceServers.replicas;

import dev.quorate.api.MigrationGoal;
import dev.quorate.cli.adopt.source.SourceEnsembleReader;
import dev.quorate.cli.adopt.source.StatefulSetSettings;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ChangeProgress;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Conditions;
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
 * Stops the servers of a source when the operator asks for it in the status. For a source outside
 * the Kubernetes cluster, it prints each request and waits for the user.
 */
public final class Cutover {
  private final Steps steps;
  private final Takeover takeover;
  private final SourceServers servers;
  private boolean redirectsPodNames = true;
  private long lastRedirect = System.nanoTime();

  public Cutover(Steps steps, Takeover takeover) {
    this.steps = steps;
    this.takeover = takeover;
    this.servers = new SourceServers(steps);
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
                  .forEach(ordinal -> servers.scale(source, "Stop", ordinal, ordinal)));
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
          ? servers.redirector(source).redirectTo(target)
          : servers.redirector(source).redirectServicesTo(target);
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

  private Optional<String> nextForwardStep(boolean keepLast) {
    takeover.requireGoal(MigrationGoal.MOVED);
    var ready = takeover.ready();
    var request = takeover.findSourceRequest();
    if (keepLast && request.filter(SourceRequest::isLast).isPresent()) {
      return Optional.empty();
    }
    var source = takeover.sourceStatefulSet().filter(statefulSet -> replicas(statefulSet) > 0);
    if (source.isEmpty()) {
      return Optional.of(ChangeProgress.describe(ready)).filter(_ -> !Conditions.isTrue(ready));
    }
    // A server that restarts at the wrong moment is removed without a request to stop it.
    int last = replicas(source.get()) - 1;
    String pod = podName(source.get(), last);
    if (!Conditions.isTrue(ready)
        && request.filter(wanted -> wanted.is(Action.STOP, pod)).isEmpty()) {
      return Optional.of(ChangeProgress.describe(ready));
    }
    return keepLast && last == 0
        ? Optional.empty()
        : Optional.of(stop(source.get(), last, Conditions.isTrue(ready)));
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
          servers.scale(source, "Stop", ordinal, ordinal);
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
}
