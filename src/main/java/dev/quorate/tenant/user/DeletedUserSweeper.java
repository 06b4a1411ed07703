package dev.quorate.tenant.user;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.runtime.write.ApiRejection;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.IssuedFor;
import dev.quorate.tenant.credential.revocation.IssuedUser;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import dev.quorate.tenant.shared.CascadingDeletionDetector;
import dev.quorate.tenant.shared.TenantResources;
import dev.quorate.tenant.user.plan.DepartureRule;
import dev.quorate.tenant.user.plan.UserPlanner;
import dev.quorate.tenant.user.plan.UserWrite;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Handles the ZookeeperUsers that are deleted without a finalizer, and so are not reconciled again.
 * A namespaced installation (an operator with only Roles) uses no finalizer, so this class revokes
 * its users from the record of issued users. In any installation, it removes the SASL logins of
 * deleted and moved users, also from a paused ensemble. It runs periodically, because the operator
 * may be down at the deletion.
 */
public final class DeletedUserSweeper implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(DeletedUserSweeper.class);
  private static final long INTERVAL_SECONDS = 10;

  private final ScheduledExecutorService executor =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofVirtual().name("deleted-users").factory());
  private final AtomicBoolean isRequested = new AtomicBoolean();
  private final UserObserver observer;
  private final UserPlanner planner;
  private final UserWriter writer;
  private final UserLocks locks;

  public DeletedUserSweeper(
      UserObserver observer, UserPlanner planner, UserWriter writer, UserLocks locks) {
    this.observer = observer;
    this.planner = planner;
    this.writer = writer;
    this.locks = locks;
  }

  public void start() {
    var _ =
        executor.scheduleWithFixedDelay(
            this::sweep, INTERVAL_SECONDS, INTERVAL_SECONDS, TimeUnit.SECONDS);
  }

  /** Does not wait for the next periodic run. */
  public void onUserDeleted() {
    if (resources().isNamespaced() && !executor.isShutdown() && !isRequested.getAndSet(true)) {
      executor.execute(this::sweep);
    }
  }

  private void sweep() {
    isRequested.set(false);
    observer.ensembles().ensembles().ids().forEach(cluster -> withEnsemble(cluster, this::sweep));
  }

  private void sweep(CachedEnsemble cached) {
    var absent = findAbsent(cached);
    if (!absent.isEmpty()) {
      // If the CRD is being deleted too, that takes a moment to become visible.
      var _ =
          executor.schedule(
              () -> withEnsemble(cached.id(), current -> revoke(current, absent)),
              CascadingDeletionDetector.DISCOVERY_DELAY.toMillis(),
              TimeUnit.MILLISECONDS);
    }
    // A revocation needs the logins, so it removes them itself.
    Predicate<String> isRemoved =
        owner -> hasLeft(owner, cached) && !awaitsRevocation(owner, cached);
    if (cached.sasl().loginOwners().values().stream().anyMatch(isRemoved)) {
      writer.removeLogins(cached, isRemoved);
    }
  }

  /** Returns the issued users that no longer exist, with only their name and UID. */
  private List<ZookeeperUser> findAbsent(CachedEnsemble cached) {
    if (!resources().isNamespaced()) {
      return List.of();
    }
    return observer.ensembleFacts().stores().of(cached).allIssued().entrySet().stream()
        .filter(entry -> entry.getValue().isRevokedByAbsenceFrom(cached))
        .map(entry -> toUser(UserIdentity.toResourceId(entry.getKey()), entry.getValue().uid()))
        .filter(this::isAbsent)
        .toList();
  }

  private static ZookeeperUser toUser(ResourceID id, String uid) {
    var user = new ZookeeperUser();
    user.setMetadata(
        new ObjectMetaBuilder()
            .withName(id.getName())
            .withNamespace(id.getNamespace().orElseThrow())
            .withUid(uid)
            .build());
    return user;
  }

  private boolean isAbsent(ZookeeperUser user) {
    var id = ResourceID.fromResource(user);
    var uid = resources().findUser(id).map(current -> current.getMetadata().getUid());
    return resources().canSee(id) && !uid.equals(Optional.of(user.getMetadata().getUid()));
  }

  /** Revokes users unless their CRD or ensemble was deleted too. */
  private void revoke(CachedEnsemble cached, List<ZookeeperUser> absent) {
    var detector = new CascadingDeletionDetector(writer.client());
    boolean isCascade = detector.isCascade(absent.getFirst(), cached.id());
    for (var user : absent) {
      var lock = locks.of(user);
      lock.lock();
      try {
        var facts = observer.observeAbsent(user, cached);
        var entry = facts.ensemble().orElseThrow().registered();
        if (entry.uid().equals(user.getMetadata().getUid())
            && entry.isRevokedByAbsenceFrom(cached)
            && isAbsent(user)) {
          // Without an ensemble to revoke in, the entry no longer causes a revocation.
          var spared =
              new IssuedUser(entry.uid(), /* revokeIn= */ "", entry.logins(), entry.paths());
          writer.execute(
              facts,
              isCascade ? List.of(new UserWrite.Register(spared)) : planner.planAbsence(facts));
        }
      } finally {
        lock.unlock();
      }
    }
  }

  /** Returns whether a user is deleted, or has a new ensemble and is not revoked for that. */
  private boolean hasLeft(String owner, CachedEnsemble cached) {
    var id = SaslLogins.toResourceId(owner);
    var user = resources().findUser(id).orElse(null);
    if (user == null) {
      return resources().canSee(id);
    }
    var spec = user.getSpec();
    boolean isRevokedHere =
        IssuedFor.of(user).map(IssuedFor::cluster).equals(Optional.of(cached.id()));
    return spec != null
        && spec.unreadable() == null
        && !isRevokedHere
        && !EnsembleLookup.refersTo(cached.id(), user, spec.clusterRef())
        && DepartureRule.hasMoved(
            user, cached.id(), observer.ensembles().find(user, spec.clusterRef()));
  }

  private boolean awaitsRevocation(String owner, CachedEnsemble cached) {
    var name = UserIdentity.nameOf(SaslLogins.toResourceId(owner));
    return resources().isNamespaced()
        && observer
            .ensembleFacts()
            .stores()
            .of(cached)
            .findIssued(name)
            .isRevokedByAbsenceFrom(cached);
  }

  private TenantResources resources() {
    return observer.index().resources();
  }

  private void withEnsemble(ResourceID cluster, Consumer<CachedEnsemble> action) {
    try {
      observer.ensembles().ensembles().find(cluster).ifPresent(action);
    } catch (RuntimeException e) {
      LOG.atLevel(ApiRejection.isNamespaceTerminating(e) ? Level.INFO : Level.WARN)
          .log(
              "cannot end the logins of deleted users in {}: {}",
              EnsembleLookup.format(cluster),
              e.getMessage());
    }
  }

  @Override
  public void close() {
    executor.shutdownNow();
  }
}
