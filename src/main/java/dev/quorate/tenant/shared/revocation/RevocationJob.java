package dev.quorate.tenant.shared.revocation;

import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.PendingRevocation;
import dev.quorate.runtime.resource.ResourceRequeueDelays;
import dev.quorate.tenant.credential.KnownUser;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.Denials;
import dev.quorate.tenant.credential.revocation.Revocation;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.shared.AccessRecords;
import dev.quorate.tenant.shared.OperatorZnodes;
import dev.quorate.zookeeper.session.RequestFailedException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Puts the recorded revocations of one ensemble into effect, in the background. Each run writes the
 * access records (znodes that make the members deny a login), marks the revocations that are in
 * effect as confirmed, and reports the others as pending. A second thread cleans the ACLs of
 * deleted users, so that no denial waits for a large subtree.
 *
 * <p>The enforcement is <em>active</em> if all members check the access records, and
 * <em>complete</em> if no request can bypass them. Unless it is complete, a revocation is confirmed
 * only when the ACLs are clean.
 */
final class RevocationJob {
  private static final Logger LOG = LoggerFactory.getLogger(RevocationJob.class);

  /** Bounds the time for which older data goes unnoticed if the ensemble reports no change. */
  private static final Duration CHECK_INTERVAL = Duration.ofMinutes(1);

  private static final Duration IDLE = Duration.ofDays(1);

  private final ExecutorService threads =
      Executors.newThreadPerTaskExecutor(Thread.ofVirtual().name("revocations").factory());
  private final Semaphore wakeUps = new Semaphore(0);
  private final ResourceID cluster;
  private final RevocationJobs.Dependencies dependencies;
  private volatile boolean isCleaning;
  private volatile long nextCleaningNanos = System.nanoTime();
  private volatile Map<String, String> cleaningFailures = Map.of();

  /** The users with a revoked login whose access record has yet to be written. */
  private Set<String> undenied = Set.of();

  private RevocationJob(ResourceID cluster, RevocationJobs.Dependencies dependencies) {
    this.cluster = cluster;
    this.dependencies = dependencies;
  }

  /** The job does nothing before its first {@link #wakeUp}. */
  static RevocationJob start(ResourceID cluster, RevocationJobs.Dependencies dependencies) {
    var job = new RevocationJob(cluster, dependencies);
    job.threads.execute(job::run);
    return job;
  }

  void wakeUp() {
    wakeUps.release();
  }

  void stop() {
    threads.shutdownNow();
  }

  private void run() {
    var delay = IDLE;
    try {
      while (!threads.isShutdown()) {
        var _ = wakeUps.tryAcquire(delay.toMillis(), TimeUnit.MILLISECONDS);
        wakeUps.drainPermits();
        delay = dependencies.ensembles().find(cluster).map(this::tryToWork).orElse(IDLE);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  /** Returns the delay of the next run. */
  private Duration tryToWork(CachedEnsemble cached) {
    var store = dependencies.stores().of(cached);
    store.setListener(this::wakeUp);
    try {
      return work(cached, store);
    } catch (RequestFailedException | RuntimeException e) {
      if (!threads.isShutdown()) {
        var name = EnsembleLookup.format(cluster);
        LOG.info("cannot apply the revocations of {}, will retry: {}", name, e.getMessage());
        store.lastParsed().ifPresent(record -> report(record, _ -> "failed: " + e.getMessage()));
      }
      return ResourceRequeueDelays.WHILE_WAITING;
    }
  }

  /** Applies the record unless the ensemble blocks that, and updates its Secrets' owners. */
  private Duration work(CachedEnsemble cached, RevocationStore store)
      throws RequestFailedException {
    boolean isActive = cached.running().access().isActive();
    // Without enforcement, an empty record is not read again.
    var record = isActive || !store.lastRead().isEmpty() ? store.read() : store.lastRead();
    var blocker = findBlocker(cached);
    if (!isActive || blocker.isPresent()) {
      store.forgetDenials();
    }
    blocker.ifPresent(cause -> report(record, _ -> cause));
    try {
      return blocker.isPresent() ? IDLE : apply(cached, store, record);
    } finally {
      store.updateOwners();
    }
  }

  private Duration apply(CachedEnsemble cached, RevocationStore store, Revocations stored)
      throws RequestFailedException {
    boolean isActive = cached.running().access().isActive();
    boolean hasAclsToClean = startCleaning(cached, store, stored);
    // Users must learn of denials that the record has lost, so an empty record is applied for them.
    var applied =
        isActive && (!stored.isEmpty() || store.hasUsers()) ? deny(cached, store) : stored;
    var confirmed = confirm(cached, store, applied);
    boolean hasPending = report(confirmed, name -> describeWait(cached, name));
    if (hasPending || hasAclsToClean) {
      return ResourceRequeueDelays.WHILE_WAITING;
    }
    return isActive && !applied.isEmpty() ? CHECK_INTERVAL : IDLE;
  }

  /** Returns why the operator must not change the ensemble's data. */
  static Optional<String> findBlocker(CachedEnsemble cached) {
    if (cached.ensemble().paused()) {
      return Optional.of("the ensemble is paused");
    }
    if (cached.ensemble().requests().stopped()) {
      return Optional.of("the ensemble is stopped");
    }
    if (cached.topology().data().restoring()) {
      return Optional.of("the ensemble is being restored");
    }
    return cached.topology().formed()
        ? Optional.empty()
        : Optional.of("the ensemble has not formed its first quorum");
  }

  /** Writes the missing access records, and returns the revocations that are now enforced. */
  private Revocations deny(CachedEnsemble cached, RevocationStore store)
      throws RequestFailedException {
    try (var session = dependencies.sessions().shared(cached)) {
      var znodes = new OperatorZnodes(session);
      var records = new AccessRecords(znodes);
      var record = store.synchronize(znodes, this::requeueUser);
      var existing = new Denials(records.findDenied(), record);
      // If the write fails, these users stay in the field and are reported as pending.
      undenied = new HashSet<>(record.find(entry -> !existing.covers(entry)));
      store.setDenials(records.apply(record, existing.fingerprints()));
      undenied.forEach(this::requeueUser);
      undenied = Set.of();
      return record;
    }
  }

  /**
   * Records which revocations are in effect, because the data of a stopped ensemble cannot show it.
   *
   * @param applied the record whose denials are written, if the members enforce any
   */
  private Revocations confirm(CachedEnsemble cached, RevocationStore store, Revocations applied) {
    boolean isComplete = cached.running().access().isComplete();
    boolean isSynced = dependencies.index().resources().isSynced();
    var confirmed =
        applied.find(Revocation::pending).stream()
            .filter(name -> isComplete || (isSynced && hasCleanAcls(cached, name, applied)))
            .toList();
    return confirmed.isEmpty() ? applied : store.update(all -> all.confirm(confirmed, applied));
  }

  /** Returns whether the revoked logins of a user are gone from the ACLs of its subtrees. */
  private boolean hasCleanAcls(CachedEnsemble cached, String name, Revocations record) {
    var departure = record.of(name).departure();
    // The entry of a deleted or moved user lists the subtrees that have yet to be cleaned.
    if (departure.absent() || !departure.paths().isEmpty()) {
      return departure.paths().isEmpty();
    }
    var index = dependencies.index();
    var id = UserIdentity.toResourceId(name);
    boolean usesEnsemble =
        index.resources().findUser(id).stream()
            .filter(user -> user.getSpec() != null)
            .anyMatch(
                user -> EnsembleLookup.refersTo(cached.id(), user, user.getSpec().clusterRef()));
    if (!usesEnsemble) {
      return true;
    }
    var identity =
        index.findUser(id).flatMap(KnownUser::identity).orElse(UserIdentity.revoked(name));
    return !record.hasRevokedLogin(identity)
        && index.subtreesOf(id, cached.id()).containOnly(identity);
  }

  private void requeueUser(String name) {
    dependencies.index().resources().requeueUser(UserIdentity.toResourceId(name));
  }

  private String describeWait(CachedEnsemble cached, String name) {
    if (cached.running().access().isComplete()) {
      return "the operator is writing the access records";
    }
    var failure = cleaningFailures.get(name);
    return failure == null
        ? "the operator is removing the credentials from the ACLs"
        : "cannot remove the credentials from the ACLs: " + failure;
  }

  /** Publishes the pending revocations with their causes, and returns whether there are any. */
  private boolean report(Revocations record, Function<String, String> cause) {
    boolean needsAcls =
        dependencies.ensembles().find(cluster).stream()
            .noneMatch(cached -> cached.running().access().isComplete());
    var pending = new ArrayList<PendingRevocation>();
    for (var name : record.texts().keySet()) {
      var entry = record.of(name);
      boolean hasPaths = !entry.departure().paths().isEmpty();
      if (entry.pending() || undenied.contains(name) || (needsAcls && hasPaths)) {
        var user = EnsembleLookup.format(UserIdentity.toResourceId(name));
        var since = Instant.ofEpochMilli(entry.revokedAt());
        pending.add(new PendingRevocation(user, since, cause.apply(name)));
      }
    }
    if (!threads.isShutdown()) {
      dependencies.ensembles().setPendingRevocations(cluster, pending);
    }
    return !pending.isEmpty();
  }

  /** Starts cleaning the ACLs of deleted users if that is due. Returns whether any remain. */
  private boolean startCleaning(CachedEnsemble cached, RevocationStore store, Revocations record) {
    var names = record.findDeparted(departure -> !departure.paths().isEmpty());
    if (!names.isEmpty() && !isCleaning && System.nanoTime() - nextCleaningNanos >= 0) {
      isCleaning = true;
      threads.execute(() -> clean(cached, store, names));
    }
    return !names.isEmpty();
  }

  private void clean(CachedEnsemble cached, RevocationStore store, List<String> names) {
    try {
      cleaningFailures = new DeletedUserAclCleaner(cached.id(), store, dependencies).clean(names);
      if (!cleaningFailures.isEmpty()) {
        nextCleaningNanos = System.nanoTime() + ResourceRequeueDelays.WHILE_WAITING.toNanos();
      }
    } finally {
      isCleaning = false;
      wakeUp();
    }
  }
}
