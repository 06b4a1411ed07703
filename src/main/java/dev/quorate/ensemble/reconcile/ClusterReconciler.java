package dev.quorate.ensemble.reconcile;

import dev.quorate.api.QuorumStatus;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.ensemble.monitor.RequeueDelay;
import dev.quorate.ensemble.observe.Observation;
import dev.quorate.ensemble.plan.ExecutionResult;
import dev.quorate.ensemble.plan.Plan;
import dev.quorate.ensemble.plan.RecentObservations;
import dev.quorate.ensemble.retention.RetentionStep;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.RecordedFacts;
import dev.quorate.ensemble.status.DiagnosisResult;
import dev.quorate.ensemble.status.LeaderHistory;
import dev.quorate.ensemble.status.ReconcileSummary;
import dev.quorate.ensemble.status.StatusEvents;
import dev.quorate.ensemble.status.StatusMetrics;
import dev.quorate.ensemble.validation.OriginMapper;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.model.Sleeper;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.runtime.write.ApiRejection;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Reconciles a {@code ZookeeperCluster} in five steps: observe, validate, plan, execute and update
 * the status. {@link #runSteps} shows them, and each step has its own package.
 *
 * <p>A reconciliation never waits for a change to take effect, and it derives its decisions from
 * live state. After the leader's pod fails, it waits up to three seconds for the election. Between
 * reconciliations the operator keeps little in memory, for example that an ensemble is idle, which
 * writes had no effect, and which ensembles may currently be changed ({@link ChangeSlots}).
 */
@ControllerConfiguration(name = "zookeepercluster", fieldManager = Labels.MANAGER)
public final class ClusterReconciler implements Reconciler<ZookeeperCluster> {
  private final ReconcilerComponents components;
  private final Settings settings;
  private final ProcessContext process;
  private final PerClusterState memory = new PerClusterState();
  private final SteadyStateCache idleClusters = new SteadyStateCache(memory);
  private final VolumeExpansionCheck expansionCheck = new VolumeExpansionCheck(memory);
  private final FirstReadyTimes firstReadyTimes = new FirstReadyTimes(memory);
  private final AccessRulesRequests accessRules = new AccessRulesRequests(memory);

  /** The deletion of a namespace cannot be canceled, so these resources get no further write. */
  private final Map<ResourceID, String> uidsInTerminatingNamespaces = memory.newMap();

  private final RequeueDelay requeueDelay;
  private final ChangeSlots slots;
  private final RepeatedActionTracker repeatedActionTracker;
  private final ClusterOwnershipTracker ownership;
  private final ReconcileGuard guard;
  private final ValidationStep validationStep;
  private final PlanStep planStep;
  private final StatusStep statusStep;

  /**
   * The operator settings that the reconciler uses.
   *
   * @param rejectedSpecInterval the longest requeue delay for an ensemble that needs manual action
   * @param concurrentChanges how many ensembles may be changed at the same time
   */
  public record Settings(
      Supplier<OperatorDefaults> defaults,
      Duration rejectedSpecInterval,
      int concurrentChanges,
      boolean stableAddresses) {}

  /**
   * Connects the reconciler to the operator process.
   *
   * @param installation the name under which other installations of the operator know this one
   * @param forceRelist called when the informer caches appear to be stale
   * @param onOwnedElsewhere receives the namespace and name of a resource that another installation
   *     manages
   * @param onFailure receives the latest polled state of an ensemble whose reconciliation failed
   */
  public record ProcessContext(
      String installation,
      Sleeper sleeper,
      Runnable forceRelist,
      BiConsumer<String, String> onOwnedElsewhere,
      BiConsumer<ResourceID, ObservedState> onFailure) {}

  public ClusterReconciler(
      ReconcilerComponents components, Settings settings, ProcessContext process) {
    this.components = components;
    this.settings = settings;
    this.process = process;
    this.requeueDelay = new RequeueDelay(settings.rejectedSpecInterval(), Math::random);
    this.slots = new ChangeSlots(settings.concurrentChanges(), System::nanoTime);
    this.repeatedActionTracker =
        new RepeatedActionTracker(memory, System::nanoTime, process.forceRelist());
    this.ownership = new ClusterOwnershipTracker(process.installation(), System::nanoTime);
    this.guard =
        new ReconcileGuard(
            ownership,
            components.events(),
            id -> {
              forget(id);
              process.onOwnedElsewhere().accept(id.getNamespace().orElse(null), id.getName());
            });
    this.validationStep = new ValidationStep(components.validator(), settings.defaults());
    this.planStep =
        new PlanStep(components.planner(), slots, new PodAdmissionCheck(memory, System::nanoTime));
    this.statusStep = new StatusStep(components, ownership, memory);
  }

  @Override
  public UpdateControl<ZookeeperCluster> reconcile(
      ZookeeperCluster cluster, Context<ZookeeperCluster> context) throws InterruptedException {
    process.sleeper().sleep(timeLeftForElection(cluster, context));
    var id = ResourceID.fromResource(cluster);
    String uid = cluster.getMetadata().getUid();
    if (uid.equals(uidsInTerminatingNamespaces.get(id))) {
      reportPolledState(id);
      return UpdateControl.noUpdate();
    }
    repeatedActionTracker.onReconcileStart(id);
    try {
      return guard.run(
          cluster,
          context,
          latest -> {
            var diagnosis = components.sampler().diagnosisResult(id);
            return quickCheck(latest, diagnosis, context)
                .orElseGet(() -> runSteps(latest, diagnosis, context));
          });
    } catch (RuntimeException e) {
      if (ApiRejection.isNamespaceTerminating(e)) {
        uidsInTerminatingNamespaces.put(id, uid);
        slots.release(id);
      }
      reportPolledState(id);
      throw e;
    }
  }

  /** Keeps the metrics current, so that an outage raises an alert without a reconciliation. */
  private void reportPolledState(ResourceID id) {
    components.sampler().latestState(id).ifPresent(s -> process.onFailure().accept(id, s));
  }

  /** The probes and writes of a reconciliation would slow the election down (decision 58). */
  private Duration timeLeftForElection(
      ZookeeperCluster cluster, Context<ZookeeperCluster> context) {
    return Optional.ofNullable(statusStep.latest(cluster))
        .map(ZookeeperClusterStatus::quorum)
        .map(QuorumStatus::leader)
        .map(leader -> components.stateCollector().remainingElectionTime(leader, context))
        .orElse(Duration.ZERO);
  }

  private UpdateControl<ZookeeperCluster> runSteps(
      ZookeeperCluster cluster, DiagnosisResult diagnosis, Context<ZookeeperCluster> context) {
    var resourceNames = resourceNames(cluster);
    var previousStatus = statusStep.latest(cluster);

    // First, so that nothing can keep a change to Retain from protecting the data.
    var retention = new RetentionStep(cluster, resourceNames, context);
    retention.runInEveryState();

    // 1. Observe the Kubernetes objects and the members, and record new destructive requests.
    var request = ObservationRequestReader.read(cluster, resourceNames, previousStatus);
    var collected = components.stateCollector().collect(resourceNames, request, context);
    var store = new RequestStore(context.getClient(), cluster, resourceNames, collected);
    var requests = new RequestStep(store, components.events());
    if (!requests.update()) {
      return ReconcileGuard.retrySoon();
    }
    var revisionInputs = AcceptedSpec.of(cluster, resourceNames, collected).revisionInputs();
    var observation =
        collected.withRecorded(new RecordedFacts(requests.isRecovering(), revisionInputs));

    // 2. Validate the spec. For a rejected spec, the upkeep replaces the next two steps.
    var resource = requests.effectiveResource();
    var recent =
        recentObservations(cluster, previousStatus, diagnosis, observation.state())
            .withNeedForAccessRules(
                accessRules.areNeeded(ResourceID.fromResource(cluster), observation));
    var upkeep =
        new UpkeepStep(
            components, validationStep, resource, resourceNames, observation, recent, context);
    ReconcileSummary result =
        switch (validationStep.validate(resource, resourceNames, observation, context)) {
          case ValidationResult.Invalid rejected -> {
            requests.recordRejectedSpec();
            yield upkeep.forInvalidSpec(rejected);
          }
          case ValidationResult.Valid valid -> {
            // 3. Plan the next actions.
            var plan =
                planStep.plan(cluster, valid.ensemble(), observation, recent, requests, context);

            // 4. Execute the plan.
            var kept = upkeep.forBlockedPlan(valid.ensemble(), plan);
            yield kept.isPresent()
                ? kept.get()
                : execute(cluster, valid, observation, plan, context);
          }
        };
    if (result instanceof ReconcileSummary.Planned planned
        && planned.plan().outcome() == Plan.Outcome.RULES_EVALUATED) {
      retention.runForAppliedSpec();
    }
    result = retention.findBlocker().map(result::withProblem).orElse(result);
    if (ReconcileGuard.wasDeleted(cluster, context)) {
      return ReconcileGuard.retrySoon();
    }

    // 5. Update the status and record events.
    var status =
        statusStep.update(cluster, previousStatus, result, diagnosis, requests.report(), context);

    idleClusters.update(cluster, result, diagnosis, status);
    components.sampler().onReconciled(ResourceID.fromResource(cluster), result.effective(), status);
    return finish(cluster, result, previousStatus, status);
  }

  /**
   * Skips the five steps if the ensemble was idle and neither its objects nor its members changed.
   */
  private Optional<UpdateControl<ZookeeperCluster>> quickCheck(
      ZookeeperCluster cluster, DiagnosisResult diagnosis, Context<ZookeeperCluster> context) {
    var id = ResourceID.fromResource(cluster);
    return idleClusters
        .findReusable(cluster, diagnosis)
        .filter(_ -> !slots.holdsOrIsNearFront(id))
        .filter(idle -> !accessRules.isUnrecorded(id, idle.summary().state()))
        .filter(_ -> components.sampler().comparisonResult(id).showsNoDifference())
        .filter(idle ->
            components
                .stateCollector()
                .isUnchanged(resourceNames(cluster), idle.summary().state(), context))
        .flatMap(idle -> components.sampler().latestState(id).flatMap(idle::reuseIfUnchanged))
        .map(result -> finish(cluster, result, cluster.getStatus(), cluster.getStatus()));
  }

  private RecentObservations recentObservations(
      ZookeeperCluster cluster,
      ZookeeperClusterStatus previousStatus,
      DiagnosisResult diagnosis,
      ObservedState state) {
    var id = ResourceID.fromResource(cluster);
    return new RecentObservations(
        diagnosis.fillingPvcs(),
        LeaderHistory.lastUnplannedElection(previousStatus),
        components.sampler().comparisonResult(id),
        firstReadyTimes.update(id, state));
  }

  private ReconcileSummary.Planned execute(
      ZookeeperCluster cluster,
      ValidationResult.Valid valid,
      Observation observation,
      Plan plan,
      Context<ZookeeperCluster> context) {
    var state = observation.state();
    components.events().publish(cluster, StatusEvents.beforeExecution(plan));
    var writer =
        components.writers().create(valid.ensemble(), state, observation.objects()::get, context);
    var accepted = AcceptedSpec.of(cluster, valid.ensemble().names(), observation);
    ExecutionResult executionResult =
        components.planExecutor().execute(accepted.recordIn(plan, valid.ensemble()), writer);
    var warnings = expansionCheck.warnings(valid.ensemble(), state, context.getClient());
    return new ReconcileSummary.Planned(
        LiveStateWarnings.prependTo(valid.withWarnings(warnings), observation),
        state,
        plan,
        executionResult);
  }

  /** Updates the change slot, notifies the metrics and the other controllers, and requeues. */
  private UpdateControl<ZookeeperCluster> finish(
      ZookeeperCluster cluster,
      ReconcileSummary result,
      ZookeeperClusterStatus previousStatus,
      ZookeeperClusterStatus status) {
    var id = ResourceID.fromResource(cluster);
    boolean waitsForSlot =
        result instanceof ReconcileSummary.Planned planned && planned.plan().waitsForChangeSlot();
    slots.onReconciled(id, waitsForSlot, ChangeSlotPolicy.keepsSlot(result, status));
    components
        .listener()
        .onReconciled(
            cluster.getMetadata().getNamespace(),
            cluster.getMetadata().getName(),
            result.effective(),
            StatusMetrics.between(previousStatus, status));
    int fleetSize = slots.holdsOrIsNearFront(id) ? 1 : components.sampler().clusterCount();
    return UpdateControl.<ZookeeperCluster>noUpdate()
        .rescheduleAfter(
            requeueDelay.compute(
                result, status, repeatedActionTracker.track(id, result), fleetSize));
  }

  /** Reports that an ensemble has a user or an owned znode. */
  public void requestAccessRules(ResourceID cluster) {
    accessRules.add(cluster);
  }

  /** Drops all state about a deleted resource. */
  public void onDeleted(String namespace, String name) {
    var id = new ResourceID(name, namespace);
    forget(id);
    ownership.forgetCluster(id);
  }

  private void forget(ResourceID id) {
    memory.forget(id);
    slots.release(id);
    components.sampler().stopPolling(id);
  }

  /** Returns how many ensembles other installations of the operator manage. */
  public int countOwnedElsewhere() {
    return ownership.countOwnedByOthers();
  }

  /** Returns how many ensembles are being changed. */
  public int slotsTaken() {
    return slots.takenCount();
  }

  private ResourceNames resourceNames(ZookeeperCluster cluster) {
    return new ResourceNames(
        cluster.getMetadata().getNamespace(),
        cluster.getMetadata().getName(),
        settings.defaults().get().clusterDomain(),
        OriginMapper.toOrigin(cluster.getSpec()));
  }

  @Override
  public List<EventSource<?, ZookeeperCluster>> prepareEventSources(
      EventSourceContext<ZookeeperCluster> context) {
    List<EventSource<?, ZookeeperCluster>> sources =
        new ArrayList<>(ClusterEventSources.of(context, settings.stableAddresses()));
    sources.add(new SamplerEventSource(components.sampler()));
    sources.add(accessRules);
    return sources;
  }
}
