package dev.quorate.tenant.shared;

import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.zookeeper.znode.TreeSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/**
 * Lends superuser sessions, so that their number does not depend on how many users and znodes an
 * ensemble has. A session is lent only during its first seconds, and closed when its last borrower
 * has returned it after that. An idle operator therefore has none.
 */
public final class SessionPool implements AutoCloseable {

  /** Bounds the use of outdated credentials or addresses that the ensemble has not reported. */
  private static final Duration LENDING_PERIOD = Duration.ofSeconds(5);

  private final EnsembleCache ensembles;
  private final Function<CachedEnsemble, TreeSession> sessionFactory;
  private final List<Lease> lendable = new ArrayList<>();

  /** A session that its first borrower opens. The pool's lock guards the number of borrowers. */
  private final class Lease {
    private final CachedEnsemble ensemble;
    private final boolean isShared;
    private int borrowers;
    private TreeSession session;

    Lease(CachedEnsemble ensemble, boolean isShared) {
      this.ensemble = ensemble;
      this.isShared = isShared;
    }

    /** Reads the credentials from the API server, so it must not run under the pool's lock. */
    synchronized TreeSession open() {
      if (session == null) {
        session = sessionFactory.apply(ensemble);
      }
      return session;
    }

    synchronized void close() {
      if (session != null) {
        session.close();
      }
    }

    /** Returns whether a new session would have the same addresses, credentials and data. */
    boolean fits(CachedEnsemble current) {
      return ensemble.connectAddresses().equals(current.connectAddresses())
          && ensemble.ensemble().owner().equals(current.ensemble().owner())
          && ensemble.topology().data().equals(current.topology().data())
          && ensemble.running().hasPreviousSuperuserPassword()
              == current.running().hasPreviousSuperuserPassword()
          && ensemble.memberCertificate().equals(current.memberCertificate());
    }
  }

  public SessionPool(
      EnsembleCache ensembles, Function<CachedEnsemble, TreeSession> sessionFactory) {
    this.ensembles = ensembles;
    this.sessionFactory = sessionFactory;
  }

  /** Lends the session that all reconciliations of an ensemble use at the same time. */
  public TreeSession shared(CachedEnsemble ensemble) {
    return lend(ensemble, true);
  }

  /**
   * Lends a session to one of the few background threads. They read whole subtrees, and a response
   * that is too large ends the connection.
   */
  public TreeSession exclusive(CachedEnsemble ensemble) {
    return lend(ensemble, false);
  }

  private TreeSession lend(CachedEnsemble ensemble, boolean isShared) {
    // A borrower with an older state of the ensemble would need a separate session.
    var current = ensembles.find(ensemble.id()).orElse(ensemble);
    findOutdated(current).forEach(this::stopLending);
    var lease = take(current, isShared);
    try {
      return lease.open().borrow(() -> giveBack(lease));
    } catch (RuntimeException e) {
      giveBack(lease);
      throw e;
    }
  }

  private synchronized List<Lease> findOutdated(CachedEnsemble current) {
    return lendable.stream()
        .filter(lease -> lease.ensemble.id().equals(current.id()) && !lease.fits(current))
        .toList();
  }

  private synchronized Lease take(CachedEnsemble ensemble, boolean isShared) {
    var lease =
        lendable.stream()
            .filter(open -> open.isShared == isShared && (isShared || open.borrowers == 0))
            .filter(open -> open.fits(ensemble))
            .findFirst()
            .orElseGet(() -> addLease(ensemble, isShared));
    lease.borrowers++;
    return lease;
  }

  private Lease addLease(CachedEnsemble ensemble, boolean isShared) {
    var lease = new Lease(ensemble, isShared);
    lendable.add(lease);
    CompletableFuture.delayedExecutor(
            LENDING_PERIOD.toMillis(), TimeUnit.MILLISECONDS, Thread::startVirtualThread)
        .execute(() -> stopLending(lease));
    return lease;
  }

  /** Closing can block, so it happens outside of the lock. */
  private void giveBack(Lease lease) {
    boolean isUnused;
    synchronized (this) {
      isUnused = --lease.borrowers == 0 && !lendable.contains(lease);
    }
    if (isUnused) {
      lease.close();
    }
  }

  private void stopLending(Lease lease) {
    boolean isUnused;
    synchronized (this) {
      isUnused = lendable.remove(lease) && lease.borrowers == 0;
    }
    if (isUnused) {
      lease.close();
    }
  }

  @Override
  public void close() {
    List<Lease> leases;
    synchronized (this) {
      leases = List.copyOf(lendable);
    }
    leases.forEach(this::stopLending);
  }
}
