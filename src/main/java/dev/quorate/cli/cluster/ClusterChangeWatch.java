package dev.quorate.cli.cluster;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * Watches one ZookeeperCluster and its pods, so that a command can redraw or check again as soon as
 * something changes.
 */
public final class ClusterChangeWatch implements AutoCloseable {
  /** Changes that follow each other within this time are treated as one. */
  private static final long DEBOUNCE_MILLIS = 100;

  private final ApiConnection apiConnection;
  private final String cluster;
  private final Semaphore changed = new Semaphore(0);
  private final Semaphore watchClosed = new Semaphore(0);
  private final List<Watch> watches = new ArrayList<>();

  public ClusterChangeWatch(ApiConnection apiConnection, String cluster) {
    this.apiConnection = apiConnection;
    this.cluster = cluster;
    openWatches();
  }

  /**
   * A user who may read but not watch still sees changes, after the timeout of {@link
   * #awaitChange}.
   */
  private void openWatches() {
    try {

      watches.add(
          apiConnection
              .resources(ZookeeperCluster.class)
              .withName(cluster)
              .watch(new SignalingWatcher<ZookeeperCluster>()));
      watches.add(
          apiConnection
              .pods()
              .withLabels(Labels.clusterSelector(cluster))
              .watch(new SignalingWatcher<Pod>()));
    } catch (KubernetesClientException _) {
      closeWatches();
      watchClosed.release();
    }
  }

  /**
   * Returns when something has changed or the timeout expires. The timeout is needed because what
   * members report changes without a Kubernetes event.
   */
  public void awaitChange(Duration timeout) throws InterruptedException {
    if (changed.tryAcquire(timeout.toMillis(), TimeUnit.MILLISECONDS)) {
      while (changed.tryAcquire(DEBOUNCE_MILLIS, TimeUnit.MILLISECONDS)) {
        changed.drainPermits();
      }
    }
    if (watchClosed.drainPermits() > 0) {
      closeWatches();
      openWatches();
    }
  }

  private void closeWatches() {
    watches.forEach(Watch::close);
    watches.clear();
  }

  @Override
  public void close() {
    closeWatches();
  }

  /** Signals every event, and the end of the watch. */
  private final class SignalingWatcher<T> implements Watcher<T> {
    @Override
    public void eventReceived(Action action, T resource) {
      changed.release();
    }

    @Override
    public void onClose(WatcherException cause) {
      watchClosed.release();
    }
  }
}
