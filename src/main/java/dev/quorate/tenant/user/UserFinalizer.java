package dev.quorate.tenant.user;

import static dev.quorate.tenant.user.UserRegistry.revokes;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.tenant.credential.revocation.IssuedFor;
import dev.quorate.tenant.shared.CascadingDeletionDetector;
import dev.quorate.tenant.user.plan.UserTypeCheck;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Implements {@code spec.whenDeleted: Revoke}, the default. A finalizer keeps the deleted resource
 * until its revocation is recorded or its ensemble is gone. A namespaced installation uses the
 * {@link UserRegistry} instead.
 */
public record UserFinalizer(EnsembleLookup ensembles, UserRegistry registry, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(UserFinalizer.class);

  /** How long the cached state of a deleted user counts as proof if it cannot be read again. */
  private static final Duration CACHE_TRUST = Duration.ofMinutes(1);

  /** How the reconciliation of the user continues. */
  public sealed interface Result {
    /**
     * It continues.
     *
     * @param problem why a later deletion would not revoke the credentials
     */
    record Proceed(Optional<ConditionValue> problem) implements Result {}

    /** It ends, and starts again later with the current state of the resource. */
    record Retry(Duration delay) implements Result {}

    /** It ends, because a revocation is due and has to wait. */
    record Wait(ConditionValue condition) implements Result {}
  }

  private static Result proceed() {
    return new Result.Proceed(Optional.empty());
  }

  private static Result retrySoon() {
    return new Result.Retry(ResourceRequeueDelays.SOON);
  }

  /** Adds or removes the finalizer, and revokes a user that is deleted or has a new ensemble. */
  public Result reconcile(ZookeeperUser user) {
    var issued = revokes(user) ? IssuedFor.of(user) : Optional.<IssuedFor>empty();
    boolean isDue =
        user.isMarkedForDeletion()
            || issued.filter(previous -> hasMovedFrom(previous.cluster(), user)).isPresent();
    try {
      if (isDue && issued.isPresent()) {
        return revokeAndRelease(user, issued.get());
      }
      return isDue ? releaseUnissued(user) : track(user, issued);
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT || ApiRejection.isDeleted(user, e)) {
        return retrySoon();
      }
      var cause = rejection(e);
      return isDue ? waitFor(user, cause) : new Result.Proceed(Optional.of(notInEffect(cause)));
    }
  }

  private Result releaseUnissued(ZookeeperUser user) {
    write(user, Optional.empty(), false);
    return proceed();
  }

  /** A namespaced installation removes an earlier finalizer only once the user is registered. */
  private Result track(ZookeeperUser user, Optional<IssuedFor> issued) {
    var cached = findCached(user);
    var next = revokes(user) ? updated(user, issued) : Optional.<IssuedFor>empty();
    if (registry.isNamespaced()) {
      cached.ifPresent(ensemble -> registry.register(user, ensemble));
      write(user, next, next.isPresent() && cached.isEmpty() && user.hasFinalizer(Labels.REVOKE));
    } else {
      write(user, next, next.isPresent());
      cached.ifPresent(ensemble -> registry.register(user, ensemble));
    }
    return proceed();
  }

  private Optional<CachedEnsemble> findCached(ZookeeperUser user) {
    return Optional.ofNullable(user.getSpec())
        .flatMap(spec -> ensembles.findCached(user, spec.clusterRef()));
  }

  /** Records the user's new credentials. Returns why its deletion might not revoke them. */
  public Optional<ConditionValue> onIssued(ZookeeperUser user, CachedEnsemble ensemble) {
    try {
      if (!registry.hasKnownLogins(user, ensemble)) {
        registry.register(user, ensemble);
      }
      return Optional.empty();
    } catch (KubernetesClientException e) {
      return Optional.of(notInEffect(rejection(e)));
    }
  }

  private static String rejection(KubernetesClientException e) {
    return "the Kubernetes API rejected a request: " + ApiRejection.message(e);
  }

  /** Returns whether the user has credentials in the ensemble that are yet to be revoked there. */
  public static boolean covers(ZookeeperUser user, ResourceID cluster) {
    return revokes(user) && IssuedFor.of(user).filter(i -> i.cluster().equals(cluster)).isPresent();
  }

  /**
   * Returns whether the user has a new ensemble. A wrong reference must not lock the application
   * out, so the new ensemble must accept the user. An ensemble of another operator installation
   * only has to exist, because this operator does not know its state.
   */
  public boolean hasMovedFrom(ResourceID cluster, ZookeeperUser user) {
    var reference = user.getSpec().clusterRef();
    if (EnsembleLookup.refersTo(cluster, user, reference)) {
      return false;
    }
    var next = ensembles.find(user, reference);
    return next instanceof EnsembleLookup.Result.Found(CachedEnsemble ensemble)
        ? UserTypeCheck.isAccepted(user.getSpec(), ensemble)
        : next instanceof EnsembleLookup.Result.OtherInstallation;
  }

  private Optional<IssuedFor> updated(ZookeeperUser user, Optional<IssuedFor> issued) {
    var reference = user.getSpec().clusterRef();
    return issued
        .or(() ->
            ensembles
                .findCached(user, reference)
                .map(_ -> new IssuedFor(EnsembleLookup.clusterId(user, reference), List.of())))
        .map(known -> withCurrentPaths(user, known));
  }

  private IssuedFor withCurrentPaths(ZookeeperUser user, IssuedFor issued) {
    return issued.plus(registry.revoker().currentPaths(user, issued.cluster()));
  }

  private Result revokeAndRelease(ZookeeperUser user, IssuedFor issued) {
    if (user.isMarkedForDeletion()
        && CascadingDeletionDetector.isTooRecent(user, clock.instant())) {
      return retrySoon();
    }
    var cascade =
        new CascadingDeletionDetector(ensembles.client())
            .findDeletedCrdOrCluster(user, issued.cluster());
    if (cascade.isPresent()) {
      LOG.info("the credentials are not revoked, because {}", cascade.get());
      return release(user);
    }
    // This check comes second, because a CRD can be recreated only when its resources are gone.
    return isCurrent(user) ? revoke(user, issued) : retrySoon();
  }

  private Result revoke(ZookeeperUser user, IssuedFor issued) {
    var cluster = issued.cluster();
    var reference =
        new ClusterReferenceSpec(cluster.getName(), cluster.getNamespace().orElseThrow());
    // A registered user was admitted once, so its namespace need not be admitted any more.
    var cached =
        ensembles
            .findCached(user, reference)
            .or(() ->
                ensembles
                    .ensembles()
                    .find(cluster)
                    .filter(found -> registry.isRegistered(user, found)));
    if (cached.isPresent()) {
      registry.revoke(user, cached.get(), issued.paths());
      return release(user);
    }
    return switch (ensembles.find(user, reference)) {
      case EnsembleLookup.Result.Unavailable cause -> waitFor(user, cause.condition().message());
      case EnsembleLookup.Result.Found _ -> retrySoon();
      case EnsembleLookup.Result.OtherInstallation _ ->
          user.isMarkedForDeletion()
              ? new Result.Retry(ResourceRequeueDelays.WHILE_WAITING)
              : waitFor(user, "a different operator installation manages the previous ensemble");
    };
  }

  /**
   * The cache may show a resource that has changed or is gone. A namespaced installation cannot
   * check that after the deletion of the namespace, which takes its permissions away.
   */
  private boolean isCurrent(ZookeeperUser user) {
    var metadata = user.getMetadata();
    try {
      return ensembles
          .client()
          .resources(ZookeeperUser.class)
          .inNamespace(metadata.getNamespace())
          .withField("metadata.name", metadata.getName())
          .list()
          .getItems()
          .stream()
          .anyMatch(live ->
              live.getMetadata().getResourceVersion().equals(metadata.getResourceVersion()));
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_FORBIDDEN && wasJustDeleted(user)) {
        return true;
      }
      throw e;
    }
  }

  private boolean wasJustDeleted(ZookeeperUser user) {
    return user.isMarkedForDeletion()
        && Instant.parse(user.getMetadata().getDeletionTimestamp())
            .plus(CACHE_TRUST)
            .isAfter(clock.instant());
  }

  private Result release(ZookeeperUser user) {
    write(user, Optional.empty(), false);
    return retrySoon();
  }

  /** Writes the finalizer and the annotation together. */
  private void write(ZookeeperUser user, Optional<IssuedFor> issued, boolean hasFinalizer) {
    var text = issued.map(known -> known.toAnnotation(user));
    if (user.hasFinalizer(Labels.REVOKE) == hasFinalizer
        && OwnedObjectMetadata.annotation(user, Labels.ISSUED_FOR).equals(text.orElse(""))) {
      return;
    }
    var finalizers = new ArrayList<>(user.getFinalizers());
    finalizers.remove(Labels.REVOKE);
    if (hasFinalizer) {
      finalizers.add(Labels.REVOKE);
    }
    new ObjectWriter(ensembles.client())
        .mergePatch(
            user,
            MergePatch.ifUnchanged(user)
                .with("metadata.finalizers", finalizers)
                .withAnnotation(Labels.ISSUED_FOR, text.orElse(null)));
  }

  private static ConditionValue notInEffect(String cause) {
    return ConditionValue.ofFalse(
        Reason.API_REFUSED,
        ("spec.whenDeleted is not in effect, because the operator cannot update the finalizer or"
                + " its record of the users: %s; apply the RBAC rules of this operator version, or"
                + " change the admission policy or quota")
            .formatted(cause));
  }

  private static Result waitFor(ZookeeperUser user, String cause) {
    if (!user.isMarkedForDeletion()) {
      return new Result.Wait(
          ConditionValue.ofFalse(
              Reason.WAITING_FOR_CLUSTER,
              ("the revocation in the previous ensemble has not finished: %s; to skip it, set"
                      + " spec.whenDeleted to Keep")
                  .formatted(cause)));
    }
    var command =
        ShellLine.format(
            "kubectl patch zkuser/%s -n %s --type=merge -p {\"metadata\":{\"finalizers\":null}}",
            user.getMetadata().getName(), user.getMetadata().getNamespace());
    return new Result.Wait(
        ConditionValue.ofFalse(
            Reason.DELETION_WAITS,
            ("the credentials may still work: %s; to finish the deletion without waiting for their"
                    + " revocation, remove the finalizer: %s")
                .formatted(cause, command)));
  }
}
