package dev.quorate.tenant.znode;

import static dev.quorate.runtime.resource.ResourceRequeueDelays.requeueAfter;
import static dev.quorate.tenant.znode.ZnodeStatusWriter.conditionsOf;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.runtime.resource.StatusReporter;
import dev.quorate.tenant.acl.SubtreeEntry;
import dev.quorate.tenant.acl.UserReferences;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.shared.CascadingDeletionDetector;
import dev.quorate.tenant.shared.OperatorZnodes;
import dev.quorate.tenant.shared.SessionPool;
import dev.quorate.tenant.shared.SuperuserCheck;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.tenant.shared.revocation.RevocationStores;
import dev.quorate.tenant.walk.TreeWalkScheduler;
import dev.quorate.tenant.znode.plan.ZnodeFacts;
import dev.quorate.tenant.znode.plan.ZnodePlan;
import dev.quorate.tenant.znode.plan.ZnodePlanner;
import dev.quorate.tenant.znode.plan.ZnodeReport;
import dev.quorate.tenant.znode.plan.ZnodeStatusRule;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.TreeSession;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Reconciles ZookeeperZnode resources. Each one gets a znode path in the ensemble with ACLs and a
 * quota, and a ConfigMap with connection details. A reconciliation observes, plans, writes and
 * reports. It also repairs the record of revocations, and runs the cleanup of a deleted resource.
 *
 * <p>If a temporary cause prevents that, such as a pause or a failed request, an up-to-date status
 * stays as it is, because applications can still use the path. Every other cause is reported, and
 * so is the loss of the ConfigMap or of a user.
 */
@ControllerConfiguration(
    name = "zookeeperznode",
    fieldManager = Labels.MANAGER,
    triggerReconcilerOnAllEvents = true)
public final class ZnodeReconciler implements Reconciler<ZookeeperZnode> {

  private final EnsembleLookup ensembles;
  private final RevocationStores stores;
  private final UserZnodeIndex index;
  private final TreeWalkScheduler scheduler;
  private final SessionPool sessions;
  private final InstantSource clock;
  private final ZnodeObserver observer;
  private final ZnodeStatusWriter status;

  public ZnodeReconciler(
      EnsembleLookup ensembles,
      RevocationStores stores,
      UserZnodeIndex index,
      TreeWalkScheduler scheduler,
      SessionPool sessions,
      StatusReporter reporter,
      InstantSource clock) {
    this.ensembles = ensembles;
    this.stores = stores;
    this.index = index;
    this.scheduler = scheduler;
    this.sessions = sessions;
    this.clock = clock;
    observer = new ZnodeObserver(ensembles.client(), index, clock);
    status = new ZnodeStatusWriter(reporter, index, clock);
  }

  @Override
  public UpdateControl<ZookeeperZnode> reconcile(
      ZookeeperZnode znode, Context<ZookeeperZnode> context) {
    if (znode.getSpec() == null
        || context.isPrimaryResourceDeleted()
        || (znode.isMarkedForDeletion() && !znode.hasFinalizer(Labels.ZNODE_FINALIZER))) {
      return UpdateControl.noUpdate();
    }
    var lookup = ensembles.find(znode, znode.getSpec().clusterRef());
    if (znode.isMarkedForDeletion()
        && !(lookup instanceof EnsembleLookup.Result.OtherInstallation)) {
      return finalizeDeletion(znode, lookup, context);
    }
    return switch (lookup) {
      case EnsembleLookup.Result.Found(CachedEnsemble ensemble) ->
          synchronize(znode, ensemble, context);
      case EnsembleLookup.Result.Paused(ConditionValue cause) -> {
        var loss = findLostConfigMap(znode, cause, context).or(() -> findDeletedUser(znode, cause));
        yield waitFor(znode, loss.orElse(cause), loss.isEmpty() && isStatusCurrent(znode), context);
      }
      case EnsembleLookup.Result.NotReady(ConditionValue cause) -> {
        boolean isStarting = !ensembles.isCached(znode, znode.getSpec().clusterRef());
        yield waitFor(znode, cause, isStarting && isStatusCurrent(znode), context);
      }
      case EnsembleLookup.Result.Denied(ConditionValue cause) -> {
        markAsRejected(znode);
        yield reportBlocked(znode, cause, context);
      }
      case EnsembleLookup.Result.NotFound(ConditionValue cause) ->
          reportBlocked(znode, cause, context);
      case EnsembleLookup.Result.OtherInstallation _ ->
          requeueAfter(ResourceRequeueDelays.STEADY_STATE);
    };
  }

  private UpdateControl<ZookeeperZnode> synchronize(
      ZookeeperZnode znode, CachedEnsemble ensemble, Context<ZookeeperZnode> context) {
    var blocker = new SuperuserCheck(sessions).findBlocker(ensemble);
    if (blocker.isPresent()) {
      return reportBlocked(znode, blocker.get(), context);
    }
    try (var session = sessions.shared(ensemble)) {
      var facts = observe(znode, ensemble, session);
      return execute(new ZnodePlanner(facts).plan(), facts, session, context);
    } catch (RequestFailedException e) {
      if (e.isRejected()) {
        return reportBlocked(
            znode, ConditionValue.invalidSpec("spec.path: " + e.getMessage()), context);
      }
      var cause =
          ConditionValue.ofFalse(
              Reason.WAITING_FOR_CLUSTER, "a request to the ensemble failed: " + e.getMessage());
      var loss = findLostConfigMap(znode, cause, context);
      boolean isReady =
          StatusConditions.isReady(conditionsOf(znode), znode.getMetadata().getGeneration());
      return waitFor(znode, loss.orElse(cause), loss.isEmpty() && isReady, context);
    }
  }

  /** The record of revocations and its copy in the ensemble first repair each other. */
  private ZnodeFacts observe(ZookeeperZnode znode, CachedEnsemble ensemble, TreeSession session)
      throws RequestFailedException {
    var store = stores.of(ensemble);
    var repaired = new ArrayList<String>();
    var revocations = store.synchronize(new OperatorZnodes(session), repaired::add);
    if (!repaired.isEmpty()) {
      repaired.stream().map(UserIdentity::toResourceId).forEach(index.resources()::requeueUser);
      var text =
          "Secret %s was missing or outdated; the operator restored it from the ensemble's data"
              .formatted(store.secretName());
      status.publish(znode, ClusterEvent.of(Reason.REVOCATIONS_MISSING, text));
    }
    return observer.observe(znode, ensemble, session, revocations);
  }

  private UpdateControl<ZookeeperZnode> execute(
      ZnodePlan plan, ZnodeFacts facts, TreeSession session, Context<ZookeeperZnode> context)
      throws RequestFailedException {
    var znode = facts.znode();
    var writer =
        new SubtreeWriter(
            new SubtreeWriter.Dependencies(observer, index, scheduler, sessions), facts, session);
    var rule = new ZnodeStatusRule(facts);
    return switch (plan) {
      case ZnodePlan.Wait(ConditionValue cause, Duration delay) ->
          isNew(znode)
              ? requeueAfter(delay)
              : waitFor(znode, cause, isStatusCurrent(znode), context);
      case ZnodePlan.Reject(ConditionValue cause) -> {
        markAsRejected(znode);
        yield report(znode, ZnodeReport.blocked(cause, /* isProvisioned= */ false), context);
      }
      case ZnodePlan.Preserve preserve ->
          reportProvisioned(znode, rule.preserved(preserve, writer.preserve(preserve)), context);
      case ZnodePlan.Apply apply ->
          writer
              .apply(apply)
              .map(subtree -> reportProvisioned(znode, rule.applied(apply, subtree), context))
              .orElseGet(() -> requeueAfter(ResourceRequeueDelays.SOON));
    };
  }

  /** While a deletion waits, the subtree is still maintained, so that its users can rotate. */
  private UpdateControl<ZookeeperZnode> finalizeDeletion(
      ZookeeperZnode znode, EnsembleLookup.Result lookup, Context<ZookeeperZnode> context) {
    // If the CRD or the namespace is being deleted too, that takes a moment to become visible.
    if (ZnodeFinalizer.deletesData(znode)
        && CascadingDeletionDetector.isTooRecent(znode, clock.instant())) {
      return requeueAfter(ResourceRequeueDelays.SOON);
    }
    var blocker = new ZnodeFinalizer(observer, sessions).cleanUpAndRelease(znode, lookup, context);
    if (blocker.isEmpty()) {
      return UpdateControl.noUpdate();
    }
    if (lookup instanceof EnsembleLookup.Result.Found(CachedEnsemble ensemble)) {
      try (var session = sessions.shared(ensemble)) {
        var facts = observe(znode, ensemble, session);
        return execute(new ZnodePlanner(facts).reject(blocker.get()), facts, session, context);
      } catch (RequestFailedException _) {
        // The next reconciliation retries the update. The deletion still waits for the same reason.
      }
    }
    return reportBlocked(znode, blocker.get(), context);
  }

  /** A resource without a path must not delay the password rotation of the users that it names. */
  private void markAsRejected(ZookeeperZnode znode) {
    scheduler.stop(ResourceID.fromResource(znode));
    index.putSubtree(znode, SubtreeEntry.NONE);
  }

  /** Drops what is in memory about a deleted resource. */
  public void forget(ResourceID znode) {
    scheduler.stop(znode);
    status.forget(znode);
    index.removeZnode(znode, clock.instant());
  }

  private Optional<ConditionValue> findLostConfigMap(
      ZookeeperZnode znode, ConditionValue cause, Context<ZookeeperZnode> context) {
    boolean isLost =
        ZnodePath.wasProvisioned(znode)
            && context.getSecondaryResources(ConfigMap.class).isEmpty()
            && observer.readConfigMap(znode).current().isEmpty();
    return isLost
        ? Optional.of(OwnedObjectMetadata.withMissingObject("ConfigMap", znode, cause))
        : Optional.empty();
  }

  /** The ACLs of a paused ensemble do not change, even if the deletion has revoked the user. */
  private Optional<ConditionValue> findDeletedUser(ZookeeperZnode znode, ConditionValue cause) {
    if (!ZnodePath.wasProvisioned(znode)) {
      return Optional.empty();
    }
    return UserReferences.all(znode).stream()
        .filter(index.resources()::isDeleted)
        .map(user ->
            "ZookeeperUser %s does not exist, but its credentials may still work: %s"
                .formatted(EnsembleLookup.format(user), cause.message()))
        .map(text -> ConditionValue.ofFalse(Reason.USER_MISSING, text))
        .findFirst();
  }

  /** The users that a new resource names are often applied together with it. */
  private boolean isNew(ZookeeperZnode znode) {
    var created = Instant.parse(znode.getMetadata().getCreationTimestamp());
    return clock.instant().isBefore(created.plus(ResourceRequeueDelays.WHILE_WAITING));
  }

  private static boolean isStatusCurrent(ZookeeperZnode znode) {
    return StatusConditions.hasObservedGeneration(
        conditionsOf(znode), znode.getMetadata().getGeneration());
  }

  private UpdateControl<ZookeeperZnode> waitFor(
      ZookeeperZnode znode,
      ConditionValue cause,
      boolean keepsStatus,
      Context<ZookeeperZnode> context) {
    return keepsStatus
        ? requeueAfter(ResourceRequeueDelays.WHILE_WAITING)
        : reportBlocked(znode, cause, context);
  }

  /** A path that was provisioned stays provisioned. */
  private UpdateControl<ZookeeperZnode> reportBlocked(
      ZookeeperZnode znode, ConditionValue cause, Context<ZookeeperZnode> context) {
    return report(znode, ZnodeReport.blocked(cause, ZnodePath.wasProvisioned(znode)), context);
  }

  /** Also updates the finalizer, which only a resource with a path needs. */
  private UpdateControl<ZookeeperZnode> reportProvisioned(
      ZookeeperZnode znode, ZnodeReport report, Context<ZookeeperZnode> context) {
    if (!znode.isMarkedForDeletion()) {
      ZnodeFinalizer.updateFinalizer(znode, context);
    }
    return report(znode, report, context);
  }

  private UpdateControl<ZookeeperZnode> report(
      ZookeeperZnode znode, ZnodeReport report, Context<ZookeeperZnode> context) {
    status.write(znode, report, context);
    return requeueAfter(report.delay());
  }

  /** Watches the ConfigMaps, so that a deleted or edited ConfigMap is rewritten immediately. */
  @Override
  public List<EventSource<?, ZookeeperZnode>> prepareEventSources(
      EventSourceContext<ZookeeperZnode> context) {
    return List.of(OwnedObjectMetadata.eventSource(ConfigMap.class, Labels.ZNODE, context));
  }
}
