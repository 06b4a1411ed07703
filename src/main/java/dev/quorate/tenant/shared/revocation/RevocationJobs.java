package dev.quorate.tenant.shared.revocation;

import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.tenant.shared.SessionPool;
import dev.quorate.tenant.shared.UserZnodeIndex;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.HashMap;
import java.util.Map;

/** Runs one {@link RevocationJob} for each cached ensemble. */
public final class RevocationJobs implements AutoCloseable {
  private final Map<ResourceID, RevocationJob> jobs = new HashMap<>();
  private final Dependencies dependencies;
  private boolean isClosed;

  /** What the jobs use. */
  public record Dependencies(
      EnsembleCache ensembles,
      RevocationStores stores,
      SessionPool sessions,
      UserZnodeIndex index) {}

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
