package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.controllers.Directories;
import dev.quorate.local.kubelet.Kubelet;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.testing.ServerJvm;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Injects faults into the members of one ensemble, such as frozen processes, missing DNS names,
 * slow links and damaged disks. To kill a member, use {@link LiveMembers#kill}.
 */
public final class MemberFaultInjector {
  private static final String NAMESPACE = "default";

  private final RunningCluster cluster;
  private final Kubelet kubelet;
  private final String ensemble;

  public MemberFaultInjector(RunningCluster cluster, String ensemble) {
    this.cluster = cluster;
    this.kubelet = cluster.local().kubelet();
    this.ensemble = ensemble;
  }

  /** Stops the member's processes with SIGSTOP, as if the node had no CPU time for them. */
  public void freeze(String pod) {
    kubelet.signal(NAMESPACE, pod, "STOP");
  }

  public void thaw(String pod) {
    kubelet.signal(NAMESPACE, pod, "CONT");
  }

  /**
   * Removes the member's DNS name, so that its next start waits for the name before it decides
   * anything. Returns once the name no longer resolves, because a server that started before then
   * would bind another pod's address.
   */
  public void suspendDns(String pod) {
    kubelet.hostsFile().hide(dnsName(pod));
    cluster.await(
        () -> assertThat(kubelet.files().hostsFile()).content().doesNotContain(dnsName(pod) + "."));
  }

  public void resumeDns(String pod) {
    kubelet.hostsFile().restore(dnsName(pod));
  }

  private String dnsName(String pod) {
    return "%s.%s-members.%s".formatted(pod, ensemble, NAMESPACE);
  }

  /** Kills the container, which restarts in the same pod on an empty disk. */
  public void wipe(String pod) {
    kubelet.wipeVolumes(NAMESPACE, pod);
  }

  /** Deletes the pod. Its replacement finds an empty volume. */
  public void replaceOnEmptyDisk(String pod) {
    replaceOnEmptyDisks(List.of(pod));
  }

  /** Deletes the pods. No replacement starts before all of them find empty volumes. */
  public void replaceOnEmptyDisks(List<String> pods) {
    replace(pods, pod -> kubelet.wipePvc(NAMESPACE, pvcName(pod)));
  }

  /** Deletes the pods. No replacement starts before all of them are gone. */
  public void replaceTogether(List<String> pods) {
    replace(pods, _ -> {});
  }

  /** Deletes the pod. Its replacement finds a transaction log that ends inside a record. */
  public void replaceOnTruncatedLog(String pod) {
    replace(pod, disk -> changeNewestLog(disk, (log, end) -> Arrays.copyOf(log, end - 3)));
  }

  /** Deletes the pod. Its replacement finds one wrong bit in its last transaction. */
  public void replaceOnFlippedBit(String pod) {
    replace(
        pod,
        disk ->
            changeNewestLog(
                disk,
                (log, end) -> {
                  log[end - 3] ^= 1;
                  return log;
                }));
  }

  /** The change gets the content of the log, and the offset at which its zero padding begins. */
  private static void changeNewestLog(Path disk, BiFunction<byte[], Integer, byte[]> change)
      throws IOException {
    try (var files = Files.list(disk.resolve("version-2"))) {
      var newest =
          files
              .filter(file -> file.getFileName().toString().startsWith("log."))
              .max(
                  Comparator.comparingLong(
                      file -> Long.parseLong(file.getFileName().toString().substring(4), 16)))
              .orElseThrow();
      var log = Files.readAllBytes(newest);
      int end = log.length;
      while (log[end - 1] == 0) {
        end--;
      }
      Files.write(newest, change.apply(log, end));
    }
  }

  /** Deletes the pod. Its replacement finds a database that cannot be read. */
  public void replaceOnCorruptData(String pod) {
    replace(pod, disk -> corruptDatabase(disk.resolve("version-2")));
  }

  /** Deletes the pod. Its replacement finds a znode that no other member has. */
  public void replaceOnDivergentData(String pod) {
    replace(pod, DivergentData::addZnode);
  }

  /**
   * Deletes the pod. Its replacement finds a znode with a different value than on the other
   * members.
   */
  public void replaceOnDivergentValue(String pod) {
    replace(pod, DivergentData::changeValue);
  }

  /** Deletes the pod. Its replacement finds the volume that was set aside earlier. */
  public void replaceOnVolume(String pod, Path savedVolume) {
    replace(
        pod,
        disk -> {
          Directories.delete(disk);
          Files.move(savedVolume, disk);
        });
  }

  /**
   * Deletes the pod. Everything that the other member sends to its replacement is delayed.
   *
   * @return the link, which must be closed after calling {@link #resumeDns} for the other member
   */
  public SlowLink replaceBehindSlowLink(String pod, String other, Duration delay)
      throws IOException {
    var link = slowLink(other, delay);
    deletePod(pod);
    return link;
  }

  /**
   * Delays everything that the member sends to servers that resolve its name from now on.
   *
   * @return the link, which must be closed after calling {@link #resumeDns} for the member
   */
  public SlowLink slowLink(String pod, Duration delay) throws IOException {
    var address = cluster.liveMembers(ensemble).addresses().get(pod);
    var link = new SlowLink(address, delay, ServerLine.QUORUM_PORT, ServerLine.ELECTION_PORT);
    kubelet.hostsFile().redirect(dnsName(pod), link.address());
    return link;
  }

  /** Makes the database unreadable for the member's next start. */
  public void corruptData(String pod) throws IOException {
    corruptDatabase(kubelet.volumeDirectory(NAMESPACE, pvcName(pod)).resolve("version-2"));
  }

  private static void corruptDatabase(Path database) throws IOException {
    try (var files = Files.list(database)) {
      for (var file :
          files.filter(f -> f.getFileName().toString().matches("(snapshot|log)\\..*")).toList()) {
        Files.write(file, new byte[] {1, 2, 3});
      }
    }
  }

  /** Deletes the pod. Its replacement fails to write to its disk with "No space left on device". */
  public void replaceOnFullDisk(String pod) {
    replace(pod, disk -> Files.createSymbolicLink(firstWrittenFile(disk), Path.of("/dev/full")));
  }

  /** Makes the disk writable again after {@link #replaceOnFullDisk}. */
  public void freeDiskSpace(String pod) {
    try {
      Files.deleteIfExists(firstWrittenFile(kubelet.volumeDirectory(NAMESPACE, pvcName(pod))));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Path firstWrittenFile(Path disk) {
    return disk.resolve("conf").resolve("logback.xml.tmp");
  }

  /** A change to a disk that is not in use. */
  private interface DiskDamage {
    void applyTo(Path disk) throws IOException;
  }

  private void replace(String pod, DiskDamage diskDamage) {
    replace(
        List.of(pod),
        _ -> {
          try {
            diskDamage.applyTo(kubelet.volumeDirectory(NAMESPACE, pvcName(pod)));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
        });
  }

  /** Damages each pod's disk after the old pods are gone and before the new pods read them. */
  private void replace(List<String> pods, Consumer<String> damage) {
    var oldUids = cluster.liveMembers(ensemble).uids();
    pods.forEach(this::suspendDns);
    pods.forEach(this::deletePod);
    for (var pod : pods) {
      cluster.await(
          "another pod " + pod,
          () -> {
            var current =
                cluster.local().client().pods().inNamespace(NAMESPACE).withName(pod).get();
            return current != null
                && !oldUids.contains(current.getMetadata().getUid())
                && kubelet.pid(NAMESPACE, pod).isPresent();
          });
    }
    pods.forEach(damage);
    pods.forEach(this::resumeDns);
  }

  private static String pvcName(String pod) {
    return "data-" + pod;
  }

  /** Returns the PID of the JVM of a serving member. */
  public long serverPid(String pod) {
    return ServerJvm.findPid(kubelet.pid(NAMESPACE, pod).orElseThrow());
  }

  /** Delays every synchronous write to the transaction logs of the given members from now on. */
  public void delayDisks(long millis, String... pods) {
    var disk = cluster.slowDisk();
    for (String pod : pods) {
      disk.delay(serverPid(pod), millis);
    }
  }

  public void deletePod(String pod) {
    cluster.local().client().pods().inNamespace(NAMESPACE).withName(pod).delete();
  }
}
