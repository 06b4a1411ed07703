package dev.quorate.ensemble.retention;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.retention.PvcOwners.Snapshot;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.Role;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.net.HttpURLConnection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Puts {@code retention.whenDeleted} into effect, as {@link PvcOwners} decides. It needs no plan,
 * because a change to {@code Retain} must apply in every state of the ensemble (decision 75). The
 * caches only show whether there is something to do; every write follows an uncached read (I15).
 *
 * <p>The deletion protection cannot see the PVCs, so it reads {@code status.deletesPvcsOf}. That
 * field names a role before the resource owns one of its PVCs, and until it owns none.
 */
public final class RetentionStep {
  /** Kubernetes updates the same PVCs after a change of the StatefulSet's policy. */
  private static final int MAX_ATTEMPTS = 5;

  private final ZookeeperCluster cluster;
  private final ResourceNames names;
  private final Context<ZookeeperCluster> context;
  private final List<Rejection> rejections = new ArrayList<>();

  private record Rejection(String request, KubernetesClientException cause) {
    boolean isConflict() {
      return cause.getCode() == HttpURLConnection.HTTP_CONFLICT
          || cause.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
    }
  }

  public RetentionStep(
      ZookeeperCluster cluster, ResourceNames names, Context<ZookeeperCluster> context) {
    this.cluster = cluster;
    this.names = names;
    this.context = context;
  }

  /** Applies a change to {@code Retain}, and maintains a {@code Delete} that is in effect. */
  public void runInEveryState() {
    run(false);
  }

  /** Also applies a change to {@code Delete}. */
  public void runForAppliedSpec() {
    run(true);
  }

  /** Returns why the retention is not in effect; empty if no request was rejected. */
  public Optional<Blocker> findBlocker() {
    return rejections.stream()
        .findFirst()
        .map(rejection ->
            Blocker.of(
                Reason.API_REFUSED,
                "retention.whenDeleted is not in effect, because the operator cannot %s: %s"
                    .formatted(rejection.request(), ApiRejection.message(rejection.cause()))));
  }

  private void run(boolean isSpecApplied) {
    if (isUpToDate(readCached(), isSpecApplied)) {
      return;
    }
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      rejections.clear();
      send(
          "read the PVCs and their owners",
          () -> read().ifPresent(snapshot -> update(snapshot, isSpecApplied)));
      if (rejections.stream().noneMatch(Rejection::isConflict)) {
        return;
      }
    }
  }

  private boolean isUpToDate(Snapshot snapshot, boolean isSpecApplied) {
    var roles = ownersByRole(snapshot, isSpecApplied);
    return labels(roles, PvcOwners::shouldDelete).equals(snapshot.recordedRoles())
        && roles.stream()
            .allMatch(owners ->
                owners.findDeletingStatefulSet().isEmpty() && owners.findOutdatedPvcs().isEmpty());
  }

  private void update(Snapshot snapshot, boolean isSpecApplied) {
    var roles = ownersByRole(snapshot, isSpecApplied);
    var before = labels(roles, owners -> owners.shouldDelete() || owners.mayDeleteNow());
    boolean isRecorded =
        before.equals(snapshot.recordedRoles()) || record(snapshot.cluster(), before);
    List<String> after = new ArrayList<>(before);
    for (var owners : roles) {
      if (owners.shouldDelete()) {
        if (retainInStatefulSet(owners) && isRecorded) {
          updatePvcs(owners);
        }
      } else if (retainInStatefulSet(owners) && updatePvcs(owners)) {
        after.remove(owners.role().label());
      }
    }
    if (!after.equals(before)) {
      record(snapshot.cluster(), after);
    }
  }

  /** Comes before the PVCs, because Kubernetes would make the StatefulSet their owner again. */
  private boolean retainInStatefulSet(PvcOwners owners) {
    return owners
        .findDeletingStatefulSet()
        .map(set -> patch(set, "spec.persistentVolumeClaimRetentionPolicy.whenDeleted", "Retain"))
        .orElse(true);
  }

  private boolean updatePvcs(PvcOwners owners) {
    boolean areAllUpdated = true;
    for (var pvc : owners.findOutdatedPvcs()) {
      areAllUpdated &= patch(pvc, "metadata.ownerReferences", owners.desiredOwners(pvc));
    }
    return areAllUpdated;
  }

  private boolean patch(HasMetadata object, String field, Object value) {
    return send(
        "update %s %s".formatted(object.getKind(), object.getMetadata().getName()),
        () -> writer().mergePatch(object, MergePatch.ifUnchanged(object).with(field, value)));
  }

  /** Fails if the resource has changed since it was read. */
  private boolean record(ZookeeperCluster current, List<String> roles) {
    var status = JsonNodeFactory.instance.objectNode();
    status.putPOJO("deletesPvcsOf", roles.isEmpty() ? null : roles);
    return send("update status.deletesPvcsOf", () -> writer().mergeStatus(current, status));
  }

  /** A rejection stops neither the other requests nor the reconciliation. */
  private boolean send(String description, Runnable request) {
    try {
      request.run();
      return true;
    } catch (KubernetesClientException e) {
      rejections.add(new Rejection(description, e));
      return false;
    }
  }

  private Snapshot readCached() {
    return new Snapshot(
        cluster,
        names,
        context.getSecondaryResourcesAsStream(StatefulSet.class).toList(),
        context.getSecondaryResourcesAsStream(PersistentVolumeClaim.class).toList());
  }

  /**
   * Reads the resource last, so that its spec is as recent as possible. Returns empty if it is
   * being deleted, because a new owner reference would defeat {@code --cascade=orphan}.
   */
  private Optional<Snapshot> read() {
    var client = context.getClient();
    var statefulSets =
        client
            .apps()
            .statefulSets()
            .inNamespace(names.namespace())
            .withLabels(Labels.clusterSelector(names.cluster()))
            .list()
            .getItems();
    var pvcs = client.persistentVolumeClaims().inNamespace(names.namespace()).list().getItems();
    return Optional.ofNullable(client.resource(cluster).get())
        .filter(current -> current.getMetadata().getUid().equals(cluster.getMetadata().getUid()))
        .filter(current -> !current.isMarkedForDeletion())
        .map(current -> new Snapshot(current, names, statefulSets, pvcs));
  }

  /** The uncached read can show a newer spec, which may be paused or invalid. */
  private List<PvcOwners> ownersByRole(Snapshot snapshot, boolean isSpecApplied) {
    boolean isSameSpec =
        cluster
            .getMetadata()
            .getGeneration()
            .equals(snapshot.cluster().getMetadata().getGeneration());
    return Stream.of(Role.values())
        .map(role -> new PvcOwners(role, snapshot, isSpecApplied && isSameSpec))
        .toList();
  }

  private static List<String> labels(List<PvcOwners> roles, Predicate<PvcOwners> filter) {
    return roles.stream().filter(filter).map(owners -> owners.role().label()).toList();
  }

  private ObjectWriter writer() {
    return new ObjectWriter(context.getClient());
  }
}
