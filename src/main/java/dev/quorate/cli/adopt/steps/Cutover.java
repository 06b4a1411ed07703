package dev.quorate.cli.adopt.steps;

import static dev.quorate.cli.adopt.steps.Progress.Done.DONE;
import static dev.quorate.cli.adopt.steps.Progress.waiting;
import static dev.quorate.cli.adopt.steps.SourceServers.podName;
import static dev.quorate.cli.adopt.steps.SourceServers.replicas;

import dev.quorate.api.MigrationGoal;
import dev.quorate.cli.adopt.SourceNameRedirector;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.ShellLine;
import dev.quorate.model.SourceRequest;
import dev.quorate.model.SourceRequest.Action;
import dev.quorate.model.kubernetes.Conditions;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;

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
    takeover.reportUnreadableSource();
    takeover.sourceStatefulSet().ifPresent(this::checkSource);
    redirectClients();
    takeover.setGoal("Moved");
    if (steps.isDryRun()) {
      takeover.sourceStatefulSet().ifPresent(source -> printStops(source, keepLast));
    } else {
      steps.runUntilDone(() -> decide(keepLast));
      // The redirect after a stop may have failed.
      takeover.sourceStatefulSet().ifPresent(this::redirect);
    }
    steps.conclude(
        keepLast && hasServerLeft()
            ? "One source server is left. Run one of:\n  %s\n  %s"
                .formatted(takeover.command("cutover"), takeover.command("rollback"))
            : "The new members have replaced the source. Check your applications, and then run: "
                + takeover.command("finish"));
  }

  private void checkSource(StatefulSet source) {
    var problem =
        SourceNameRedirector.findPortProblem(steps.clientPort(source))
            .filter(_ -> redirectsPodNames)
            .or(() ->
                servers.governingService(source).flatMap(SourceNameRedirector::findAddressProblem));
    if (problem.isPresent()) {
      throw new Steps.Stopped("Nothing was changed. " + problem.get());
    }
    if (Conditions.isTrue(takeover.readyEvenIfStalled())
        && checkNoServerLeads(source) instanceof Progress.Waiting(String reason)) {
      steps.say(reason);
    }
  }

  private void printStops(StatefulSet source, boolean keepLast) {
    for (int ordinal = replicas(source) - 1; ordinal >= (keepLast ? 1 : 0); ordinal--) {
      servers.stop(source, ordinal);
    }
  }

  private boolean hasServerLeft() {
    return takeover
        .sourceStatefulSet()
        .map(source -> replicas(source) > 0)
        .orElseGet(() -> !Conditions.isTrue(takeover.readyEvenIfStalled()));
  }

  /** Routes the source's Services, and the names of its stopped pods, to the new members. */
  void redirectClients() {
    var source = takeover.sourceStatefulSet();
    if (source.isEmpty()) {
      steps.say(
          "Add the address of the new members to your clients' connection strings before you stop a source server.");
      return;
    }
    new PravegaOwnership(steps, source.get()).release();
    steps.await(() ->
        takeover.memberPods().stream().anyMatch(Readiness::isPodReady)
            ? DONE
            : waiting("no new member is ready"));
    steps.change(
        "Route the source's Services to the new members",
        () -> redirect(source.get()).forEach(steps::say));
  }

  private List<String> redirect(StatefulSet source) {
    lastRedirect = System.nanoTime();
    String target = takeover.names().qualifiedName();
    try {
      return servers.redirector(source).redirectTo(target, redirectsPodNames);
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

  /** Decides whether the source server with the highest ordinal stops now. */
  private NextStep decide(boolean keepLast) {
    takeover.requireGoal(MigrationGoal.MOVED);
    var ready = takeover.ready();
    var request = takeover.findSourceRequest();
    if (keepLast && request.filter(SourceRequest::isLast).isPresent() && hasServerLeft()) {
      return DONE;
    }
    // The ensemble is Ready only when all source servers have left it.
    boolean hasLeft = Conditions.isTrue(ready);
    var source = takeover.sourceStatefulSet().orElse(null);
    if (source == null || replicas(source) == 0) {
      return hasLeft ? DONE : Takeover.waitingFor(ready);
    }
    // A server that restarts at the wrong moment is removed without a request to stop it.
    String pod = podName(source, replicas(source) - 1);
    boolean isDue = hasLeft || request.filter(wanted -> wanted.is(Action.STOP, pod)).isPresent();
    return isDue ? decideOnStop(source, keepLast, hasLeft) : Takeover.waitingFor(ready);
  }

  private NextStep decideOnStop(StatefulSet source, boolean keepLast, boolean hasLeft) {
    int last = replicas(source) - 1;
    if (keepLast && last == 0) {
      return DONE;
    }
    if (checkSafeToStop(source, last, hasLeft) instanceof Progress.Waiting unsafe) {
      return unsafe;
    }
    return new NextStep.Change(
        () -> stop(source, last), waiting(podName(source, last) + " is stopping"));
  }

  private Progress checkSafeToStop(StatefulSet source, int ordinal, boolean hasLeft) {
    if (ordinal == 0
        && Duration.ofNanos(System.nanoTime() - lastRedirect).compareTo(Steps.DNS_CACHE_TIME) < 0) {
      return waiting(
          "the last server stops after %d s, when clients no longer cache the old pod addresses"
              .formatted(Steps.DNS_CACHE_TIME.toSeconds()));
    }
    var problem = SourceObjects.findScaleDownProblem(source);
    if (problem.isPresent()) {
      throw new Steps.Stopped(problem.get() + " Then run the same command again.");
    }
    // The status may be old, so the servers that must keep the quorum are asked again.
    var metadata = source.getMetadata();
    var sourceServers =
        hasLeft
            ? checkNoServerLeads(source)
            : takeover.checkServing(
                metadata.getNamespace(), metadata.getName(), ordinal, steps.clientPort(source));
    return sourceServers.and(takeover::checkVotersServe);
  }

  private void stop(StatefulSet source, int ordinal) {
    servers.stop(source, ordinal);
    redirect(source);
  }

  /**
   * Checks that each source server confirms that it leads no ensemble, and stops the command if one
   * does. Ready shows only that the members have their own quorum, which they can also form on the
   * PVCs of an earlier ensemble.
   */
  private Progress checkNoServerLeads(StatefulSet source) {
    String namespace = source.getMetadata().getNamespace();
    String scale =
        ShellLine.format(
            "kubectl -n %s scale statefulset %s --replicas=0",
            namespace, source.getMetadata().getName());
    Progress progress = DONE;
    for (int n = 0; n < replicas(source); n++) {
      String pod = podName(source, n);
      var leads =
          steps
              .servers()
              .leads(steps.resource(Pod.class, namespace, pod).get(), steps.clientPort(source));
      if (leads.equals(Probed.known(true))) {
        throw new Steps.Stopped(
            ("%s leads a separate ensemble, so the source was not stopped. Compare the data of the two. If the members have the current"
                    + " data, stop the source, and run the same command again: %s")
                .formatted(pod, scale));
      }
      if (leads instanceof Probed.Unknown<?>(String reason)) {
        progress =
            waiting(
                "%s does not respond (%s); if the members have the current data, you can stop the source yourself: %s"
                    .formatted(pod, reason, scale));
      }
    }
    return progress;
  }
}
