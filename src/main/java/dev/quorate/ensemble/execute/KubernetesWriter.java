package dev.quorate.ensemble.execute;

import dev.quorate.ensemble.desired.AuthSecrets;
import dev.quorate.ensemble.desired.SuperuserSecret;
import dev.quorate.ensemble.execute.apply.ManualEditReverter;
import dev.quorate.ensemble.execute.apply.ObjectAdopter;
import dev.quorate.ensemble.execute.voters.RemainingVotersCheck;
import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.quorum.Revision;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.zookeeper.session.ClientCertificate;
import dev.quorate.zookeeper.session.Login;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * The {@link ClusterWriter} that writes to the Kubernetes API and to ZooKeeper. An instance serves
 * one reconciliation of one ensemble, and maps each action to its request. {@link FreshnessCheck}
 * checks the observed state before a disruptive write, and {@link WriteAttempts} translates errors.
 */
final class KubernetesWriter implements ClusterWriter {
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
  private final FreshnessCheck freshness;
  private final DisruptiveRequestSender disruptive;
  private final WriteAttempts attempts;

  /**
   * The spec and the observed state on which the plan is based.
   *
   * @param live looks up a cached object by kind and name
   * @param clock the clock that timed the queries to the members
   */
  record PlanBasis(
      Ensemble ensemble,
      ObservedState state,
      BiFunction<String, String, Optional<HasMetadata>> live,
      InstantSource clock) {}

  KubernetesWriter(
      PlanBasis basis,
      MembershipWriter membership,
      RemainingVotersCheck votersCheck,
      ResourceApplier applier,
      Supplier<String> passwords,
      KubernetesClient client,
      ResourceApplier.Matcher matcher) {
    this.ensemble = basis.ensemble();
    this.state = basis.state();
    this.live = basis.live();
    this.clock = basis.clock();
    this.membership = membership;
    this.votersCheck = votersCheck;
    this.applier = applier;
    this.passwords = passwords;
    this.client = client;
    this.matcher = matcher;
    freshness = new FreshnessCheck(ensemble, state, clock, client);
    disruptive = new DisruptiveRequestSender(client, freshness::remainingValidity);
    attempts = new WriteAttempts(freshness, disruptive);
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
        getsNewOwner(object)
            ? attempts.runUnlessDeleted(action, write)
            : attempts.run(action, write);
    if (!(result instanceof WriteResult.Failed)) {
      freshness.recordApplied(object);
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
            annotatePod(
                pod.name(),
                pod.uid(),
                Labels.REVISION,
                Revision.parse(revision).asEdited().toString()));
  }

  @Override
  public WriteResult createSuperuser(Action.CreateSuperuser action) {
    var secret = SuperuserSecret.of(ensemble, passwords.get());
    return attempts.runChange(action, () -> client.resource(secret).create());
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
    return attempts.runChange(action, () -> new ObjectWriter(client).apply(secret));
  }

  private WriteResult sign(Action action, CertificateWriter.SigningOperation operation) {
    return attempts.run(
        action,
        () ->
            new CertificateWriter(ensemble, name -> live.apply("Secret", name), client)
                .write(operation, clock.instant()));
  }

  @Override
  public WriteResult annotatePvc(Action.AnnotatePvc action) {
    return attempts.run(action, () -> new VolumeWriter(client, namespace()).annotate(action));
  }

  @Override
  public WriteResult updatePvc(Action.UpdatePvc action) {
    return attempts.run(action, () -> new VolumeWriter(client, namespace()).update(action));
  }

  @Override
  public WriteResult updateMetadata(Action.UpdateMetadata action) {
    return attempts.run(action, () -> new ObjectAdopter(client, ensemble).update(action));
  }

  @Override
  public WriteResult saveForRollback(Action.SaveForRollback action) {
    return attempts.run(
        action, () -> new RollbackSecretWriter(client, ensemble).save(action.statefulSetUid()));
  }

  @Override
  public WriteResult adopt(Action.AdoptObject action) {
    return attempts.runUnlessDeleted(
        action, () -> new ObjectAdopter(client, ensemble).adopt(action));
  }

  /**
   * A pod that was created after the observation may have a volume with data that it has not
   * reported yet.
   */
  @Override
  public WriteResult answerBootstrap(Action.AnswerBootstrap action) {
    return attempts.run(
        action,
        () -> {
          if (action.allowed() && !freshness.comparePods().hasSameUids()) {
            return ActionDescription.skipped(action, "the member pods have changed");
          }
          String allowed = Boolean.toString(action.allowed());
          action.pods().forEach((pod, uid) -> annotatePod(pod, uid, Labels.BOOTSTRAP, allowed));
          return WriteResult.changed();
        });
  }

  @Override
  public WriteResult retryStart(Action.RetryStart action) {
    return attempts.runChange(
        action,
        () -> annotatePod(action.pod(), action.uid(), Labels.START_AWAITED, action.elapsed()));
  }

  @Override
  public WriteResult prune(Action.Prune action) {
    return attempts.run(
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
    return attempts.run(
        action, () -> delete("pods", action.pod(), action.uid(), action.resourceVersion()));
  }

  @Override
  public WriteResult evictPod(Action.EvictPod action) {
    return attempts.run(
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
    return attempts.run(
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
    return attempts.runChange(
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
    return attempts.runOnce(action, once -> applier.apply(set, current, once, matcher));
  }

  @Override
  public WriteResult expandPvc(Action.GrowClaim action) {
    return attempts.runOnce(action, once -> new VolumeWriter(once, namespace()).expand(action));
  }

  @Override
  public WriteResult orphanPods(Action.OrphanPods action) {
    return attempts.runOnce(action, once -> new VolumeWriter(once, namespace()).orphanPods(action));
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
    return freshness.findChange(PodComparison::isUnchanged);
  }

  @Override
  public Optional<String> findChangeBeforeJoin() {
    return freshness.findChange(PodComparison::allowsJoin);
  }

  private WriteResult delete(String plural, String name, String uid, String resourceVersion) {
    return ConditionalDelete.of(uid, resourceVersion).send(disruptive, path(plural, name));
  }

  private String path(String plural, String name) {
    return "/api/v1/namespaces/%s/%s/%s".formatted(namespace(), plural, name);
  }

  private String namespace() {
    return ensemble.names().namespace();
  }

  /** A changed annotation also makes the kubelet sync the pod. */
  private void annotatePod(String pod, String uid, String key, String value) {
    var patch = MergePatch.of("metadata.uid", uid).withAnnotation(key, value);
    new ObjectWriter(client).patchPod(namespace(), pod, patch);
  }
}
