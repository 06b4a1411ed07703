package dev.quorate.tenant.shared.revocation;

import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.tenant.acl.UserIdentities;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.zookeeper.znode.TreeSession;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;

/** Runs one {@link RevocationJob} for each cached ensemble. */
public final class RevocationJobs implements AutoCloseable {
  private final Map<ResourceID, RevocationJob> jobs = new HashMap<>();
  private final Dependencies dependencies;
  private boolean isClosed;

  /**
   * What the jobs use.
   *
   * @param users returns the current users of an ensemble
   * @param hasCleanAcls whether the ZookeeperZnodes have removed the revoked logins of a user name
   * @param requeueUser receives a user name
   */
  public record Dependencies(
      EnsembleCache ensembles,
      RevocationStores stores,
      Function<CachedEnsemble, TreeSession> sessionFactory,
      BiFunction<CachedEnsemble, Revocations, UserIdentities> users,
      BiPredicate<CachedEnsemble, String> hasCleanAcls,
      Consumer<String> requeueUser) {}

  public RevocationJobs(Dependencies dependencies) {
    this.dependencies = dependencies;
  }

  public void start() {
    dependencies.ensembles().addListener(this::onChanged);
    dependencies.ensembles().ids().forEach(this::onChanged);
  }

  private synchronized void onChanged(ResourceID cluster) {
    if (isClosed) {
      return;
    }
    if (dependencies.ensembles().find(cluster).isPresent()) {
      jobs.computeIfAbsent(cluster, id -> RevocationJob.start(id, dependencies)).wakeUp();
    } else if (jobs.containsKey(cluster)) {
      jobs.remove(cluster).stop();
      dependencies.stores().remove(cluster);
    }
  }

  @Override
  public synchronized void close() {
    isClosed = true;
    jobs.values().forEach(RevocationJob::stop);
  }
}
