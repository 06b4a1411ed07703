package dev.quorate.reconcile;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.facts.ObservedState;
import dev.quorate.model.Announcement;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Labels;
import dev.quorate.model.Names;
import dev.quorate.model.Reason;
import dev.quorate.observe.Observation;
import dev.quorate.plan.Action;
import dev.quorate.plan.Outcomes;
import dev.quorate.plan.Plan;
import dev.quorate.plan.Recent;
import dev.quorate.status.Announcements;
import dev.quorate.status.Findings;
import dev.quorate.status.LeaderHistory;
import dev.quorate.status.News;
import dev.quorate.status.Pass;
import dev.quorate.validation.Circumstances;
import dev.quorate.validation.OriginOf;
import dev.quorate.validation.Validated;
import dev.quorate.validation.subject.OperatorDefaults;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.ResourceOperations;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One pass over one cluster: look, check, decide, act, tell. Each step is one package; nothing
 * waits here, and nothing is remembered from one pass to the next, but that there was nothing to
 * do, what was tried in vain, and whose turn it is to be changed.
 */
@ControllerConfiguration(name = "zookeepercluster", fieldManager = Labels.MANAGER)
public final class ClusterReconciler implements Reconciler<ZookeeperCluster> {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterReconciler.class);
  private static final Duration PREDECESSOR = Duration.ofSeconds(1);

  private final LoopParts parts;
  private final Settings settings;
  private final NextLook nextLook;
  private final ClusterMemory memory = new ClusterMemory();
  private final RestingClusters rests = new RestingClusters(memory);
  private final HeldStatuses statuses = new HeldStatuses(memory, System::nanoTime);
  private final ChangeSlots slots;
  private final RepeatedWrites repeats;
  private final Tenures tenures;
  private final PlannedElections elections = new PlannedElections(memory);
  private final FixedVolumes fixedVolumes = new FixedVolumes(memory);
  private final LoopContext loop;
  private final Set<ResourceID> underWay = ConcurrentHashMap.newKeySet();

  /**
   * What the loop needs to know beside its parts.
   *
   * @param whenRefused how soon a cluster is looked at again that waits for a person, at the latest
   * @param concurrentChanges how many clusters are changed at the same time, at most
   */
  public record Settings(
      Supplier<OperatorDefaults> defaults,
      Duration whenRefused,
      int concurrentChanges,
      boolean lastingPodNames) {}

  /**
   * What the loop is part of.
   *
   * @param installation what other installations of the operator call this one
   * @param doubt called when the caches seem to be old
   * @param left told the namespace and name of a cluster that is left to another installation
   */
  public record LoopContext(String installation, Runnable doubt, BiConsumer<String, String> left) {}

  public ClusterReconciler(LoopParts parts, Settings settings, LoopContext loop) {
    this.parts = parts;
    this.settings = settings;
    this.nextLook = new NextLook(settings.whenRefused(), Math::random);
    this.slots = new ChangeSlots(settings.concurrentChanges(), System::nanoTime);
    this.repeats = new RepeatedWrites(memory, System::nanoTime, loop.doubt());
    this.tenures = new Tenures(loop.installation(), System::nanoTime);
    this.loop = loop;
  }

  /**
   * Waits for a pass over a deleted resource of the same name: the framework does not, and the two
   * would write the same objects.
   */
  @Override
  public UpdateControl<ZookeeperCluster> reconcile(
      ZookeeperCluster cluster, Context<ZookeeperCluster> context) {
    var id = ResourceID.fromResource(cluster);
    if (!underWay.add(id)) {
      return forTheSuccessor();
    }
    try {
      return pass(cluster, context);
    } finally {
      underWay.remove(id);
    }
  }

  private static UpdateControl<ZookeeperCluster> forTheSuccessor() {
    return UpdateControl.<ZookeeperCluster>noUpdate().rescheduleAfter(PREDECESSOR);
  }

  private UpdateControl<ZookeeperCluster> pass(
      ZookeeperCluster cluster, Context<ZookeeperCluster> context) {
    return switch (tenures.of(cluster, context)) {
      case Tenures.Standing.Acts(ZookeeperCluster now, Optional<String> news) -> {
        news.ifPresent(other -> parts.events().publish(now, List.of(isHereToo(other))));
        yield look(now, context);
      }
      case Tenures.Standing.KeepsStill(Duration next, boolean begins) -> {
        if (begins) {
          leave(cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
        }
        yield UpdateControl.<ZookeeperCluster>noUpdate().rescheduleAfter(next);
      }
    };
  }

  private static Announcement isHereToo(String other) {
    return Announcement.of(
        Reason.OTHER_OPERATOR,
        "another installation of the operator, %s, sees this cluster too, and keeps still"
            .formatted(other));
  }

  private void leave(String namespace, String name) {
    drop(new ResourceID(name, namespace));
    loop.left().accept(namespace, name);
  }

  private UpdateControl<ZookeeperCluster> look(
      ZookeeperCluster cluster, Context<ZookeeperCluster> context) {
    var names = names(cluster);
    var id = ResourceID.fromResource(cluster);
    var findings = parts.sampler().findings(id);
    return rests
        .of(cluster, findings)
        .filter(_ -> !slots.isInFront(id))
        .filter(rest -> parts.observer().isUnchanged(names, rest.pass().state(), context))
        .flatMap(rest -> parts.sampler().answered(id).flatMap(rest::still))
        .map(pass -> end(cluster, pass, cluster.getStatus(), cluster.getStatus()))
        .orElseGet(() -> decide(cluster, names, findings, context));
  }

  private UpdateControl<ZookeeperCluster> decide(
      ZookeeperCluster cluster, Names names, Findings findings, Context<ZookeeperCluster> context) {
    var before = statuses.newest(cluster);
    var seen =
        parts.observer().observe(names, ResourceReader.says(cluster, names, before), context);
    var compared = parts.sampler().compared(ResourceID.fromResource(cluster));
    var recent = new Recent(findings.filling(), LeaderHistory.unplannedElection(before), compared);
    var validated =
        new MigrationSource(context.getPrimaryCache()::list)
            .rejection(cluster, seen.state())
            .orElseGet(() -> validate(cluster, seen, context));
    var pass =
        switch (validated) {
          case Validated.Refused refused -> new Pass.Refused(names, refused, seen.state());
          case Validated.Accepted accepted -> act(cluster, accepted, seen, recent, context);
        };
    if (isGone(cluster, context)) {
      return forTheSuccessor();
    }
    var told = tell(cluster, before, pass, findings, context);
    rests.made(cluster, pass, findings, told);
    parts.sampler().passed(ResourceID.fromResource(cluster), pass, told);
    return end(cluster, pass, before, told);
  }

  /** Deleted meanwhile, and perhaps followed by another of the same name. */
  private static boolean isGone(ZookeeperCluster cluster, Context<ZookeeperCluster> context) {
    return context
        .getPrimaryCache()
        .get(ResourceID.fromResource(cluster))
        .filter(now -> now.getMetadata().getUid().equals(cluster.getMetadata().getUid()))
        .isEmpty();
  }

  private Validated validate(
      ZookeeperCluster cluster, Observation seen, Context<ZookeeperCluster> context) {
    var configuration = context.getControllerConfiguration();
    var users =
        new LoggedInUsers(
            context.getClient(),
            configuration.getInformerConfig().getEffectiveNamespaces(configuration));
    var defaults = settings.defaults().get();
    return parts
        .validator()
        .validate(
            cluster,
            new Circumstances(
                defaults.withAssignedUsers(
                    AssignedUsers.areUsed(defaults.assignedUsers(), seen.state())),
                seen.state().oldestVersion(),
                seen.state().lastVersion(),
                seen.state().keptVersion(names(cluster)),
                seen.state().requestLimit(),
                users.of(cluster, seen.state()),
                new RequestedBackup(context.getClient()).objection(cluster, seen.state()),
                name -> seen.objects().get("Service", name).map(Service.class::cast),
                AppliedConfigReader.of(names(cluster), seen.objects()).read(seen.state())));
  }

  private Pass.Planned act(
      ZookeeperCluster cluster,
      Validated.Accepted accepted,
      Observation seen,
      Recent recent,
      Context<ZookeeperCluster> context) {
    Plan plan = plan(accepted.ensemble(), seen.state(), recent, ResourceID.fromResource(cluster));
    parts.events().publish(cluster, Announcements.ahead(plan));
    var writer =
        parts.writers().writer(accepted.ensemble(), seen.state(), seen.objects()::get, context);
    Outcomes outcomes = parts.executor().execute(plan, writer);
    var warnings = fixedVolumes.warnings(accepted.ensemble(), seen.state(), context.getClient());
    return new Pass.Planned(
        LiveWarnings.addedTo(accepted.and(warnings), seen), seen.state(), plan, outcomes);
  }

  /** A turn is asked for by those who could use it at once; the plan is made again with it. */
  private Plan plan(Ensemble ensemble, ObservedState state, Recent recent, ResourceID id) {
    try {
      var plan = parts.planner().plan(ensemble, state, slots.of(id), recent);
      return plan.waitsForTurn()
          ? parts.planner().plan(ensemble, state, slots.ask(id), recent)
          : plan;
    } catch (RuntimeException e) {
      LOG.atError().setCause(e).log("no decision");
      return parts
          .planner()
          .undecided(ensemble, state, "the operator cannot decide what to do next: " + e);
    }
  }

  private ZookeeperClusterStatus tell(
      ZookeeperCluster cluster,
      ZookeeperClusterStatus before,
      Pass pass,
      Findings findings,
      Context<ZookeeperCluster> context) {
    var now =
        parts
            .statuses()
            .compute(
                before, cluster.getMetadata().getGeneration(), pass, findings, pass.state().now());
    if (statuses.isDue(cluster, now)) {
      context
          .resourceOperations()
          .serverSideApplyPrimaryStatus(
              withStatus(cluster, now.withoutOperator()), ResourceOperations.Options.cacheOnly());
      tenures.claim(cluster, context);
    }
    var news = Announcements.of(before, now, pass.state(), done(pass));
    var id = ResourceID.fromResource(cluster);
    parts.events().publish(cluster, elections.told(id, news, now, pass.state().now()));
    return now;
  }

  private UpdateControl<ZookeeperCluster> end(
      ZookeeperCluster cluster,
      Pass pass,
      ZookeeperClusterStatus before,
      ZookeeperClusterStatus told) {
    var id = ResourceID.fromResource(cluster);
    slots.passed(id, waitsForTurn(pass), SlotRelease.after(pass, told));
    parts
        .listener()
        .passed(
            cluster.getMetadata().getNamespace(),
            cluster.getMetadata().getName(),
            pass,
            News.between(before, told));
    int sharing = slots.isInFront(id) ? 1 : parts.sampler().clusters();
    return UpdateControl.<ZookeeperCluster>noUpdate()
        .rescheduleAfter(nextLook.after(pass, told, repeats.after(id, pass), sharing));
  }

  /** A cluster is gone. */
  public void gone(String namespace, String name) {
    var id = new ResourceID(name, namespace);
    drop(id);
    tenures.gone(id);
  }

  private void drop(ResourceID id) {
    memory.forget(id);
    slots.release(id);
    parts.sampler().stopPolling(id);
  }

  /** How many clusters are left to other installations of the operator. */
  public int elsewhere() {
    return tenures.elsewhere();
  }

  /** How many clusters are being changed. */
  public int slotsTaken() {
    return slots.taken();
  }

  /** A fresh object, because server-side apply takes everything in it as wanted. */
  private static ZookeeperCluster withStatus(
      ZookeeperCluster cluster, ZookeeperClusterStatus status) {
    var patch = new ZookeeperCluster();
    patch.setMetadata(
        new ObjectMetaBuilder()
            .withNamespace(cluster.getMetadata().getNamespace())
            .withName(cluster.getMetadata().getName())
            .withUid(cluster.getMetadata().getUid())
            .build());
    patch.setStatus(status);
    return patch;
  }

  private static boolean waitsForTurn(Pass pass) {
    return pass instanceof Pass.Planned planned && planned.plan().waitsForTurn();
  }

  private static List<Action> done(Pass pass) {
    return pass instanceof Pass.Planned planned ? planned.outcomes().done() : List.of();
  }

  private Names names(ZookeeperCluster cluster) {
    return new Names(
        cluster.getMetadata().getNamespace(),
        cluster.getMetadata().getName(),
        settings.defaults().get().clusterDomain(),
        OriginOf.spec(cluster.getSpec()));
  }

  @Override
  public List<EventSource<?, ZookeeperCluster>> prepareEventSources(
      EventSourceContext<ZookeeperCluster> context) {
    List<EventSource<?, ZookeeperCluster>> sources =
        new ArrayList<>(ClusterEventSources.of(context, settings.lastingPodNames()));
    sources.add(new SamplerEvents(parts.sampler()));
    return sources;
  }
}
