package dev.quorate.e2e.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.Command;
import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.GrayFault;
import dev.quorate.e2e.RealCluster;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.prometheus.AlertVerdict;
import dev.quorate.prometheus.AlertWatch;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.MemberModes;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** An ensemble of {@link AlertsE2E}, with its clients and the Prometheus that watches it. */
record MonitoredEnsemble(
    RealCluster cluster,
    String name,
    int voters,
    EnsembleOnCluster zk,
    ClientLoad load,
    AlertWatch alerts) {
  /**
   * These workers have a majority of every ensemble, because local volumes keep members in place.
   */
  static final List<String> MAJORITY_NODES = List.of("worker-1", "worker-2");

  static MonitoredEnsemble start(RealCluster cluster, int voters, AlertWatch alerts)
      throws Exception {
    var name = "zk" + voters;
    var zk = new EnsembleOnCluster(cluster, cluster.client().getNamespace(), name);
    zk.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata: {name: %s}
        spec:
          replicas: %d
          version: 3.9.5
          jvm: {heap: 128Mi, options: ["-XX:TieredStopAtLevel=1"]}
          storage: {data: {size: 1Gi, storageClassName: local}}
          pod:
            nodeSelector: {%s}
            resources: {requests: {cpu: 100m, memory: 384Mi}, limits: {memory: 384Mi}}
        """
            .formatted(name, voters, voters == 1 ? "kubernetes.io/hostname: worker-1" : ""));
    zk.awaitReady();
    assertThat(zk.nodes()).hasSize(voters);
    alerts.awaitMonitored(name);
    return new MonitoredEnsemble(
        cluster,
        name,
        voters,
        zk,
        ClientLoad.start(lastKnownAddresses(zk), Duration.ofMillis(500)),
        alerts);
  }

  /** A client needs an address to open a new session, even while there are no pods. */
  private static Supplier<Map<String, String>> lastKnownAddresses(EnsembleOnCluster zk) {
    var known = new AtomicReference<Map<String, String>>();
    return () -> known.accumulateAndGet(zk.addresses(), (old, now) -> now.isEmpty() ? old : now);
  }

  /** Returns the leader, and as many followers as a majority needs. */
  List<String> majority() {
    return Stream.concat(Stream.of(zk.leader()), zk.followers().stream())
        .limit(voters / 2 + 1)
        .toList();
  }

  String address(String pod) {
    return zk.addresses().get(pod);
  }

  ProcessHandle server(String pod) {
    return GrayFault.findServerProcess(address(pod));
  }

  String volume(String pod) {
    return cluster
        .client()
        .persistentVolumeClaims()
        .withName("data-" + pod)
        .get()
        .getSpec()
        .getVolumeName();
  }

  /** Runs a script on the node, in the root folder of the member's volume. */
  void runInVolume(String pod, String script) {
    var path =
        cluster
            .client()
            .persistentVolumes()
            .withName(volume(pod))
            .get()
            .getSpec()
            .getLocal()
            .getPath();
    // The test has its own mounts, which may lack volumes that were mounted after its start.
    Command.run("bash", "-ec", "cd \"/proc/$(cat \"$0/../../pid/etcd\")/root$0\"; " + script, path);
  }

  void change(String spec) {
    zk.patchSpec(spec);
    zk.awaitReady();
  }

  void runCli(String... arguments) {
    var output = CliRunner.using(cluster.kubeconfig()).run(arguments);
    assertThat(output.exitCode()).as("%s%s", output.out(), output.err()).isZero();
  }

  AlertVerdict judgeSince(Instant start) {
    return alerts.judge(name, load.writePauses(start), start, Instant.now());
  }

  /** Does not read the status, because the operator may be down. */
  void awaitRecovery() {
    int writes = load.acknowledged();
    await("another write", () -> load.acknowledged() > writes);
    await(
        "all members serve",
        () ->
            cluster
                        .client()
                        .pods()
                        .withLabels(Labels.clusterSelector(name))
                        .withLabel(Labels.ROLE)
                        .list()
                        .getItems()
                        .stream()
                        .filter(pod -> !pod.isMarkedForDeletion() && Readiness.isPodReady(pod))
                        .count()
                    == voters
                && !zk.modes().contains(MemberModes.NONE));
    alerts.awaitMonitored(name);
    await("no outage alert", () -> !alerts.hasOutageAlert(name));
  }

  void await(String description, Callable<Boolean> condition) {
    cluster.await(name + ": " + description, cluster.client().getNamespace(), condition);
  }
}
