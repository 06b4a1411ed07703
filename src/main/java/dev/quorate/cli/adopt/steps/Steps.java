package dev.quorate.cli.adopt.steps;

import static dev.quorate.cli.adopt.steps.Progress.Done.DONE;
import static dev.quorate.cli.adopt.steps.Progress.waiting;

import dev.quorate.cli.adopt.source.SourceEnsembleReader;
import dev.quorate.cli.adopt.source.SourcePods;
import dev.quorate.cli.adopt.source.StatefulSetSettings;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.Poller;
import dev.quorate.cli.text.ProgressPrinter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.utils.KubernetesSerialization;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Runs the steps of one command: prints each, skips changes in a dry run, and enforces the timeout.
 */
public final class Steps {
  /** How long Java caches the address of a host name, in servers and in clients. */
  static final Duration DNS_CACHE_TIME = Duration.ofSeconds(30);

  private static final int MAX_ATTEMPTS = 10;

  /** A JSON patch fails with 422 if another writer has just removed a field that it names. */
  private static final List<Integer> CONFLICTS = List.of(HttpURLConnection.HTTP_CONFLICT, 422);

  private final ApiConnection api;
  private final SourcePods servers;
  private final ProgressPrinter printer;
  private final boolean dryRun;
  private final Poller poller;

  /** The command cannot continue now. What it has done so far is safe to leave as it is. */
  public static final class Stopped extends RuntimeException {
    Stopped(String message) {
      super(message, null, false, false);
    }
  }

  public Steps(ApiConnection api, CommandContext context, boolean dryRun, Duration timeout) {
    this.api = api;
    this.servers = new SourcePods(api, context.routes());
    this.printer = new ProgressPrinter(context.out());
    this.dryRun = dryRun;
    this.poller = new Poller(api, printer, timeout);
  }

  public ApiConnection api() {
    return api;
  }

  KubernetesClient client() {
    return api.client();
  }

  SourcePods servers() {
    return servers;
  }

  boolean isDryRun() {
    return dryRun;
  }

  <T extends HasMetadata> Resource<T> resource(Class<T> type, String namespace, String name) {
    return client().resources(type).inNamespace(namespace).withName(name);
  }

  <T extends HasMetadata> Stream<T> list(Class<T> type, String namespace) {
    return list(type, namespace, Map.of());
  }

  <T extends HasMetadata> Stream<T> list(
      Class<T> type, String namespace, Map<String, String> labels) {
    var resources = client().resources(type).inNamespace(namespace);
    return resources.withLabels(labels).list().getItems().stream();
  }

  KubernetesSerialization json() {
    return client().getKubernetesSerialization();
  }

  int clientPort(StatefulSet source) {
    return SourceEnsembleReader.clientPort(StatefulSetSettings.of(client(), source).read());
  }

  /**
   * Patches an object with the changes that the function makes to its current state. Controllers
   * update the status of these objects all the time, so a conflict is retried.
   */
  <T extends HasMetadata> void edit(T object, Consumer<T> change) {
    for (int attempt = 1; ; attempt++) {
      try {
        client().resource(client().resource(object).require()).accept(change);
        return;
      } catch (KubernetesClientException e) {
        if (!CONFLICTS.contains(e.getCode()) || attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  void say(String text) {
    printer.print(text);
  }

  /** Prints the result of the command, which is not true after a dry run. */
  void conclude(String text) {
    say(dryRun ? "This was a dry run. Nothing was changed." : text);
  }

  void change(String description, Runnable change) {
    say((dryRun ? "[dry run] " : "") + description);
    if (!dryRun) {
      change.run();
    }
  }

  /** Runs an {@link #edit} as a step. */
  <T extends HasMetadata> void change(String description, T object, Consumer<T> change) {
    change(description, () -> edit(object, change));
  }

  void delete(HasMetadata object) {
    change(
        "Delete %s %s".formatted(object.getKind(), object.getMetadata().getName()),
        () -> client().resource(object).delete());
  }

  /** Waits until a condition holds. A dry run does not wait. */
  void await(Supplier<Progress> condition) {
    runUntilDone(condition::get);
  }

  void awaitDeletion(Resource<?> resource, String subject) {
    await(() -> resource.get() == null ? DONE : waiting(subject + " is being deleted"));
  }

  /**
   * Repeats a decision, and makes each change that it asks for. After a failed request, the
   * decision is made again from the live state. A dry run does nothing.
   */
  void runUntilDone(Supplier<NextStep> decision) {
    try {
      if (!dryRun && !poller.awaitTrue(() -> take(decision.get()))) {
        throw new Stopped("The timeout has expired. To continue, run the same command again.");
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw new Stopped("Interrupted. To continue, run the same command again.");
    }
  }

  /** Returns whether the command is done after the step. */
  private boolean take(NextStep step) {
    return switch (step) {
      case Progress.Done _ -> true;
      case Progress.Waiting(String reason) -> {
        say("Waiting: " + reason);
        yield false;
      }
      case NextStep.Change(var action, var afterwards) -> {
        action.run();
        yield take(afterwards);
      }
    };
  }
}
