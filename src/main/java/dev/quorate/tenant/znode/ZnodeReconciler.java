package dev.quorate.tenant.znode;

import static dev.quorate.runtime.resource.ResourceRequeueDelays.requeueAfter;

import dev.quorate.api.Condition;
import dev.quorate.api.ZnodeProtection;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.api.ZookeeperZnodeStatus;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.runtime.resource.StatusReporter;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.shared.CascadingDeletionDetector;
import dev.quorate.tenant.shared.SuperuserCheck;
import dev.quorate.tenant.znode.SubtreeSynchronizer.Result;
import dev.quorate.zookeeper.session.RequestFailedException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reconciles ZookeeperZnode resources. Each one gets a znode path in the ensemble with ACLs and a
 * quota, and a ConfigMap with connection details.
 */
@ControllerConfiguration(
    name = "zookeeperznode",
    fieldManager = Labels.MANAGER,
    triggerReconcilerOnAllEvents = true)
public record ZnodeReconciler(
    EnsembleLookup ensembles,
    SubtreeSynchronizer synchronizer,
    ZnodeFinalizer finalizer,
    SuperuserCheck superuser,
    StatusReporter statusReporter,
    InstantSource clock)
    implements Reconciler<ZookeeperZnode> {
  private static final String PROTECTED = "Protected";

  @Override
  public UpdateControl<ZookeeperZnode> reconcile(
      ZookeeperZnode znode, Context<ZookeeperZnode> context) {
    if (znode.getSpec() == null || context.isPrimaryResourceDeleted()) {
      return UpdateControl.noUpdate();
    }
    if (znode.isMarkedForDeletion()) {
      return finalizeDeletion(znode, context);
    }
    return switch (ensembles.find(znode, znode.getSpec().clusterRef())) {
      case EnsembleLookup.Result.Found(CachedEnsemble ensemble) ->
          superuser
              .findBlocker(ensemble)
              .map(blocker -> reject(znode, blocker, context))
              .orElseGet(() -> synchronize(znode, ensemble, context));
      case EnsembleLookup.Result.Paused(ConditionValue condition) ->
          reportLostConfigMap(znode, condition, context)
              .or(() -> reportDeletedUser(znode, condition, context))
              .orElseGet(() -> keepStatusIfCurrent(znode, condition, context));
      case EnsembleLookup.Result.NotReady(ConditionValue condition)
          when !ensembles.isCached(znode, znode.getSpec().clusterRef()) ->
          keepStatusIfCurrent(znode, condition, context);

      case EnsembleLookup.Result.Denied(ConditionValue condition) -> {
        synchronizer.recordAccessDenied(znode);
        yield reject(znode, condition, context);
      }
      case EnsembleLookup.Result.Unavailable cause -> reject(znode, cause.condition(), context);
      case EnsembleLookup.Result.OtherInstallation _ ->
          requeueAfter(ResourceRequeueDelays.STEADY_STATE);
    };
  }

  /**
   * Handles a deletion. While the deletion is blocked, the subtree is still maintained, so that its
   * users can rotate their credentials.
   */
  private UpdateControl<ZookeeperZnode> finalizeDeletion(
      ZookeeperZnode znode, Context<ZookeeperZnode> context) {
    if (!znode.hasFinalizer(Labels.ZNODE_FINALIZER)) {
      return UpdateControl.noUpdate();
    }
    if (ZnodeFinalizer.deletesData(znode)
        && CascadingDeletionDetector.isTooRecent(znode, clock.instant())) {
      return requeueAfter(ResourceRequeueDelays.SOON);
    }
    var lookup = ensembles.find(znode, znode.getSpec().clusterRef());
    if (lookup instanceof EnsembleLookup.Result.OtherInstallation) {
      return requeueAfter(ResourceRequeueDelays.STEADY_STATE);
    }
    return finalizer
        .cleanUpAndRelease(znode, lookup, context)
        .map(condition ->
            lookup instanceof EnsembleLookup.Result.Found(CachedEnsemble ensemble)
                ? report(znode, synchronizer.reject(znode, ensemble, condition), context)
                : reject(znode, condition, context))
        .orElseGet(UpdateControl::noUpdate);
  }

  private UpdateControl<ZookeeperZnode> synchronize(
      ZookeeperZnode znode, CachedEnsemble ensemble, Context<ZookeeperZnode> context) {
    try {
      var result = synchronizer.synchronize(znode, ensemble);
      if (result.isPremature()) {
        return isRecentlyCreated(znode)
            ? requeueAfter(result.requeueDelay())
            : keepStatusIfCurrent(znode, result.ready(), context);
      }
      if (result.isProvisioned()) {
        ZnodeFinalizer.updateFinalizer(znode, context);
      }
      return report(znode, result, context);
    } catch (RequestFailedException e) {
      if (e.isRejected()) {
        return reject(znode, ConditionValue.invalidSpec("spec.path: " + e.getMessage()), context);
      }
      var failure =
          ConditionValue.ofFalse(
              Reason.WAITING_FOR_CLUSTER, "a request to the ensemble failed: " + e.getMessage());
      return reportLostConfigMap(znode, failure, context)
          .orElseGet(() ->
              wasReady(znode)
                  ? requeueAfter(ResourceRequeueDelays.WHILE_WAITING)
                  : reject(znode, failure, context));
    }
  }

  /** Returns empty unless the ConfigMap of a provisioned subtree was deleted. */
  private Optional<UpdateControl<ZookeeperZnode>> reportLostConfigMap(
      ZookeeperZnode znode, ConditionValue blocker, Context<ZookeeperZnode> context) {
    boolean isLost =
        ZnodePath.wasProvisioned(znode)
            && context.getSecondaryResources(ConfigMap.class).isEmpty()
            && synchronizer.configMaps().read(znode).configMap() == null;
    return isLost
        ? Optional.of(
            reject(
                znode, OwnedObjectMetadata.withMissingObject("ConfigMap", znode, blocker), context))
        : Optional.empty();
  }

  /** The ACLs of a paused ensemble do not change, even if the deletion has revoked the user. */
  private Optional<UpdateControl<ZookeeperZnode>> reportDeletedUser(
      ZookeeperZnode znode, ConditionValue blocker, Context<ZookeeperZnode> context) {
    return synchronizer
        .index()
        .findDeletedUser(znode)
        .filter(_ -> ZnodePath.wasProvisioned(znode))
        .map(user ->
            "ZookeeperUser %s does not exist, but its credentials may still work: %s"
                .formatted(EnsembleLookup.format(user), blocker.message()))
        .map(text -> reject(znode, ConditionValue.ofFalse(Reason.USER_MISSING, text), context));
  }

  /** The users that a new resource names are often applied together with it. */
  private boolean isRecentlyCreated(ZookeeperZnode znode) {
    var created = Instant.parse(znode.getMetadata().getCreationTimestamp());
    return clock.instant().isBefore(created.plus(ResourceRequeueDelays.WHILE_WAITING));
  }

  /**
   * A provisioned subtree stays ready if a session fails. The ZookeeperCluster reports problems of
   * the ensemble.
   */
  private static boolean wasReady(ZookeeperZnode znode) {
    return StatusConditions.isReady(conditionsOf(znode), znode.getMetadata().getGeneration());
  }

  private static List<Condition> conditionsOf(ZookeeperZnode znode) {
    return znode.getStatus() == null ? null : znode.getStatus().conditions();
  }

  /** Reports that the resource is not ready. A path that was provisioned stays provisioned. */
  private UpdateControl<ZookeeperZnode> reject(
      ZookeeperZnode znode, ConditionValue condition, Context<ZookeeperZnode> context) {
    return report(znode, Result.rejected(condition, ZnodePath.wasProvisioned(znode)), context);
  }

  /**
   * Keeps a status for the current generation, which stays valid after an operator restart until
   * more is known.
   */
  private UpdateControl<ZookeeperZnode> keepStatusIfCurrent(
      ZookeeperZnode znode, ConditionValue condition, Context<ZookeeperZnode> context) {
    return StatusConditions.hasObservedGeneration(
            conditionsOf(znode), znode.getMetadata().getGeneration())
        ? requeueAfter(ResourceRequeueDelays.WHILE_WAITING)
        : reject(znode, condition, context);
  }

  private UpdateControl<ZookeeperZnode> report(
      ZookeeperZnode znode, Result result, Context<ZookeeperZnode> context) {
    var previous = conditionsOf(znode);
    long generation = znode.getMetadata().getGeneration();
    var conditions = new StatusConditions(previous, generation, clock.instant());
    var ready =
        result.isProvisioned()
            ? ZnodeFinalizer.withStuckDeletionHint(znode, result.ready())
            : result.ready();
    var status =
        new ZookeeperZnodeStatus(
            generation,
            ZnodePath.of(znode),
            result.isProvisioned() ? effectiveProtection(znode) : null,
            result.isProvisioned() ? OwnedObjectMetadata.name(znode) : null,
            Stream.concat(
                    Stream.of(
                        conditions.toCondition(StatusConditions.READY, ready),
                        protectedCondition(result.protection(), conditions)),
                    conditions.stalled(result.ready()).stream())
                .toList());
    statusReporter.updateStatus(znode, new ZookeeperZnode(), status, context);
    statusReporter.publishEventIfChanged(znode, previous, result.ready());
    statusReporter.events().publish(znode, result.events());
    return requeueAfter(result.requeueDelay());
  }

  /** Keeps the previous value while the ensemble cannot be reached. */
  private ZnodeProtection effectiveProtection(ZookeeperZnode znode) {
    return synchronizer
        .index()
        .protectionOf(znode)
        .orElseGet(() -> znode.getStatus() == null ? null : znode.getStatus().protect());
  }

  /** Keeps the previous condition until the first walk after an operator restart has finished. */
  private static Condition protectedCondition(
      Optional<ConditionValue> value, StatusConditions conditions) {
    return value
        .map(known -> conditions.toCondition(PROTECTED, known))
        .or(() -> conditions.findPrevious(PROTECTED))
        .orElseGet(() -> conditions.toCondition(PROTECTED, ProtectedCondition.CHECKING_ACLS));
  }

  /** Watches the ConfigMaps, so that a deleted or edited ConfigMap is rewritten immediately. */
  @Override
  public List<EventSource<?, ZookeeperZnode>> prepareEventSources(
      EventSourceContext<ZookeeperZnode> context) {
    return List.of(OwnedObjectMetadata.eventSource(ConfigMap.class, Labels.ZNODE, context));
  }
}
