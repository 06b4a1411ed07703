package dev.quorate.tenant.znode;

import dev.quorate.api.RetentionPolicy;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.tenant.acl.ZnodePath;
import dev.quorate.tenant.shared.AccessRecords;
import dev.quorate.tenant.shared.CascadingDeletionDetector;
import dev.quorate.tenant.shared.OperatorZnodes;
import dev.quorate.tenant.shared.SessionPool;
import dev.quorate.tenant.znode.plan.CompetingZnodes;
import dev.quorate.zookeeper.session.RequestFailedException;
import dev.quorate.zookeeper.znode.TreeQuota;
import dev.quorate.zookeeper.znode.TreeSession;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the finalizer of a ZookeeperZnode and cleans up after its deletion: removes the quota
 * and, with {@code retention: Delete}, the data and the protection rules that the members enforce
 * for it. The finalizer is added only if such cleanup is needed, and only after the path was
 * provisioned. It does not prove that the resource owns the path, because anyone can write a
 * finalizer into a manifest.
 */
record ZnodeFinalizer(ZnodeObserver observer, SessionPool sessions) {
  private static final Logger LOG = LoggerFactory.getLogger(ZnodeFinalizer.class);

  static boolean deletesData(ZookeeperZnode znode) {
    return znode.getSpec().retention() == RetentionPolicy.DELETE;
  }

  static void updateFinalizer(ZookeeperZnode znode, Context<ZookeeperZnode> context) {
    boolean needsCleanup = needsCleanup(znode);
    if (needsCleanup != znode.hasFinalizer(Labels.ZNODE_FINALIZER)) {
      setFinalizer(context, needsCleanup);
    }
  }

  private static boolean needsCleanup(ZookeeperZnode znode) {
    return znode.getSpec().quota() != null || deletesData(znode);
  }

  /**
   * Adds instructions for a stuck deletion to the Ready message. They are given in advance, because
   * an operator that was uninstalled or lost its permissions with the namespace cannot report them
   * later.
   */
  static ConditionValue withStuckDeletionHint(ZookeeperZnode znode, ConditionValue ready) {
    return needsCleanup(znode) && ready.reason() != Reason.DELETION_WAITS
        ? ready.withMessage(
            ("%s. Deleting this resource requires an operator with RBAC permissions in this"
                    + " namespace; if there is no such operator, %s")
                .formatted(ready.message(), manualRemovalHint(znode)))
        : ready;
  }

  /**
   * Patches a copy. The SDK's finalizer methods would modify the cached resource, because
   * reconciliations do not get a copy.
   */
  private static void setFinalizer(Context<ZookeeperZnode> context, boolean isDesired) {
    var serialization = context.getClient().getKubernetesSerialization();
    context
        .resourceOperations()
        .conflictRetryingPatchPrimary(
            znode -> {
              var changed = serialization.clone(znode);
              boolean _ =
                  isDesired
                      ? changed.addFinalizer(Labels.ZNODE_FINALIZER)
                      : changed.removeFinalizer(Labels.ZNODE_FINALIZER);
              return changed;
            },
            znode -> znode != null && znode.hasFinalizer(Labels.ZNODE_FINALIZER) != isDesired,
            true);
  }

  /** Cleans up and removes the finalizer, or returns why the deletion has to wait. */
  Optional<ConditionValue> cleanUpAndRelease(
      ZookeeperZnode znode, EnsembleLookup.Result lookup, Context<ZookeeperZnode> context) {
    var blocker =
        switch (lookup) {
          case EnsembleLookup.Result.Found(CachedEnsemble ensemble) ->
              cleanUp(znode, ensemble, context.getClient());
          case EnsembleLookup.Result.NotFound _, EnsembleLookup.Result.Denied _ ->
              Optional.<String>empty();
          case EnsembleLookup.Result.Unavailable cause -> Optional.of(cause.condition().message());
          case EnsembleLookup.Result.OtherInstallation _ ->
              Optional.of("a different operator installation manages the ensemble");
        };
    if (blocker.isEmpty()) {
      // Do not use the SDK here, because it would keep the deleted resource in its cache.
      new ObjectWriter(context.getClient()).removeFinalizer(znode, Labels.ZNODE_FINALIZER);
    }
    return blocker.map(cause -> deletionBlocked(znode, cause));
  }

  private static ConditionValue deletionBlocked(ZookeeperZnode znode, String cause) {
    return ConditionValue.ofFalse(
        Reason.DELETION_WAITS,
        "%s; to finish the deletion and leave %s unchanged in the ensemble, %s"
            .formatted(cause, ZnodePath.of(znode), manualRemovalHint(znode)));
  }

  private static String manualRemovalHint(ZookeeperZnode znode) {
    return "remove the finalizer: "
        + ShellLine.format(
            "kubectl patch zkznode/%s -n %s --type=merge -p {\"metadata\":{\"finalizers\":null}}",
            znode.getMetadata().getName(), znode.getMetadata().getNamespace());
  }

  private static boolean ownsItsPath(
      ZookeeperZnode znode, CompetingZnodes competitors, TreeSession session)
      throws RequestFailedException {
    return !competitors.isOverridden()
        && ZnodePath.validate(znode, competitors.clusterNamespace()).isEmpty()
        && !ZnodeObserver.hasUnmanagedTop(competitors, session);
  }

  /** Data is kept, with a warning, if the deletion is part of a larger one, such as a CRD's. */
  private static boolean isDeliberate(ZookeeperZnode znode, KubernetesClient client) {
    var cascadeCause = new CascadingDeletionDetector(client).findCascadeCause(znode);
    cascadeCause.ifPresent(cause ->
        LOG.warn(
            "the data in {} is kept despite retention: Delete, because {}",
            ZnodePath.of(znode),
            cause));
    return cascadeCause.isEmpty() && isStillRequested(znode, client);
  }

  /**
   * The cache may not show yet that the retention was changed or the finalizer removed. This read
   * also fails if the operator has lost its permissions together with a deleted namespace.
   */
  private static boolean isStillRequested(ZookeeperZnode znode, KubernetesClient client) {
    var live = client.resource(znode).get();
    return live != null
        && live.getMetadata().getUid().equals(znode.getMetadata().getUid())
        && live.hasFinalizer(Labels.ZNODE_FINALIZER)
        && deletesData(live);
  }

  /** Removes the quota and, if requested, the data. Returns why the cleanup could not finish. */
  private Optional<String> cleanUp(
      ZookeeperZnode znode, CachedEnsemble ensemble, KubernetesClient client) {
    var path = ZnodePath.of(znode);
    if (!ZnodePath.wasProvisioned(znode)) {
      return Optional.empty();
    }
    try (var session = sessions.shared(ensemble)) {
      var competitors = observer.readCompetitors(znode, ensemble, session);
      if (!ownsItsPath(znode, competitors, session) || competitors.hasSuccessor()) {
        return Optional.empty();
      }
      if (deletesData(znode) && isDeliberate(znode, client)) {
        var nested = competitors.findNestedZnode();
        if (nested.isPresent()) {
          return Optional.of(
              "the data of ZookeeperZnode %s is under %s and would be deleted too"
                  .formatted(nested.get(), path));
        }
        session.deleteRecursively(path);
        new AccessRecords(new OperatorZnodes(session)).deleteRules(path);
        observer.index().removeErasedZnode(znode);
      }
      TreeQuota.removeIfManaged(session, path);
      return Optional.empty();
    } catch (RequestFailedException e) {
      return Optional.of("a request to the ensemble failed: " + e.getMessage());
    } catch (KubernetesClientException e) {
      return Optional.of(
          "the operator cannot check whether the namespace, the CRD or the ZookeeperCluster is"
              + " being deleted: "
              + ApiRejection.message(e));
    }
  }
}
