package dev.quorate.mistakes;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;

/** Follows every change of the voters' pods, and records how few of their servers ever ran. */
final class VoterWatch implements ResourceEventHandler<Pod>, AutoCloseable {
  private final Set<String> running = ConcurrentHashMap.newKeySet();
  private final AtomicInteger fewest = new AtomicInteger(Integer.MAX_VALUE);
  private final SharedIndexInformer<Pod> informer;

  VoterWatch(KubernetesClient client) {
    informer = client.pods().inform(this);
  }

  boolean alwaysHad(int voters) {
    return fewest.get() >= voters;
  }

  @Override
  public void onAdd(Pod pod) {
    if (isRunningVoter(pod)) {
      running.add(pod.getMetadata().getName());
    } else {
      onDelete(pod, false);
    }
  }

  @Override
  public void onUpdate(Pod before, Pod pod) {
    onAdd(pod);
  }

  @Override
  public void onDelete(Pod pod, boolean isFinalStateUnknown) {
    if (running.remove(pod.getMetadata().getName())) {
      fewest.accumulateAndGet(running.size(), Math::min);
    }
  }

  private static boolean isRunningVoter(Pod pod) {
    return pod.getMetadata().getName().matches(Sandbox.ENSEMBLE + "-\\d+")
        && !pod.isMarkedForDeletion()
        && pod.getStatus().getContainerStatuses().stream()
            .anyMatch(c -> c.getName().equals("zookeeper") && c.getState().getRunning() != null);
  }

  @Override
  public void close() {
    informer.close();
  }
}
