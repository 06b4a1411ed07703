package dev.quorate.cli.command;

import dev.quorate.api.Condition;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ChangeProgress;
import dev.quorate.cli.cluster.ClusterFinder;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.Poller;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.ProgressPrinter;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Waits until the operator has finished a change, and prints the progress. Create the waiter before
 * sending a request: it notes the objects that the request replaces, and fails at once if a
 * permission is missing.
 */
public final class ChangeWaiter {
  private final ApiConnection apiConnection;
  private final CommandContext context;
  private final ProgressPrinter printer;
  private final String name;
  private final ChangeProgress before;
  private Function<ChangeProgress, Stream<? extends HasMetadata>> replacedObjects =
      _ -> Stream.empty();
  private List<String> previousUids = List.of();
  private Optional<Condition> previousStall = Optional.empty();
  private boolean staysRequested = true;

  /** Creates a waiter for the changes that have already been requested. */
  public ChangeWaiter(ApiConnection apiConnection, CommandContext context, String name) {
    this.apiConnection = apiConnection;
    this.context = context;
    this.printer = new ProgressPrinter(context.out());
    this.name = name;
    this.before = read();
  }

  public ChangeWaiter expectingNewPods() {
    return expectingNew(progress -> progress.pods().stream());
  }

  public ChangeWaiter expectingNewPod(String pod) {
    return expectingNew(progress -> named(pod, progress.pods()));
  }

  /** The command withdraws a replacement that fails, and reports that itself. */
  public ChangeWaiter expectingNewPodAndVolume(String pod) {
    staysRequested = false;
    var pvcs = apiConnection.resources(PersistentVolumeClaim.class);
    return expectingNew(progress ->
        Stream.concat(
            named(pod, progress.pods()),
            named(
                MemberMount.DATA.volume() + "-" + pod,
                pvcs.withLabel(Labels.CLUSTER, name).list().getItems())));
  }

  private static Stream<? extends HasMetadata> named(
      String name, List<? extends HasMetadata> objects) {
    return objects.stream().filter(object -> name.equals(object.getMetadata().getName()));
  }

  /** The request may be the remedy for a stalled ensemble, so an existing stall is no failure. */
  private ChangeWaiter expectingNew(
      Function<ChangeProgress, Stream<? extends HasMetadata>> objects) {
    replacedObjects = objects;
    previousUids = uids(before);
    previousStall = before.findLastStall();
    return this;
  }

  private List<String> uids(ChangeProgress progress) {
    return replacedObjects.apply(progress).map(object -> object.getMetadata().getUid()).toList();
  }

  private ChangeProgress read() {
    var selector = Labels.clusterSelector(name);
    // Read the resource last: a pod that has changed is then never paired with an older status.
    var statefulSets = apiConnection.resources(StatefulSet.class).withLabels(selector).list();
    var pods = apiConnection.pods().withLabels(selector).withLabel(Labels.ROLE).list();
    return new ChangeProgress(
        new ClusterFinder(apiConnection).require(name), pods.getItems(), statefulSets.getItems());
  }

  /** Returns the exit code. This method never withdraws a request. */
  public int await(Duration timeout) throws InterruptedException {
    return new Poller(apiConnection, printer, timeout)
        .awaitWatching(name, this::tryCheck)
        .orElseGet(() ->
            fail(
                "The timeout has expired, and the change is not finished."
                    + (staysRequested ? " It is still requested." : "")));
  }

  private Optional<Integer> tryCheck() {
    try {
      return check(read());
    } catch (CommandException e) {
      return Optional.of(fail(e.getMessage()));
    }
  }

  private Optional<Integer> check(ChangeProgress progress) {
    if (hasFinishedDespitePreviousStall(progress)) {
      printer.print(
          "The request is finished. %s is still stalled: %s."
              .formatted(
                  name, ChangeProgress.describe(progress.findStalledOrPaused().orElseThrow())));
      return Optional.of(ExitCode.OK);
    }
    var stalledOrPaused =
        progress.findStalledOrPaused().filter(condition -> !isPreviousStall(condition));
    if (stalledOrPaused.isPresent()) {
      return Optional.of(
          fail(
              "The change cannot finish%s. %s."
                  .formatted(
                      staysRequested ? ", but it is still requested" : "",
                      ChangeProgress.describe(stalledOrPaused.get()))));
    }
    var remainingWork = progress.findRemainingWork();
    if (remainingWork.isPresent()) {
      printer.print("Waiting: " + remainingWork.get());
      return Optional.empty();
    }
    if (!Collections.disjoint(previousUids, uids(progress))) {
      return Optional.of(fail("The request was canceled before the operator had finished it."));
    }
    printer.print("%s is ready, and no change is pending.".formatted(name));
    return Optional.of(ExitCode.OK);
  }

  /** For example, a new StorageClass stalls the ensemble until the last member is replaced. */
  private boolean hasFinishedDespitePreviousStall(ChangeProgress progress) {
    return previousStall.isPresent()
        && progress
            .findStalledOrPaused()
            .map(Condition::reason)
            .equals(previousStall.map(Condition::reason))
        && progress.areMembersSettled()
        && Collections.disjoint(previousUids, uids(progress));
  }

  private boolean isPreviousStall(Condition condition) {
    return previousStall
        .filter(stall -> stall.type().equals(condition.type()))
        .filter(stall -> stall.lastTransitionTime().equals(condition.lastTransitionTime()))
        .isPresent();
  }

  private int fail(String message) {
    context.err().println(message);
    context
        .err()
        .println("For details: " + new CommandHints(apiConnection.namespace(), name).doctor());
    context.err().flush();
    return ExitCode.PROBLEMS;
  }
}
