package dev.quorate.scenario.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.RunningCluster;
import io.fabric8.kubernetes.api.model.Quantity;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * A storage driver whose tmpfs volumes have exactly the capacity of their PVCs and can be expanded
 * while in use.
 */
final class TmpfsVolumeDriver implements AutoCloseable {
  /** A real node also needs some time to resize a file system. */
  private static final Duration RESIZE_DELAY = Duration.ofSeconds(1);

  private final RunningCluster cluster;
  private final Map<String, Path> folders = new TreeMap<>();
  private final Map<String, Long> limits = new ConcurrentHashMap<>();
  private final ScheduledExecutorService resizer = Executors.newSingleThreadScheduledExecutor();

  TmpfsVolumeDriver(RunningCluster cluster, List<String> pvcs, String size) {
    this.cluster = cluster;
    for (var pvc : pvcs) {
      cluster
          .user()
          .apply(
              """
              apiVersion: v1
              kind: PersistentVolumeClaim
              metadata: {name: %s, namespace: default, labels: {zookeeper.quorate.dev/cluster: zk, app.kubernetes.io/managed-by: quorate}}
              spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: %s}}}
              """
                  .formatted(pvc, size));
      cluster.await("a volume", () -> capacity(pvc).isPresent());
      folders.put(pvc, cluster.local().kubelet().volumeDirectory("default", pvc));
      mount(pvc, "mode=777");
    }
    var _ =
        resizer.scheduleWithFixedDelay(
            this::resizeMounts,
            RESIZE_DELAY.toMillis(),
            RESIZE_DELAY.toMillis(),
            TimeUnit.MILLISECONDS);
  }

  private Optional<Quantity> capacity(String pvc) {
    var status =
        cluster
            .local()
            .client()
            .persistentVolumeClaims()
            .inNamespace("default")
            .withName(pvc)
            .get()
            .getStatus();
    return Optional.ofNullable(status).map(pvcStatus -> pvcStatus.getCapacity().get("storage"));
  }

  private long capacityBytes(String pvc) {
    return capacity(pvc).orElseThrow().getNumericalAmount().longValue();
  }

  private void resizeMounts() {
    folders.keySet().stream()
        .filter(pvc -> capacityBytes(pvc) > limits.get(pvc))
        .forEach(pvc -> mount(pvc, "remount"));
  }

  private void mount(String pvc, String option) {
    limits.put(pvc, capacityBytes(pvc));
    run(
        "mount",
        "-t",
        "tmpfs",
        "-o",
        option + ",size=" + limits.get(pvc),
        "tmpfs",
        folders.get(pvc).toString());
  }

  /** Fills all free disk space with a file that ZooKeeper does not know. */
  void fill() {
    folders
        .values()
        .forEach(folder ->
            run(
                "fallocate",
                "--length",
                Long.toString(folder.toFile().getFreeSpace()),
                folder.resolve("filler").toString()));
  }

  List<String> sizes() {
    return folders.keySet().stream().map(pvc -> capacity(pvc).orElseThrow().toString()).toList();
  }

  private static void run(String... command) {
    try {
      assertThat(new ProcessBuilder(command).inheritIO().start().onExit().join().exitValue())
          .as(String.join(" ", command))
          .isZero();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    resizer.close();
    folders.values().forEach(folder -> run("umount", "--lazy", folder.toString()));
  }
}
