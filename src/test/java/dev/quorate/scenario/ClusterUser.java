package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.scenario.campaign.CampaignPlatform;
import dev.quorate.testing.EnsembleObjects;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.PodAnnotation;
import dev.quorate.testing.ReportedStatus;
import io.fabric8.kubernetes.api.model.events.v1.Event;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * A user with all permissions in the client's namespace, who writes resources and reads their
 * status.
 */
public final class ClusterUser {
  private final KubernetesClient client;
  private final Supplier<String> diagnostics;
  private final UnaryOperator<String> adaptManifest;

  /**
   * @param diagnostics the text to add to the failure if a wait times out
   */
  ClusterUser(KubernetesClient client, Supplier<String> diagnostics) {
    this(client, diagnostics, UnaryOperator.identity());
  }

  public ClusterUser(CampaignPlatform platform) {
    this(platform.client(), platform::diagnostics, platform::adapt);
  }

  private ClusterUser(
      KubernetesClient client, Supplier<String> diagnostics, UnaryOperator<String> adaptManifest) {
    this.client = client;
    this.diagnostics = diagnostics;
    this.adaptManifest = adaptManifest;
  }

  /** Applies a resource as {@code kubectl apply --server-side} does. */
  public void apply(String yaml) {
    client
        .resource(adaptManifest.apply(yaml))
        .fieldManager("user")
        .forceConflicts()
        .serverSideApply();
  }

  /**
   * Updates a resource that was read before, as {@code kubectl edit} and {@code kubectl replace}
   * do.
   */
  void replace(ZookeeperCluster resource) {
    client.resource(resource).update();
  }

  public Resource<ZookeeperCluster> resource(String name) {
    return client.resources(ZookeeperCluster.class).withName(name);
  }

  public Optional<ZookeeperClusterStatus> status(String name) {
    return Optional.ofNullable(resource(name).get()).map(ZookeeperCluster::getStatus);
  }

  private ReportedStatus reportedStatus(String name) {
    return ReportedStatus.of(resource(name).get());
  }

  /** Returns the condition as {@code True EnsembleReady}, or an empty string if it is missing. */
  public String condition(String name, String type) {
    return reportedStatus(name).condition(type);
  }

  /** Returns all conditions as {@code Ready=True EnsembleReady}. */
  public List<String> conditions(String name) {
    return reportedStatus(name).conditions().stream()
        .map(c -> "%s=%s %s".formatted(c.type(), c.status(), c.reason()))
        .toList();
  }

  public String message(String name, String type) {
    return reportedStatus(name).message(type);
  }

  /** Returns the leader changes, newest first, as {@code from -> to in epoch: cause}. */
  public List<String> leaderHistory(String name) {
    return ReportedStatus.leaderHistory(status(name).orElseThrow());
  }

  /** Returns the reasons of the events about a cluster. */
  public List<String> eventReasons(String name) {
    return client.events().v1().events().list().getItems().stream()
        .filter(e -> Objects.equals(e.getRegarding().getName(), name))
        .filter(e -> Objects.equals(e.getRegarding().getKind(), "ZookeeperCluster"))
        .map(Event::getReason)
        .toList();
  }

  /** Waits for events. An event is recorded after the status that it refers to. */
  public void awaitEvents(String name, String... reasons) {
    Eventually.passes(() -> assertThat(eventReasons(name)).contains(reasons), diagnostics);
  }

  /**
   * Waits until the cluster is Ready for its current generation and the members confirm that. The
   * status alone is not enough: it is stale right after a failure, and the leader counts a follower
   * shortly before that follower serves clients.
   */
  public void awaitReady(String name) {
    var liveMembers = new MemberQueries(client, name);
    Eventually.holds(
        name + " is Ready",
        () -> isReady(name) && liveMembers.areAllVotersSynced() && liveMembers.allServe(),
        diagnostics);
  }

  /** Waits until a condition has a value such as {@code False RepairFailed}. */
  public void awaitCondition(String name, String type, String value) {
    Eventually.passes(
        () -> assertThat(condition(name, type)).as(type).isEqualTo(value), diagnostics);
  }

  public boolean isReady(String name) {
    return reportedStatus(name).isReady();
  }

  /** Annotates the cluster as {@code kubectl annotate --overwrite} does. */
  public void annotate(String name, String key, String value) {
    resource(name)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}".formatted(key, value));
  }

  /** Uses a merge patch, which cannot conflict with a status update of the operator. */
  public void removeAnnotation(String name, String key) {
    resource(name)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"%s\":null}}}".formatted(key));
  }

  /** Annotates a pod as {@code kubectl annotate pod} does. */
  public void annotatePod(String pod, String key, String value) {
    PodAnnotation.write(client, pod, key, value);
  }

  /** Deletes the cluster and waits until only its retained objects are left. */
  public void delete(String name) {
    resource(name).delete();
    Eventually.holds(
        name + " is gone",
        () -> new EnsembleObjects(client, name).hasOnlyRetainedObjectsLeft(),
        diagnostics);
  }
}
