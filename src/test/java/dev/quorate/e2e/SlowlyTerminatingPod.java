package dev.quorate.e2e;

import dev.quorate.testing.Eventually;
import java.time.Duration;

/**
 * Uses a finalizer to keep a deleted pod for a while after its containers have exited, as happens
 * on nodes that are slow to unmount volumes.
 */
public final class SlowlyTerminatingPod implements AutoCloseable {
  private static final String FINALIZER = "example.com/held";
  private static final Duration HOLD_TIME = Duration.ofSeconds(20);

  private final RealCluster cluster;
  private final String namespace;
  private final String name;
  private final Thread release;

  public SlowlyTerminatingPod(RealCluster cluster, String namespace, String name) {
    this.cluster = cluster;
    this.namespace = namespace;
    this.name = name;
    setFinalizers("[\"" + FINALIZER + "\"]");
    release = Thread.startVirtualThread(this::releaseAfterDeletion);
  }

  private void releaseAfterDeletion() {
    try {
      Eventually.holds(name + " is deleted", this::isDeleted);
      Thread.sleep(HOLD_TIME);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      setFinalizers("null");
    }
  }

  private boolean isDeleted() {
    var pod = cluster.client().pods().inNamespace(namespace).withName(name).get();
    return pod != null && pod.getMetadata().getDeletionTimestamp() != null;
  }

  private void setFinalizers(String value) {
    cluster.kubectl(
        "-n",
        namespace,
        "patch",
        "pod",
        name,
        "--type=merge",
        "-p",
        "{\"metadata\":{\"finalizers\":%s}}".formatted(value));
  }

  /** Waits until the finalizer has been removed. */
  @Override
  public void close() {
    try {
      release.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
