package dev.quorate.e2e.failure;

import dev.quorate.e2e.Command;
import dev.quorate.e2e.GrayFault;
import dev.quorate.e2e.GrayFault.Repair;
import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.WorkersTestBase;
import dev.quorate.local.process.Signals;
import java.io.IOException;
import java.nio.file.Files;
import java.util.function.Consumer;

/** The faults of {@link AlertsE2E}. A fault of members hits a majority, including the leader. */
enum AlertFault {
  POWER_OFF(1),
  HUNG_DISK(1),
  SEPARATE(3),
  UNSCHEDULABLE(1),
  FULL_VOLUME(1),
  CORRUPT_DATA(1),
  LOST_DATA(1),
  READ_ONLY_VOLUME(1),
  /** The liveness probe ends this fault after about a minute. */
  FREEZE,
  /** The followers' packets do not reach the leader. */
  PARTITION_TOWARDS_LEADER,
  PARTITION_FROM_LEADER,
  KILL,
  DISCONNECT(1);

  private final int minVotersForOutage;

  AlertFault() {
    this(Integer.MAX_VALUE);
  }

  AlertFault(int minVotersForOutage) {
    this.minVotersForOutage = minVotersForOutage;
  }

  /** Whether writes must fail until the repair. */
  boolean causesOutage(int voters) {
    return voters >= minVotersForOutage;
  }

  /** Injects the part of the fault that all ensembles share. */
  Repair injectIntoNodes(RealCluster cluster) {
    switch (this) {
      case POWER_OFF -> onMajorityNodes("power-off");
      case DISCONNECT -> onMajorityNodes("disconnect");
      case SEPARATE -> WorkersTestBase.worker("separate", "worker-1", "worker-2", "worker-3");
      case UNSCHEDULABLE -> cluster.cordon(WorkersTestBase.WORKERS);
      default -> {
        return () -> {};
      }
    }
    return () -> {
      WorkersTestBase.WORKERS.forEach(node -> WorkersTestBase.worker("power-on", node));
      cluster.uncordon(WorkersTestBase.WORKERS);
    };
  }

  private static void onMajorityNodes(String command) {
    MonitoredEnsemble.MAJORITY_NODES.forEach(node -> WorkersTestBase.worker(command, node));
  }

  /** Injects the part of the fault that concerns one member. */
  Repair injectIntoMember(MonitoredEnsemble ensemble, String pod, boolean isLeader)
      throws IOException {
    return switch (this) {
      case POWER_OFF, DISCONNECT, SEPARATE -> () -> {};
      case UNSCHEDULABLE -> {
        replacePod(ensemble, pod);
        yield () -> {};
      }
      case KILL -> {
        ensemble.server(pod).destroyForcibly();
        yield () -> {};
      }
      case FREEZE -> GrayFault.FROZEN_PROCESS.inject(ensemble.address(pod), "");
      case HUNG_DISK -> GrayFault.HUNG_DISK.inject(ensemble.address(pod), "");
      case PARTITION_TOWARDS_LEADER ->
          isLeader ? dropPeerTraffic(ensemble, pod, "INPUT", "-s") : () -> {};
      case PARTITION_FROM_LEADER ->
          isLeader ? dropPeerTraffic(ensemble, pod, "OUTPUT", "-d") : () -> {};
      case FULL_VOLUME -> fillVolume(ensemble, pod);
      case CORRUPT_DATA ->
          damageData(
              ensemble, pod, "for f in version-2/{snapshot,log}.*; do echo corrupt >$f; done");
      case LOST_DATA -> damageData(ensemble, pod, "find . -mindepth 1 -delete");
      case READ_ONLY_VOLUME -> breakVolume(ensemble, pod);
    };
  }

  private static Repair dropPeerTraffic(
      MonitoredEnsemble ensemble, String pod, String chain, String side) {
    var peers = ensemble.zk().addresses();
    peers.remove(pod);
    var network = "--net=/proc/%d/ns/net".formatted(ensemble.server(pod).pid());
    Consumer<String> iptables =
        operation ->
            peers
                .values()
                .forEach(peer ->
                    Command.run(
                        "nsenter",
                        network,
                        "iptables",
                        "-w",
                        operation,
                        chain,
                        side,
                        peer,
                        "-j",
                        "DROP"));
    iptables.accept("-I");
    return () -> iptables.accept("-D");
  }

  private static Repair fillVolume(MonitoredEnsemble ensemble, String pod) {
    // Root may use the reserved blocks, so this leaves nothing for the server.
    ensemble.runInVolume(
        pod, "fallocate -l $(($(df -B1 --output=avail . | tail -1) + 20000000)) filler");
    return () -> {
      ensemble.runInVolume(pod, "rm filler");
      replacePod(ensemble, pod);
    };
  }

  /** The repair puts the files back, which also works without the operator. */
  private static Repair damageData(MonitoredEnsemble ensemble, String pod, String script)
      throws IOException {
    var copy = Files.createTempFile("volume", ".tar");
    var server = ensemble.server(pod);
    Signals.send("STOP", server.pid());
    ensemble.runInVolume(pod, "tar --sparse -cf %s .; %s".formatted(copy, script));
    server.destroyForcibly();
    return () -> {
      ensemble.runInVolume(pod, "find . -mindepth 1 -delete; tar -xf " + copy);
      Files.delete(copy);
      replacePod(ensemble, pod);
    };
  }

  private static Repair breakVolume(MonitoredEnsemble ensemble, String pod) {
    // The error would discard files that an earlier repair has just written.
    ensemble.runInVolume(pod, "sync -f .");
    Command.run("dev/node/break-volume", ensemble.volume(pod));
    return () -> {
      Command.run("dev/node/repair-volume", ensemble.volume(pod));
      replacePod(ensemble, pod);
    };
  }

  /** After a repair, this skips the kubelet's delay for crashed containers. */
  private static void replacePod(MonitoredEnsemble ensemble, String pod) {
    ensemble.cluster().client().pods().withName(pod).delete();
  }
}
