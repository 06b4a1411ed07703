package dev.quorate.e2e;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Records how many other pods were ready whenever a pod started to terminate, in order. This must
 * be observed live, because a pod's status shows only the last time that it became ready.
 */
public final class PodDeletionRecorder implements Watcher<Pod>, AutoCloseable {
  private final Map<String, Boolean> readyByUid = new HashMap<>();
  private final List<Long> othersReady = new ArrayList<>();
  private final Watch watch;

  public PodDeletionRecorder(EnsembleOnCluster ensemble) {
    this.watch = ensemble.watchPods(this);
  }

  @Override
  public synchronized void eventReceived(Action action, Pod pod) {
    var uid = pod.getMetadata().getUid();
    boolean isTerminating =
        action == Action.DELETED || pod.getMetadata().getDeletionTimestamp() != null;
    if (!isTerminating) {
      readyByUid.put(uid, Readiness.isPodReady(pod));
    } else if (readyByUid.remove(uid) != null) {
      othersReady.add(readyByUid.values().stream().filter(ready -> ready).count());
    }
  }

  public synchronized List<Long> othersReady() {
    return List.copyOf(othersReady);
  }

  @Override
  public void onClose(WatcherException cause) {
    throw new IllegalStateException("pods are not seen any more", cause);
  }

  @Override
  public void close() {
    watch.close();
  }
}
