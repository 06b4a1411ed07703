package dev.quorate.resource.application;

import dev.quorate.api.RetentionPolicy;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.execute.ObjectWriter;
import dev.quorate.model.Reason;
import dev.quorate.resource.EnsembleLookup;
import dev.quorate.resource.Finding;
import dev.quorate.resource.KnownEnsemble;
import dev.quorate.zookeeper.RequestFailedException;
import dev.quorate.zookeeper.TreeQuota;
import dev.quorate.zookeeper.TreeSession;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes away what a deleted resource leaves in the ensemble: its quota, and its data where that was
 * asked for. Only a resource that has either is held back by a finalizer, which is added when the
 * path has become its own. The finalizer does not prove that, because anyone can write it into a
 * manifest.
 */
record ZnodeRemoval(Function<KnownEnsemble, TreeSession> sessions, Directory directory) {
  private static final Logger LOG = LoggerFactory.getLogger(ZnodeRemoval.class);

  static boolean erases(ZookeeperZnode znode) {
    return znode.getSpec().retention() == RetentionPolicy.DELETE;
  }

  /** Has the operator asked before the resource goes, or no longer. */
  static void prepare(ZookeeperZnode znode, Context<ZookeeperZnode> context) {
    boolean leavesSomething = leavesSomething(znode);
    if (leavesSomething && !znode.hasFinalizer(Directory.HELD)) {
      hold(context, true);
    } else if (!leavesSomething && znode.hasFinalizer(Directory.HELD)) {
      hold(context, false);
    }
  }

  private static boolean leavesSomething(ZookeeperZnode znode) {
    return znode.getSpec().quota() != null || erases(znode);
  }

  /**
   * The same with what to do when a deletion does not end. An operator that is gone, or has lost
   * its rights with the namespace, cannot say that any more.
   */
  static Finding inAdvance(ZookeeperZnode znode, Finding ready) {
    return leavesSomething(znode) && ready.reason() != Reason.DELETION_WAITS
        ? new Finding(
            ready.holds(),
            ready.reason(),
            "%s. Its deletion waits for an operator that has rights in this namespace; where there is none, %s"
                .formatted(ready.message(), wayOut(znode)))
        : ready;
  }

  /** The framework's own methods would change the resource in the cache, as passes get no copy. */
  private static void hold(Context<ZookeeperZnode> context, boolean held) {
    var copies = context.getClient().getKubernetesSerialization();
    context
        .resourceOperations()
        .conflictRetryingPatchPrimary(
            znode -> {
              var changed = copies.clone(znode);
              boolean _ =
                  held
                      ? changed.addFinalizer(Directory.HELD)
                      : changed.removeFinalizer(Directory.HELD);
              return changed;
            },
            znode -> znode != null && znode.hasFinalizer(Directory.HELD) != held,
            true);
  }

  /**
   * Lets the resource go, or says why it has to wait.
   *
   * @param place where the ensemble is
   */
  Optional<Finding> remove(
      ZookeeperZnode znode, EnsembleLookup.Answer place, Context<ZookeeperZnode> context) {
    var obstacle =
        switch (place) {
          case EnsembleLookup.Answer.Here(KnownEnsemble ensemble) ->
              clear(znode, ensemble, context.getClient());
          case EnsembleLookup.Answer.Gone _, EnsembleLookup.Answer.Denied _ ->
              Optional.<String>empty();
          case EnsembleLookup.Answer.Paused(Finding why) -> Optional.of(why.message());
          case EnsembleLookup.Answer.NotHere(Finding why) -> Optional.of(why.message());
          case EnsembleLookup.Answer.Elsewhere _ ->
              Optional.of("another installation of the operator looks after the ensemble");
        };
    if (obstacle.isEmpty()) {
      // Not by the framework, which would keep in its cache what is gone then.
      new ObjectWriter(context.getClient()).release(znode, Directory.HELD);
    }
    return obstacle.map(why -> waits(znode, why));
  }

  private static Finding waits(ZookeeperZnode znode, String why) {
    return Finding.bad(
        Reason.DELETION_WAITS,
        "%s; to leave %s in the ensemble as it is, %s"
            .formatted(why, ZnodePath.of(znode), wayOut(znode)));
  }

  private static String wayOut(ZookeeperZnode znode) {
    return "take away the finalizer: kubectl patch zkznode/%s -n %s --type=merge -p '{\"metadata\":{\"finalizers\":null}}'"
        .formatted(znode.getMetadata().getName(), znode.getMetadata().getNamespace());
  }

  private static boolean ownsItsPath(ZookeeperZnode znode, String home) {
    return Neighbours.wasMade(znode) && ZnodePath.objection(znode, home).isEmpty();
  }

  private static boolean isDeliberate(ZookeeperZnode znode, KubernetesClient client) {
    var sideEffect = new DeletionCause(client).sideEffect(znode);
    sideEffect.ifPresent(why ->
        LOG.warn(
            "the data in {} is kept despite retention: Delete, because {}",
            ZnodePath.of(znode),
            why));
    return sideEffect.isEmpty() && isStillRequested(znode, client);
  }

  /**
   * The cache may not show yet that the retention was changed or the finalizer removed. This read
   * also fails if the operator has lost its permissions together with a deleted namespace.
   */
  private static boolean isStillRequested(ZookeeperZnode znode, KubernetesClient client) {
    var live = client.resource(znode).get();
    return live != null
        && live.getMetadata().getUid().equals(znode.getMetadata().getUid())
        && live.hasFinalizer(Directory.HELD)
        && erases(live);
  }

  /** Why something is still there. */
  private Optional<String> clear(
      ZookeeperZnode znode, KnownEnsemble ensemble, KubernetesClient client) {
    var path = ZnodePath.of(znode);
    var neighbours = Neighbours.of(znode, ensemble, directory);
    if (!ownsItsPath(znode, neighbours.home()) || neighbours.hasHeir()) {
      return Optional.empty();
    }
    try (var session = sessions.apply(ensemble)) {
      if (erases(znode) && isDeliberate(znode, client)) {
        var dependent = neighbours.dependent();
        if (dependent.isPresent()) {
          return Optional.of(
              "ZookeeperZnode %s has its data below %s, and would lose it"
                  .formatted(dependent.get(), path));
        }
        session.remove(path);
      }
      TreeQuota.removeOwn(session, path);
      return Optional.empty();
    } catch (RequestFailedException e) {
      return Optional.of("the ensemble does not answer: " + e.getMessage());
    } catch (KubernetesClientException e) {
      return Optional.of(
          "the operator cannot check why the resource is deleted: " + e.getMessage());
    }
  }
}
