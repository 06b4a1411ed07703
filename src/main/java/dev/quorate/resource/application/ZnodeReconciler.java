package dev.quorate.resource.application;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.api.ZookeeperZnodeStatus;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.resource.EnsembleLookup;
import dev.quorate.resource.Finding;
import dev.quorate.resource.KnownEnsemble;
import dev.quorate.resource.Owned;
import dev.quorate.resource.Pace;
import dev.quorate.resource.StatusConditions;
import dev.quorate.resource.Statuses;
import dev.quorate.resource.application.TreeKeeper.Kept;
import dev.quorate.zookeeper.RequestFailedException;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Gives each znode resource its path, with the lists, the quota and the details that belong to it.
 */
@ControllerConfiguration(
    name = "zookeeperznode",
    fieldManager = Labels.MANAGER,
    triggerReconcilerOnAllEvents = true)
final class ZnodeReconciler implements Reconciler<ZookeeperZnode> {
  private static final String PROTECTED = "Protected";
  private static final Finding UNSEEN =
      Finding.bad(Reason.WAITING_FOR_CLUSTER, "the nodes are being looked at");

  private final EnsembleLookup ensembles;
  private final TreeKeeper trees;
  private final ZnodeRemoval removal;
  private final Statuses statuses;
  private final InstantSource clock;

  ZnodeReconciler(
      EnsembleLookup ensembles,
      TreeKeeper trees,
      ZnodeRemoval removal,
      Statuses statuses,
      InstantSource clock) {
    this.ensembles = ensembles;
    this.trees = trees;
    this.removal = removal;
    this.statuses = statuses;
    this.clock = clock;
  }

  @Override
  public UpdateControl<ZookeeperZnode> reconcile(
      ZookeeperZnode znode, Context<ZookeeperZnode> context) {
    if (znode.getSpec() == null || context.isPrimaryResourceDeleted()) {
      return UpdateControl.noUpdate();
    }
    if (znode.isMarkedForDeletion()) {
      return remove(znode, context);
    }
    return switch (ensembles.find(znode, znode.getSpec().clusterRef())) {
      case EnsembleLookup.Answer.Here(KnownEnsemble ensemble) -> keep(znode, ensemble, context);
      case EnsembleLookup.Answer.Paused(Finding why) -> leave(znode, why, context);
      case EnsembleLookup.Answer.NotHere(Finding why)
          when !ensembles.isKnown(znode, znode.getSpec().clusterRef()) ->
          leave(znode, why, context);
      case EnsembleLookup.Answer.NotHere(Finding why) -> refuse(znode, why, context);
      case EnsembleLookup.Answer.Denied(Finding why) -> {
        trees.deny(znode);
        yield refuse(znode, why, context);
      }
      case EnsembleLookup.Answer.Gone(Finding why) -> refuse(znode, why, context);
      case EnsembleLookup.Answer.Elsewhere _ ->
          UpdateControl.<ZookeeperZnode>noUpdate().rescheduleAfter(Pace.AT_REST);
    };
  }

  /** One that waits for long is kept meanwhile, so that its users may change their logins. */
  private UpdateControl<ZookeeperZnode> remove(
      ZookeeperZnode znode, Context<ZookeeperZnode> context) {
    if (!znode.hasFinalizer(Directory.HELD)) {
      return UpdateControl.noUpdate();
    }
    if (ZnodeRemoval.erases(znode) && DeletionCause.isTooRecent(znode, clock.instant())) {
      return UpdateControl.<ZookeeperZnode>noUpdate().rescheduleAfter(Pace.SOON);
    }
    var place = ensembles.find(znode, znode.getSpec().clusterRef());
    if (place instanceof EnsembleLookup.Answer.Elsewhere) {
      return UpdateControl.<ZookeeperZnode>noUpdate().rescheduleAfter(Pace.AT_REST);
    }
    return removal
        .remove(znode, place, context)
        .map(why ->
            place instanceof EnsembleLookup.Answer.Here(KnownEnsemble ensemble)
                ? tell(znode, trees.refuse(znode, ensemble, why), context)
                : refuse(znode, why, context))
        .orElseGet(UpdateControl::noUpdate);
  }

  private UpdateControl<ZookeeperZnode> keep(
      ZookeeperZnode znode, KnownEnsemble ensemble, Context<ZookeeperZnode> context) {
    try {
      var kept = trees.keep(znode, ensemble);
      if (kept.early()) {
        return isYoung(znode)
            ? UpdateControl.<ZookeeperZnode>noUpdate().rescheduleAfter(kept.next())
            : leave(znode, kept.ready(), context);
      }
      if (kept.made()) {
        ZnodeRemoval.prepare(znode, context);
      }
      return tell(znode, kept, context);
    } catch (RequestFailedException e) {
      if (e.isRefused()) {
        return refuse(znode, Finding.invalid("spec.path: " + e.getMessage()), context);
      }
      return wasReady(znode)
          ? UpdateControl.<ZookeeperZnode>noUpdate().rescheduleAfter(Pace.WHILE_WAITING)
          : refuse(
              znode,
              Finding.bad(
                  Reason.WAITING_FOR_CLUSTER, "the ensemble does not answer: " + e.getMessage()),
              context);
    }
  }

  /** What it names is often applied together with it. */
  private boolean isYoung(ZookeeperZnode znode) {
    var created = Instant.parse(znode.getMetadata().getCreationTimestamp());
    return clock.instant().isBefore(created.plus(Pace.WHILE_WAITING));
  }

  /** A tree that is there does not go with a session; what the ensemble lacks is told there. */
  private static boolean wasReady(ZookeeperZnode znode) {
    return znode.getStatus() != null
        && StatusConditions.holds(
            znode.getStatus().conditions(), znode.getMetadata().getGeneration());
  }

  /** What was made is there all the same. */
  private UpdateControl<ZookeeperZnode> refuse(
      ZookeeperZnode znode, Finding why, Context<ZookeeperZnode> context) {
    return tell(znode, Kept.refused(why, Neighbours.wasMade(znode)), context);
  }

  /** What the last operator has told stays true until this one knows more. */
  private UpdateControl<ZookeeperZnode> leave(
      ZookeeperZnode znode, Finding why, Context<ZookeeperZnode> context) {
    return StatusConditions.areAbout(
            znode.getStatus() == null ? null : znode.getStatus().conditions(),
            znode.getMetadata().getGeneration())
        ? UpdateControl.<ZookeeperZnode>noUpdate().rescheduleAfter(Pace.WHILE_WAITING)
        : refuse(znode, why, context);
  }

  private UpdateControl<ZookeeperZnode> tell(
      ZookeeperZnode znode, Kept kept, Context<ZookeeperZnode> context) {
    var before = znode.getStatus() == null ? null : znode.getStatus().conditions();
    long generation = znode.getMetadata().getGeneration();
    var conditions = new StatusConditions(before, generation, clock.instant());
    var ready = kept.made() ? ZnodeRemoval.inAdvance(znode, kept.ready()) : kept.ready();
    var status =
        new ZookeeperZnodeStatus(
            generation,
            ZnodePath.of(znode),
            kept.made() ? Owned.name(znode) : null,
            Stream.concat(
                    Stream.of(
                        conditions.of(StatusConditions.READY, ready),
                        isProtected(kept.isProtected(), conditions)),
                    conditions.stalled(kept.ready()).stream())
                .toList());
    statuses.write(znode, new ZookeeperZnode(), status, context);
    statuses.tell(znode, before, kept.ready());
    return UpdateControl.<ZookeeperZnode>noUpdate().rescheduleAfter(kept.next());
  }

  /** A new operator has not seen the nodes yet, and the last one has. */
  private static Condition isProtected(Optional<Finding> finding, StatusConditions conditions) {
    return finding
        .map(known -> conditions.of(PROTECTED, known))
        .or(() -> conditions.last(PROTECTED))
        .orElseGet(() -> conditions.of(PROTECTED, UNSEEN));
  }

  /** A ConfigMap that somebody deletes or changes is written again at once. */
  @Override
  public List<EventSource<?, ZookeeperZnode>> prepareEventSources(
      EventSourceContext<ZookeeperZnode> context) {
    return List.of(
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(ConfigMap.class, ZookeeperZnode.class)
                .withLabelSelector(Labels.ZNODE)
                .build(),
            context));
  }
}
