package dev.quorate.cli.adopt.steps;

import static dev.quorate.cli.adopt.steps.Progress.Done.DONE;
import static dev.quorate.cli.adopt.steps.Progress.waiting;

import dev.quorate.api.Condition;
import dev.quorate.api.MigrationGoal;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.cli.adopt.source.SourceHost;
import dev.quorate.cli.cluster.ChangeProgress;
import dev.quorate.cli.cluster.ClusterFinder;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.validation.OriginMapper;
import dev.quorate.model.Reason;
import dev.quorate.model.SourceRequest;
import dev.quorate.model.kubernetes.ConditionType;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.ServerLine;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A ZookeeperCluster that adopts a source or migrates from it, and what the operator reports about
 * it.
 */
public record Takeover(Steps steps, ResourceNames names) {

  /** The place of the source's StatefulSet. It does not exist if the source runs elsewhere. */
  record Source(String namespace, String name) {}

  static Takeover of(Steps steps, ZookeeperCluster cluster) {
    var metadata = cluster.getMetadata();
    return new Takeover(
        steps,
        new ResourceNames(
            metadata.getNamespace(),
            metadata.getName(),
            clusterDomain(cluster),
            OriginMapper.toOrigin(cluster.getSpec())));
  }

  /**
   * Finds the cluster with this name, or else the one that migrates from the StatefulSet with it.
   */
  public static Optional<Takeover> find(Steps steps, String namespace, String name) {
    var all =
        steps.list(ZookeeperCluster.class, namespace).map(cluster -> of(steps, cluster)).toList();
    return Stream.concat(
            all.stream().filter(takeover -> takeover.names().cluster().equals(name)),
            all.stream()
                .filter(
                    takeover -> takeover.source().equals(Optional.of(new Source(namespace, name)))))
        .findFirst();
  }

  /**
   * Like {@link #find} in the command's namespace, but fails with a list of the existing clusters.
   */
  public static Takeover require(Steps steps, String name) {
    return find(steps, steps.api().namespace(), name)
        .orElseGet(() -> of(steps, new ClusterFinder(steps.api()).require(name)));
  }

  /** Returns an empty text until the operator has reported an address. */
  private static String clusterDomain(ZookeeperCluster cluster) {
    return Optional.ofNullable(cluster.getStatus())
        .map(status -> status.endpoint())
        .orElse("")
        .replaceAll("^.*?\\.svc\\.|:\\d+$", "");
  }

  public boolean isMigration() {
    return names.origin().migration().isPresent();
  }

  List<ServerLine> sourceServers() {
    return names.origin().migration().map(migration -> migration.servers()).orElse(List.of());
  }

  Optional<Source> source() {
    return sourceServers().stream()
        .limit(1)
        .flatMap(server -> SourceHost.parse(server.host()).stream())
        .filter(host ->
            host.clusterDomain().isEmpty()
                || names.clusterDomain().isEmpty()
                || host.clusterDomain().equals(names.clusterDomain()))
        .map(host -> new Source(host.namespace(), host.statefulSet()))
        .findFirst();
  }

  /**
   * Returns the source's StatefulSet, unless the source runs elsewhere or Quorate manages it. An
   * external host such as zk-1.example.com looks like a pod in a namespace that the user may not
   * read, so a source that cannot be read may count as external.
   */
  Optional<StatefulSet> sourceStatefulSet() {
    return readSourceStatefulSet().ifKnown().flatMap(set -> set);
  }

  /** Tells the user if the source counts as external only because it cannot be read. */
  void reportUnreadableSource() {
    if (readSourceStatefulSet() instanceof Probed.Unknown<?>(String reason)) {
      steps.say("The source is treated as external, because %s.".formatted(reason));
    }
  }

  /** Like {@link #sourceStatefulSet}, but unknown if the source may or may not be external. */
  Probed<Optional<StatefulSet>> readSourceStatefulSet() {
    try {
      return Probed.known(
          source()
              .map(
                  place -> steps.resource(StatefulSet.class, place.namespace(), place.name()).get())
              .filter(set -> !isManaged(set)));
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN
          || sourceServers().getFirst().host().contains(".svc")) {
        throw e;
      }
      var place = source().orElseThrow();
      return Probed.unknown(
          "you may not read StatefulSet %s in namespace %s"
              .formatted(place.name(), place.namespace()));
    }
  }

  /** Queries each voter that the spec asks for, because the status may be old. */
  Progress checkVotersServe() {
    return checkServing(
        names.namespace(),
        names.votersStatefulSet(),
        Objects.requireNonNullElse(resource().require().getSpec().replicas(), 3),
        ServerLine.CLIENT_PORT);
  }

  /** Checks that the first {@code count} pods of a StatefulSet serve. */
  Progress checkServing(String namespace, String set, int count, int port) {
    for (int n = 0; n < count; n++) {
      var pod = steps.resource(Pod.class, namespace, set + "-" + n).get();
      if (steps.servers().mode(pod, port) instanceof Probed.Unknown<?>(String reason)) {
        return waiting("%s-%d is not serving: %s".formatted(set, n, reason));
      }
    }
    return DONE;
  }

  static boolean isManaged(StatefulSet statefulSet) {
    return Labels.MANAGER.equals(statefulSet.getMetadata().getLabels().get(Labels.MANAGED_BY));
  }

  Resource<ZookeeperCluster> resource() {
    return steps.resource(ZookeeperCluster.class, names.namespace(), names.cluster());
  }

  void setGoal(String goal) {
    steps.change(
        "Set spec.migrateFrom.until to " + goal,
        () -> patch(MergePatch.of("spec.migrateFrom.until", goal)));
  }

  void patch(MergePatch patch) {
    resource().patch(PatchContext.of(PatchType.JSON_MERGE), patch.toJson());
  }

  List<Pod> memberPods() {
    return steps
        .list(Pod.class, names.namespace(), Labels.clusterSelector(names.cluster()))
        .filter(pod -> pod.getMetadata().getLabels().containsKey(Labels.ROLE))
        .toList();
  }

  ChangeProgress progress() {
    var pods = memberPods();
    var cluster = resource().get();
    if (cluster == null) {
      throw new CommandException(
          "The ZookeeperCluster %s was deleted.".formatted(names.qualifiedName()));
    }
    return new ChangeProgress(cluster, pods, List.of());
  }

  /** Returns the Ready condition for the current spec. Fails if waiting longer cannot help. */
  Condition ready() {
    var progress = progress();
    progress
        .findStalledOrPaused()
        .filter(
            condition -> !is(condition, Reason.ADOPTION_HELD) && !is(condition, Reason.MOVE_HELD))
        .ifPresent(condition -> {
          throw new Steps.Stopped(
              "The operator cannot continue. %s. For details: %s"
                  .formatted(ChangeProgress.describe(condition), hints().doctor()));
        });
    return readyIn(progress);
  }

  /** Returns the Ready condition for the current spec, also of a stalled ensemble. */
  Condition readyEvenIfStalled() {
    return readyIn(progress());
  }

  private static Condition readyIn(ChangeProgress progress) {
    return progress
        .condition(ConditionType.READY)
        .orElse(
            new Condition(
                ConditionType.READY.text(),
                "Unknown",
                "Pending",
                "the operator has not reconciled the current spec yet",
                null,
                null));
  }

  /** Returns what the operator needs from a source server for the current spec. */
  Optional<SourceRequest> findSourceRequest() {
    var progress = progress();
    return progress
        .condition(ConditionType.READY)
        .filter(ready -> is(ready, Reason.MOVE_HELD) || is(ready, Reason.MOVING))
        .flatMap(_ ->
            Stream.ofNullable(progress.resource().getStatus().blocked())
                .flatMap(List::stream)
                .flatMap(blocked -> Stream.ofNullable(blocked.sourceServer()))
                .findFirst())
        .flatMap(server ->
            SourceRequest.of(server.action(), server.host(), Boolean.TRUE.equals(server.last())));
  }

  /** Stops the command if someone has reversed the direction of the migration that it has set. */
  void requireGoal(MigrationGoal goal) {
    var migration = progress().resource().getSpec().migrateFrom();
    if (migration != null
        && Objects.requireNonNullElse(migration.until(), MigrationGoal.FOLLOWING) != goal) {
      throw new Steps.Stopped(
          "Something else has changed spec.migrateFrom.until, so the command ends without stopping or starting another server. If a GitOps tool"
              + " applies the ZookeeperCluster, remove that field from its manifest. Then run the same command again.");
    }
  }

  static Progress waitingFor(Condition condition) {
    return waiting(ChangeProgress.describe(condition));
  }

  static Progress checkFollowing(Condition ready) {
    return is(ready, Reason.FOLLOWING_SOURCE) ? DONE : waitingFor(ready);
  }

  static boolean is(Condition condition, Reason reason) {
    return reason.text().equals(condition.reason());
  }

  CommandHints hints() {
    return new CommandHints(names.namespace(), names.cluster());
  }

  /** Returns the command line of an {@code adopt} subcommand for this cluster. */
  String command(String subcommand) {
    return hints().command("adopt " + subcommand);
  }
}
