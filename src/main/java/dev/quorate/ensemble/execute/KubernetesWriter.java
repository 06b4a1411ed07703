package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.desired.AuthSecrets;
import dev.quorate.ensemble.desired.SuperuserSecret;
import dev.quorate.ensemble.execute.apply.ManualEditReverter;
import dev.quorate.ensemble.execute.apply.ObjectAdopter;
import dev.quorate.ensemble.execute.voters.RemainingVotersCheck;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.AdmissionRemedies;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Ensemble;
import dev.quorate.model.Labels;
import dev.quorate.model.MergePatch;
import dev.quorate.model.Reason;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.zookeeper.ClientCertificate;
import dev.quorate.zookeeper.Login;
import io.fabric8.kubernetes.api.Pluralize;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.fabric8.kubernetes.client.utils.ApiVersionUtil;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The {@link ClusterWriter} that writes to the Kubernetes API and to ZooKeeper. An instance serves
 * one reconciliation of one ensemble, and checks that the observed state is still current before a
 * disruptive write.
 */
public final class KubernetesWriter implements ClusterWriter {
  private static final int HTTP_TOO_MANY_REQUESTS = 429;
  private static final String DELETED = "the ZookeeperCluster was deleted";

  /**
   * How long the observed state of the members is valid. A follower that hears nothing stays with
   * its leader for this long (syncLimit x tickTime with the defaults), so within this time no
   * member can follow a different leader without a change in pod readiness.
   */
  public static final Duration OBSERVATION_VALIDITY = Duration.ofSeconds(10);

  private final Ensemble ensemble;
  private final ObservedState state;
  private final ResourceApplier applier;
  private final Supplier<String> passwords;
  private final BiFunction<String, String, Optional<HasMetadata>> live;
  private final InstantSource clock;
  private final KubernetesClient client;
  private final ResourceApplier.Matcher matcher;
  private final MembershipWriter membership;
  private final RemainingVotersCheck votersCheck;
  private final DisruptiveRequestSender disruptive;

  /** The membership ConfigMap and the StatefulSets that this reconciliation has applied. */
  private final List<HasMetadata> applied = new ArrayList<>();

  /**
   * What the reconciliation observed.
   *
   * @param live looks up a cached object by kind and name
   * @param clock the clock that timed the queries to the members
   */
  record Observation(
      Ensemble ensemble,
      ObservedState state,
      BiFunction<String, String, Optional<HasMetadata>> live,
      InstantSource clock) {}

  KubernetesWriter(
      Observation observation,
      MembershipWriter membership,
      RemainingVotersCheck votersCheck,
      ResourceApplier applier,
      Supplier<String> passwords,
      KubernetesClient client,
      ResourceApplier.Matcher matcher) {
    this.ensemble = observation.ensemble();
    this.state = observation.state();
    this.live = observation.live();
    this.clock = observation.clock();
    this.membership = membership;
    this.votersCheck = votersCheck;
    this.applier = applier;
    this.passwords = passwords;
    this.client = client;
    this.matcher = matcher;
    disruptive =
        new DisruptiveRequestSender(client, () -> OBSERVATION_VALIDITY.minus(observationAge()));
  }

  @Override
  public WriteResult apply(Action.Apply action) {
    var object = action.desired();
    Supplier<WriteResult> write =
        () -> {
          var current = withoutManualEdits(object);
          var outcome = applier.apply(object, current, client, matcher);
          // Taking an edit over is a change, even if a held template keeps the edit.
          return current.equals(live(object)) ? outcome : WriteResult.changed();
        };
    var result =
        getsNewOwner(object) ? attemptUnlessDeleted(action, write) : attempt(action, write);
    if (definesMembership(object) && !(result instanceof WriteResult.Failed)) {
      applied.add(object);
    }
    return result;
  }

  private boolean getsNewOwner(HasMetadata desired) {
    String uid = ensemble.owner().uid();
    return desired.hasOwnerReferenceFor(uid)
        && live(desired).filter(current -> !current.hasOwnerReferenceFor(uid)).isPresent();
  }

  /** Returns the live object, after preparing the removal of what a person has added to it. */
  private Optional<HasMetadata> withoutManualEdits(HasMetadata object) {
    return live(object)
        .map(current ->
            current instanceof StatefulSet set && ManualEditReverter.isNeeded(set)
                ? new ManualEditReverter(client, Labels.MANAGER)
                    .takeOver(set, editedAt -> markPodsAsOutdated(set, editedAt))
                : current);
  }

  /** An edit may be the reason why a newer pod is not ready. The planner replaces outdated pods. */
  private void markPodsAsOutdated(StatefulSet set, Instant editedAt) {
    String revision =
        set.getSpec().getTemplate().getMetadata().getAnnotations().get(Labels.REVISION);
    state.members().values().stream()
        .filter(member ->
            ensemble.names().statefulSet(member.id().role()).equals(set.getMetadata().getName()))
        .flatMap(member -> member.pod().stream())
        .filter(
            pod -> pod.readiness().readySince().isEmpty() && !pod.createdAt().isBefore(editedAt))
        .forEach(pod ->
            annotatePod(pod.name(), pod.uid(), Labels.REVISION, revision + Labels.EDITED_SUFFIX));
  }

  private boolean definesMembership(HasMetadata object) {
    String name = object.getMetadata().getName();
    return (object instanceof ConfigMap && name.equals(ensemble.names().membershipConfigMap()))
        || object instanceof StatefulSet;
  }

  @Override
  public WriteResult createSuperuser(Action.CreateSuperuser action) {
    var secret = SuperuserSecret.of(ensemble, passwords.get());
    return attemptChange(action, () -> client.resource(secret).create());
  }

  @Override
  public WriteResult createCertificates(Action.CreateCertificates action) {
    return sign(action, CertificateWriter::createCertificates);
  }

  @Override
  public WriteResult rotateCas(Action.AdvanceCaRotation action) {
    return sign(action, CertificateWriter::advanceCaRotation);
  }

  @Override
  public WriteResult copyCredentials(Action.CopyCredentials action) {
    var secret = AuthSecrets.credentials(ensemble, state.auth().credentials().data());
    return attemptChange(action, () -> new ObjectWriter(client).apply(secret));
  }

  private WriteResult sign(Action action, CertificateWriter.SigningOperation operation) {
    return attempt(
        action,
        () ->
            new CertificateWriter(ensemble, name -> live.apply("Secret", name), client)
                .write(operation, clock.instant()));
  }

  @Override
  public WriteResult annotatePvc(Action.AnnotatePvc action) {
    return attempt(action, () -> new VolumeWriter(client, namespace()).annotate(action));
  }

  @Override
  public WriteResult updatePvc(Action.UpdatePvc action) {
    return attempt(action, () -> new VolumeWriter(client, namespace()).update(action));
  }

  @Override
  public WriteResult saveForRollback(Action.SaveForRollback action) {
    return attempt(
        action, () -> new RollbackSecretWriter(client, ensemble).save(action.statefulSetUid()));
  }

  @Override
  public WriteResult adopt(Action.AdoptObject action) {
    return attemptUnlessDeleted(action, () -> new ObjectAdopter(client, ensemble).adopt(action));
  }

  /**
   * A pod that was created after the observation may have a volume with data that it has not
   * reported yet.
   */
  @Override
  public WriteResult answerBootstrap(Action.AnswerBootstrap action) {
    return attempt(
        action,
        () -> {
          if (action.allowed() && !comparePods().hasSameUids()) {
            return ActionDescription.skipped(action, "the member pods have changed");
          }
          String allowed = Boolean.toString(action.allowed());
          action.pods().forEach((pod, uid) -> annotatePod(pod, uid, Labels.BOOTSTRAP, allowed));
          return WriteResult.changed();
        });
  }

  @Override
  public WriteResult retryStart(Action.RetryStart action) {
    return attemptChange(
        action,
        () -> annotatePod(action.pod(), action.uid(), Labels.START_WAIT_TIME, action.elapsed()));
  }

  @Override
  public WriteResult prune(Action.Prune action) {
    return attempt(
        action, () -> ConditionalDelete.of(action.uid(), null).send(client, path(action)));
  }

  private String path(Action.Prune action) {
    return switch (action.kind()) {
      case NETWORK_POLICY ->
          "/apis/networking.k8s.io/v1/namespaces/%s/networkpolicies/%s"
              .formatted(namespace(), action.name());
      case SERVICE -> path("services", action.name());
      case POD -> path("pods", action.name());
      case CONFIG_MAP -> path("configmaps", action.name());
      case PVC -> path("persistentvolumeclaims", action.name());
    };
  }

  @Override
  public WriteResult deletePod(Action.DeletePod action) {
    return attempt(
        action, () -> delete("pods", action.pod(), action.uid(), action.resourceVersion()));
  }

  @Override
  public WriteResult evictPod(Action.EvictPod action) {
    return attempt(
        action,
        () ->
            action.alreadyUnavailable()
                ? delete("pods", action.pod(), action.uid(), action.resourceVersion())
                : ConditionalDelete.of(action.uid(), action.resourceVersion())
                    .evict(disruptive, namespace(), action.pod()));
  }

  @Override
  public WriteResult reconfigure(Action.Reconfigure action) {
    return membership.reconfigure(action, superuserLogin());
  }

  @Override
  public WriteResult commitBarrier(Action action, List<String> through) {
    return membership.commitBarrier(action, through, superuserLogin());
  }

  @Override
  public WriteResult checkRemainingVoters(Action action) {
    var certificate = ClientCertificate.ofOperator(secretData(ensemble.names().tlsSecret()));
    var admission = superuserLogin().map(Login.Superuser::password);
    var failures =
        votersCheck.findFailures(action, state, new Login.Anonymous(certificate, admission));
    return failures.isEmpty()
        ? WriteResult.unchanged()
        : new WriteResult.Failed(
            Reason.VOTER_NOT_SYNCED,
            "%s: postponed, because %s"
                .formatted(ActionDescription.of(action), String.join("; ", failures)));
  }

  @Override
  public WriteResult replaceVolumes(Action.ReplaceVolumes action) {
    return attempt(
        action,
        () -> {
          action
              .volumes()
              .forEach(v -> delete("persistentvolumeclaims", v.pvcName(), v.uid(), null));
          return delete("pods", action.pod(), action.uid(), action.resourceVersion());
        });
  }

  @Override
  public WriteResult deleteUnboundPvcs(Action.RecreateUnboundPvcs action) {
    return attemptChange(
        action,
        () ->
            action
                .pvcs()
                .forEach(v ->
                    delete("persistentvolumeclaims", v.pvcName(), v.uid(), v.resourceVersion())));
  }

  @Override
  public WriteResult scaleStatefulSet(Action action, StatefulSet set) {
    var current = live(set);
    return attemptOnce(action, once -> applier.apply(set, current, once, matcher));
  }

  @Override
  public WriteResult expandPvc(Action.GrowClaim action) {
    return attemptOnce(action, once -> new VolumeWriter(once, namespace()).expand(action));
  }

  @Override
  public WriteResult orphanPods(Action.OrphanPods action) {
    return attemptOnce(action, once -> new VolumeWriter(once, namespace()).orphanPods(action));
  }

  private Optional<HasMetadata> live(HasMetadata object) {
    return live.apply(object.getKind(), object.getMetadata().getName());
  }

  private Optional<Login.Superuser> superuserLogin() {
    return Login.Superuser.of(
        secretData(ensemble.names().superuserSecret()), secretData(ensemble.names().tlsSecret()));
  }

  private Map<String, String> secretData(String name) {
    return live.apply("Secret", name)
        .filter(Secret.class::isInstance)
        .map(secret -> ((Secret) secret).getData())
        .orElse(Map.of());
  }

  @Override
  public Optional<String> findChangeSincePlan() {
    return findChange(PodComparison::isUnchanged);
  }

  @Override
  public Optional<String> findChangeBeforeJoin() {
    return findChange(PodComparison::allowsJoin);
  }

  private Optional<String> findChange(Predicate<PodComparison> podsAreAsPlanned) {
    var resource = readResource().orElse(null);
    if (resource == null) {
      return Optional.of(DELETED);
    }
    if (!Objects.equals(resource.getMetadata().getGeneration(), ensemble.owner().generation())) {
      return Optional.of("the spec has changed");
    }
    // A changed annotation does not change the generation. It cancels no history that has begun.
    var annotations = resource.getMetadata().getAnnotations();
    if (ensemble
        .requests()
        .newHistory()
        .filter(request -> !state.history().equals(Optional.of(request.marker())))
        .filter(request -> !request.isMadeBy(annotations))
        .isPresent()) {
      return Optional.of("the restore or recovery was canceled");
    }
    return podsAreAsPlanned.test(comparePods())
        ? findChangedObject().or(this::findExpiredObservation)
        : Optional.of("the member pods have changed");
  }

  /**
   * Detects that the members' responses are too old, for example after a long pause of this process
   * or of the API server.
   */
  private Optional<String> findExpiredObservation() {
    return observationAge().compareTo(OBSERVATION_VALIDITY) >= 0
        ? Optional.of(observationAgeMessage())
        : Optional.empty();
  }

  private Duration observationAge() {
    return Duration.between(state.now(), clock.instant());
  }

  private String observationAgeMessage() {
    return "the observed state of the members is %d s old".formatted(observationAge().toSeconds());
  }

  /**
   * Detects an apply that was skipped because a stale cache showed the desired members or replica
   * count, although an earlier reconciliation had already changed them.
   */
  private Optional<String> findChangedObject() {
    return applied.stream()
        .filter(object -> !matchesLiveObject(object))
        .map(o -> "%s %s has changed".formatted(o.getKind(), o.getMetadata().getName()))
        .findFirst();
  }

  private boolean matchesLiveObject(HasMetadata object) {
    return switch (object) {
      case ConfigMap expected -> {
        ConfigMap current = client.resource(expected).get();
        yield current != null && Objects.equals(expected.getData(), current.getData());
      }
      case StatefulSet expected -> {
        StatefulSet current = client.resource(expected).get();
        yield current != null
            && Objects.equals(expected.getSpec().getReplicas(), current.getSpec().getReplicas());
      }
      default -> true;
    };
  }

  private static ResourceDefinitionContext resourceDefinition(Ensemble.Owner owner) {
    return new ResourceDefinitionContext.Builder()
        .withGroup(ApiVersionUtil.trimGroup(owner.apiVersion()))
        .withVersion(ApiVersionUtil.trimVersion(owner.apiVersion()))
        .withKind(owner.kind())
        .withPlural(Pluralize.toPlural(owner.kind().toLowerCase(Locale.ROOT)))
        .withNamespaced(true)
        .build();
  }

  private PodComparison comparePods() {
    return PodComparison.of(
        state,
        client
            .pods()
            .inNamespace(namespace())
            .withLabels(Labels.clusterSelector(ensemble.names().cluster()))
            .withLabel(Labels.ROLE)
            .list()
            .getItems());
  }

  private WriteResult delete(String plural, String name, String uid, String resourceVersion) {
    return ConditionalDelete.of(uid, resourceVersion).send(disruptive, path(plural, name));
  }

  private String path(String plural, String name) {
    return "/api/v1/namespaces/%s/%s/%s".formatted(namespace(), plural, name);
  }

  private WriteResult attempt(Action action, Supplier<WriteResult> write) {
    try {
      return write.get();
    } catch (KubernetesClientException e) {
      ApiRejection.rethrowIfNamespaceTerminating(e);
      return rejectionResult(action, e);
    } catch (DisruptiveRequestSender.StaleObservationException _) {
      return ActionDescription.skipped(action, observationAgeMessage());
    }
  }

  /**
   * After {@code kubectl delete --cascade=orphan}, the caches can show an object without its owner
   * before they show the deletion. A new owner reference would get the object deleted after all.
   */
  private WriteResult attemptUnlessDeleted(Action action, Supplier<WriteResult> write) {
    return attempt(
        action,
        () ->
            readResource().isPresent() ? write.get() : ActionDescription.skipped(action, DELETED));
  }

  /** Reads the ZookeeperCluster from the API server; empty if it is deleted or being deleted. */
  private Optional<GenericKubernetesResource> readResource() {
    var owner = ensemble.owner();
    return Optional.ofNullable(
            client
                .genericKubernetesResources(resourceDefinition(owner))
                .inNamespace(namespace())
                .withName(owner.name())
                .get())
        .filter(resource -> owner.uid().equals(resource.getMetadata().getUid()))
        .filter(resource -> !resource.isMarkedForDeletion());
  }

  private WriteResult attemptChange(Action action, Runnable write) {
    return attempt(
        action,
        () -> {
          write.run();
          return WriteResult.changed();
        });
  }

  /** Gives the write a client that does not retry. */
  private WriteResult attemptOnce(Action action, Function<KubernetesClient, WriteResult> write) {
    return attempt(action, () -> disruptive.send(write));
  }

  private String namespace() {
    return ensemble.names().namespace();
  }

  /** Translates a rejection by the API server into the result of the action. */
  private static WriteResult rejectionResult(Action action, KubernetesClientException e) {
    if (e.getCode() == HttpURLConnection.HTTP_NOT_FOUND && action instanceof Action.Prune) {
      return WriteResult.unchanged();
    }
    if (e.getCode() == HTTP_TOO_MANY_REQUESTS && action instanceof Action.EvictPod) {
      return new WriteResult.Failed(
          Reason.EVICTION_REFUSED,
          "%s: %s".formatted(ActionDescription.of(action), ApiRejection.message(e)));
    }
    // The client retries all other requests, so their failure is more than a single timeout.
    if (action.isDisruptive() && e.getCode() <= 0) {
      return new WriteResult.Failed(
          Reason.SITUATION_CHANGED,
          "%s: the Kubernetes API did not respond, so the operator will read the state and plan again; %s"
              .formatted(ActionDescription.of(action), ApiRejection.message(e)));
    }
    boolean hasObjectChanged = hasObjectChanged(e);
    return new WriteResult.Failed(
        hasObjectChanged ? Reason.SITUATION_CHANGED : Reason.API_REFUSED,
        "%s: %s%s%s"
            .formatted(
                ActionDescription.of(action),
                hasObjectChanged
                    ? "the object changed concurrently, so the operator will plan again; "
                    : "",
                ApiRejection.message(e),
                AdmissionRemedies.messageSuffix(action, ApiRejection.message(e))));
  }

  private static boolean hasObjectChanged(KubernetesClientException e) {
    return e.getCode() == HttpURLConnection.HTTP_CONFLICT
        || e.getCode() == HttpURLConnection.HTTP_NOT_FOUND;
  }

  /** A changed annotation also makes the kubelet sync the pod. */
  private void annotatePod(String pod, String uid, String key, String value) {
    var patch = MergePatch.of("metadata.uid", uid).withAnnotation(key, value);
    new ObjectWriter(client).patchPod(namespace(), pod, patch);
  }
}
