package dev.quorate.tenant.shared;

import dev.quorate.ensemble.lookup.CachedEnsemble;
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

    /** Returns whether a new session would have the same addresses and credentials. */
    boolean fits(CachedEnsemble current) {
      return ensemble.connectAddresses().equals(current.connectAddresses())
          && ensemble.ensemble().equals(current.ensemble())
          && ensemble.topology().equals(current.topology())
          && ensemble.running().equals(current.running())
          && ensemble.memberCertificate().equals(current.memberCertificate());
    }
  }

  public SessionPool(Function<CachedEnsemble, TreeSession> sessionFactory) {
    this.sessionFactory = sessionFactory;
  }

  /** Lends the session that all reconciliations of an ensemble use at the same time. */
  public TreeSession shared(CachedEnsemble ensemble) {
    return lend(ensemble, true);
  }

  /** Lends a session for work on a whole subtree, whose largest response may end the connection. */
  public TreeSession exclusive(CachedEnsemble ensemble) {
    return lend(ensemble, false);
  }

  private TreeSession lend(CachedEnsemble ensemble, boolean isShared) {
    var lease = take(ensemble, isShared);
    try {
      return lease.open().borrow(() -> giveBack(lease));
    } catch (RuntimeException e) {
      giveBack(lease);
      throw e;
    }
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
