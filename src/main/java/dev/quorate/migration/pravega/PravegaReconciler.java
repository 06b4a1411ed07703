package dev.quorate.migration.pravega;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.migration.carryover.InvalidFieldException;
import dev.quorate.migration.carryover.PravegaCarryOver;
import dev.quorate.model.PravegaOperator;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Conditions;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.runtime.write.EventPublisher;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.zookeeper.session.CuratorZooKeeperAdmin;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.api.reconciler.ControllerConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.api.reconciler.Reconciler;
import io.javaoperatorsdk.operator.api.reconciler.UpdateControl;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles pravega's ZookeeperCluster: applies the Quorate ZookeeperCluster that it owns, and
 * copies that status back. Solr's operator reverts changes to the spec, so the only field that this
 * class writes there is {@code triggerRollingRestart}.
 */
@ControllerConfiguration(name = "pravegacluster", fieldManager = Labels.MANAGER)
public final class PravegaReconciler implements Reconciler<PravegaCluster> {
  /** Completes the log message for a missing CRD. */
  public static final String CRD_REMEDY =
      "you install the CRD "
          + PravegaOperator.RESOURCES
          + ", which comes with Solr's operator and with pravega's, but not with Quorate";

  private static final Logger LOG = LoggerFactory.getLogger(PravegaReconciler.class);
  private static final Duration POLL_INTERVAL = Duration.ofSeconds(5);
  private static final Duration RETRY_AFTER_REJECTION = Duration.ofSeconds(30);

  private static final ConditionValue NAME_CONFLICT =
      ConditionValue.ofFalse(
          Reason.NAME_CONFLICT,
          "a Quorate ZookeeperCluster with this name exists, and does not belong to this resource; wait if it is being deleted, or use a different name");

  private final Dependencies dependencies;
  private final TakeoverCheck takeoverCheck;
  private final KubernetesClient client;

  /**
   * The external dependencies of the controller.
   *
   * @param defaults supplies the operator's current defaults
   * @param admin opens sessions with the servers of pravega's operator
   */
  public record Dependencies(
      KubernetesClient client,
      Supplier<OperatorDefaults> defaults,
      ValidationTables tables,
      CuratorZooKeeperAdmin admin,
      InstantSource clock) {}

  public PravegaReconciler(Dependencies dependencies) {
    this.dependencies = dependencies;
    this.client = dependencies.client();
    this.takeoverCheck = new TakeoverCheck(client, dependencies.admin());
  }

  @Override
  public UpdateControl<PravegaCluster> reconcile(
      PravegaCluster resource, Context<PravegaCluster> context) {
    var status = new PravegaStatus(resource.getStatus(), dependencies.clock().instant());
    Duration delay;
    try {
      delay = serve(resource, status, context);
      writeStatus(resource, status);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_CONFLICT) {
        throw e;
      }
      delay = ResourceRequeueDelays.SOON;
    }
    return UpdateControl.<PravegaCluster>noUpdate().rescheduleAfter(delay);
  }

  /** Returns when to reconcile again. */
  private Duration serve(
      PravegaCluster resource, PravegaStatus status, Context<PravegaCluster> context) {
    if (resource.hasFlag(Labels.IGNORE)) {
      status.withdraw();
      return ResourceRequeueDelays.STEADY_STATE;
    }
    var existing =
        context
            .getSecondaryResource(ZookeeperCluster.class)
            .or(() -> new PravegaObjects(client, resource).find(ZookeeperCluster.class, ""));
    var owned = existing.filter(resource::isControllerOf);
    if (resource.isMarkedForDeletion()) {
      // A running pravega operator gets the time to clean up an ensemble that is still its own.
      var due =
          Instant.parse(resource.getMetadata().getDeletionTimestamp())
              .plus(PravegaOperatorCheck.QUIET_PERIOD);
      if (owned.isPresent() || dependencies.clock().instant().isAfter(due)) {
        new PravegaObjects(client, resource).removeFinalizer();
      }
      return POLL_INTERVAL;
    }
    owned.ifPresent(cluster -> status.copyMembers(cluster, resource.findImageTag()));
    try {
      if (owned.isPresent()) {
        update(resource, owned.get(), status);
        return ResourceRequeueDelays.STEADY_STATE;
      }
      var blocker = create(resource, existing, status);
      blocker.ifPresent(status::block);
      // The check of a takeover reads the whole tree.
      return blocker.filter(cause -> cause.reason() == Reason.ADOPTION_HELD).isPresent()
          ? ResourceRequeueDelays.STEADY_STATE
          : POLL_INTERVAL;
    } catch (InvalidFieldException e) {
      status.block(ConditionValue.invalidSpec(e.getMessage()));
      return ResourceRequeueDelays.STEADY_STATE;
    } catch (KubernetesClientException e) {
      ApiRejection.rethrowIfNamespaceTerminating(e);
      status.block(explain(e).orElseThrow(() -> e));
      return RETRY_AFTER_REJECTION;
    }
  }

  /** Returns empty for an error that a retry may fix. */
  private static Optional<ConditionValue> explain(KubernetesClientException e) {
    if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN) {
      return Optional.of(
          ConditionValue.ofFalse(
              Reason.API_REFUSED,
              ApiRejection.message(e)
                  + (ApiRejection.message(e).contains("ownerRef")
                      ? "; grant the operator the permissions in deploy/openshift"
                      : "; check the operator's permissions in deploy/pravega-api, and your admission policies")));
    }
    // The API server answers an unknown field with the code 500.
    return e.getCode() == ApiRejection.INVALID
            || String.valueOf(e.getMessage()).contains("failed to create typed patch object")
        ? Optional.of(rejected(ApiRejection.message(e)))
        : Optional.empty();
  }

  /** Creates the owned cluster, or returns why it cannot be created yet. */
  Optional<ConditionValue> create(
      PravegaCluster resource, Optional<ZookeeperCluster> existing, PravegaStatus status) {
    var objects = new PravegaObjects(client, resource);
    var statefulSet = objects.findStatefulSet();
    var otherOperator = PravegaOperatorCheck.findBlocker(status, statefulSet.isPresent());
    if (existing.filter(cluster -> !isRestoredWithoutOwner(cluster)).isPresent()) {
      return Optional.of(NAME_CONFLICT);
    }
    if (existing.isEmpty()) {
      objects.requireLogsInDataDir();
    }
    var target = target(resource, existing);
    if (existing.isEmpty() && statefulSet.isEmpty()) {
      PravegaCarryOver.requireNoSecuritySettings(resource.getSpec(), target);
    }
    var desired = convert(resource, target, status);
    var blocker =
        switch (validate(desired)) {
          case ValidationResult.Invalid invalid ->
              Optional.of(rejected(invalid.violations().getFirst().message()));
          case ValidationResult.Valid valid ->
              otherOperator.or(() ->
                  statefulSet.flatMap(
                      set -> takeoverCheck.findBlocker(resource, target, set, valid.ensemble())));
        };
    if (blocker.isEmpty() && isStillWanted(resource)) {
      apply(desired, status);
    }
    return blocker;
  }

  /**
   * Bypasses the cache, which can show the effect of {@code --cascade=orphan} before the deletion.
   * The user may also have excluded or changed the resource while the takeover was being checked.
   */
  private boolean isStillWanted(PravegaCluster resource) {
    var current = client.resource(resource).get();
    return current != null
        && !current.isMarkedForDeletion()
        && !current.hasFlag(Labels.IGNORE)
        && current.getMetadata().getGeneration().equals(resource.getMetadata().getGeneration())
        && current.getMetadata().getUid().equals(resource.getMetadata().getUid());
  }

  private ValidationResult validate(DesiredCluster desired) {
    return new EnsembleValidator(dependencies.tables())
        .validate(
            toCluster(desired.manifest()),
            new ValidationContext(dependencies.defaults().get(), Optional.empty()));
  }

  private ZookeeperCluster toCluster(GenericKubernetesResource manifest) {
    return client.getKubernetesSerialization().convertValue(manifest, ZookeeperCluster.class);
  }

  /** Backup tools such as Velero restore objects without their owner references. */
  private static boolean isRestoredWithoutOwner(ZookeeperCluster cluster) {
    return cluster.getMetadata().getLabels().containsKey(Labels.PRAVEGA_RESOURCE)
        && cluster.getMetadata().getOwnerReferences().isEmpty()
        && !cluster.isMarkedForDeletion();
  }

  private void update(PravegaCluster resource, ZookeeperCluster owned, PravegaStatus status) {
    var objects = new PravegaObjects(client, resource);
    boolean isReady = PravegaStatus.findCurrentReady(owned).filter(Conditions::isTrue).isPresent();
    if (!isReady) {
      objects.release();
    }
    if (objects.removeFinalizer() && isReady) {
      publish(
          resource,
          ClusterEvent.of(
              Reason.PRAVEGA_OPERATOR_RUNNING,
              "pravega's finalizer was added again, so that operator may be running; it cannot change the members or their PVCs, but scale its Deployment to 0"));
    }
    if (resource.requestsRestart()) {
      forwardRestartRequest(resource, owned);
    }
    if (!owned.isMarkedForDeletion()) {
      apply(convert(resource, target(resource, Optional.of(owned)), status), status);
    }
  }

  /** The generation identifies the request, so repeating this step causes no second restart. */
  private void forwardRestartRequest(PravegaCluster resource, ZookeeperCluster owned) {
    var request = Map.of(Labels.RESTART_AT, "generation-" + resource.getMetadata().getGeneration());
    var writer = new ObjectWriter(client);
    writer.mergePatch(owned, MergePatch.of("metadata.annotations", request));
    writer.mergePatch(resource, MergePatch.of("spec.triggerRollingRestart", false));
  }

  /** An existing cluster keeps the decisions that were made when it was created. */
  private PravegaCarryOver.Target target(
      PravegaCluster resource, Optional<ZookeeperCluster> existing) {
    var defaults = dependencies.defaults().get();
    var objects = new PravegaObjects(client, resource);
    var decisions = existing.map(cluster -> cluster.getMetadata().getAnnotations().keySet());
    return new PravegaCarryOver.Target(
        new ResourceNames(
            resource.getMetadata().getNamespace(),
            resource.getMetadata().getName(),
            defaults.clusterDomain()),
        decisions
            .map(keys -> keys.contains(Labels.ROOT_OWNED_FILES))
            .orElseGet(() -> !defaults.assignedUsers().orElse(false) && objects.hasVolumes()),
        decisions.map(keys -> keys.contains(Labels.PRAVEGA_COMMANDS)).orElse(true),
        objects::hasServiceAccount);
  }

  private DesiredCluster convert(
      PravegaCluster resource, PravegaCarryOver.Target target, PravegaStatus status) {
    var desired =
        DesiredCluster.of(
            resource,
            target,
            dependencies.tables().configKeys(),
            client.getKubernetesSerialization());
    status.reportIgnored(desired.notes());
    return desired;
  }

  private void apply(DesiredCluster desired, PravegaStatus status) {
    var applied =
        new ObjectWriter(client)
            .apply(DesiredCluster.KIND, desired.manifest(), DesiredCluster.FIELD_MANAGER);
    status.copyReady(toCluster(applied));
  }

  private static ConditionValue rejected(String cause) {
    return ConditionValue.invalidSpec(
        "the Quorate ZookeeperCluster for this resource is invalid, so nothing was changed: "
            + cause);
  }

  /** The precondition keeps a stale cache from hiding a write of pravega's operator. */
  private void writeStatus(PravegaCluster resource, PravegaStatus status) {
    status
        .findUpdate()
        .filter(_ -> !resource.isMarkedForDeletion())
        .ifPresent(update -> {
          new ObjectWriter(client).mergeStatus(resource, update);
          status.events().forEach(event -> publish(resource, event));
        });
  }

  private void publish(PravegaCluster resource, ClusterEvent event) {
    LOG.atInfo().addKeyValue("reason", event.reason().text()).log(event.message());
    new EventPublisher(client, dependencies.clock(), _ -> {}).publish(resource, List.of(event));
  }

  @Override
  public List<EventSource<?, PravegaCluster>> prepareEventSources(
      EventSourceContext<PravegaCluster> context) {
    return List.of(
        new InformerEventSource<>(
            InformerEventSourceConfiguration.from(ZookeeperCluster.class, PravegaCluster.class)
                .withLabelSelector(Labels.PRAVEGA_RESOURCE)
                .withSecondaryToPrimaryMapper(cluster -> Set.of(ResourceID.fromResource(cluster)))
                .build(),
            context));
  }
}
