package dev.quorate.cli.adopt.steps;

import static dev.quorate.cli.adopt.steps.Progress.Done.DONE;

import dev.quorate.cli.adopt.AdoptionCheck;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.model.kubernetes.ResourceNames;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;

/** Creates the ZookeeperCluster for a source, and waits until it is adopted or followed. */
public record Start(Steps steps) {

  /**
   * Continues with the cluster if it exists, which lets users apply an edited manifest first.
   *
   * @param source the name that the user has given
   * @param image the image that the user has named for the members of a new cluster, or empty
   * @param check examines the source, given the image of the members
   */
  public void run(
      String source, ResourceNames target, String image, Function<String, AdoptionCheck> check) {
    var existing = Takeover.find(steps, target.namespace(), target.cluster());
    var takeover = existing.orElseGet(() -> create(check.apply(image)));
    if (!takeover.names().cluster().equals(source)
        && takeover.source().filter(place -> place.name().equals(source)).isEmpty()) {
      throw new CommandException(
          "The ZookeeperCluster %s exists, and does not migrate from %s. Choose a different name with --to."
              .formatted(takeover.names().qualifiedName(), source));
    }
    if (takeover.isMigration()) {
      follow(takeover);
    } else if (takeover.names().isAdopted()) {
      existing.ifPresent(_ -> completeCredentials(takeover, check));
      adopt(takeover);
    } else {
      throw new CommandException(
          "The ZookeeperCluster %s exists, and has neither spec.adopt nor spec.migrateFrom. Choose a different name with --to."
              .formatted(takeover.names().qualifiedName()));
    }
  }

  /** A manifest that the user or a GitOps tool has applied names Secrets that it cannot contain. */
  private void completeCredentials(Takeover takeover, Function<String, AdoptionCheck> check) {
    var copies = new CopiedCredentials(steps, takeover.names());
    var cluster = takeover.resource().require();
    if (copies.areMissing(cluster)) {
      var result = check.apply(Objects.requireNonNullElse(cluster.getSpec().image(), ""));
      requireNoBlockers(result);
      copies.createSecrets(result.manifest().credentials());
      copies.createUsers(result.manifest().credentials());
      steps.await(() -> {
        var ready = takeover.readyEvenIfStalled();
        return Takeover.is(ready, Reason.CREDENTIALS_INVALID) ? Takeover.waitingFor(ready) : DONE;
      });
    }
  }

  private static void requireNoBlockers(AdoptionCheck check) {
    if (!check.blockers().isEmpty()) {
      throw new Steps.Stopped(
          "Nothing was changed.\n%s\nFix these problems first:\n- %s"
              .formatted(check.describeRestartSafety(), String.join("\n- ", check.blockers())));
    }
  }

  private Takeover create(AdoptionCheck check) {
    requireNoBlockers(check);
    check.warnings().forEach(warning -> steps.say("Warning: " + warning));
    check.source().unread().forEach(warning -> steps.say("Warning: " + warning));
    var cluster = check.manifest().resource();
    var takeover = Takeover.of(steps, cluster);
    var copies = new CopiedCredentials(steps, takeover.names());
    copies.createSecrets(check.manifest().credentials());
    copies.createUsers(check.manifest().credentials());
    steps.change(
        "Create the ZookeeperCluster %s that kubectl zk adopt check prints"
            .formatted(takeover.names().qualifiedName()),
        () -> steps.client().resource(cluster).create());
    return takeover;
  }

  private void adopt(Takeover takeover) {
    var names = takeover.names();
    Optional.ofNullable(steps.resource(StatefulSet.class, names.namespace(), names.cluster()).get())
        .filter(statefulSet -> !Takeover.isManaged(statefulSet))
        .ifPresent(statefulSet -> new PravegaOwnership(steps, statefulSet).release());
    steps.change("Let the operator restart the members, one at a time", () -> {});
    steps.await(() -> {
      var ready = takeover.ready();
      return Conditions.isTrue(ready)
          ? takeover.progress().findRemainingWork().map(Progress::waiting).orElse(DONE)
          : Takeover.waitingFor(ready);
    });
    steps.conclude(
        "%s is adopted. Check your applications, and then run one of:\n  %s\n  %s"
            .formatted(names.cluster(), takeover.command("finish"), takeover.command("rollback")));
  }

  private void follow(Takeover takeover) {
    if (takeover.names().origin().migration().orElseThrow().forward()) {
      steps.say(
          "spec.migrateFrom.until is Moved, so the cutover has been requested. Next: "
              + takeover.command("cutover"));
      return;
    }
    steps.change("Let the new members copy the data", () -> {});
    steps.await(() -> Takeover.checkFollowing(takeover.ready()));
    new Cutover(steps, takeover).withoutPodNames().redirectClients();
    steps.conclude(
        "The members of %s follow the source and serve clients. Next: %s"
            .formatted(takeover.names().cluster(), takeover.command("cutover")));
  }
}
