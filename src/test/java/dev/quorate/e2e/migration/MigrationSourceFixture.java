package dev.quorate.e2e.migration;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.RealCluster;
import dev.quorate.scenario.UserShell;
import dev.quorate.testing.MemberModes;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A running source ensemble.
 *
 * @param installed its StatefulSet as it was installed
 * @param service the name and the port of the Service that its clients use
 */
record MigrationSourceFixture(
    RealCluster cluster, UserShell shell, StatefulSet installed, String service) {

  String name() {
    return installed.getMetadata().getName();
  }

  String namespace() {
    return installed.getMetadata().getNamespace();
  }

  int replicas() {
    return installed.getSpec().getReplicas();
  }

  String kubectl(String... arguments) {
    return cluster.kubectlIn(namespace(), arguments);
  }

  String exec(int n, String script) {
    return kubectl("exec", name() + "-" + n, "--", "bash", "-c", script);
  }

  /** Waits until all pods have been replaced and are serving. */
  void awaitAllPodsReplaced(List<String> before) {
    cluster.await(
        namespace(),
        () -> assertThat(uids()).hasSize(replicas()).doesNotContainAnyElementsOf(before));
    awaitServing();
  }

  void awaitServing() {
    cluster.await(
        namespace(),
        () -> {
          assertThat(pods()).hasSize(replicas()).allMatch(Readiness::isPodReady);
          assertThat(addresses().values().stream().map(MemberModes::modeAt))
              .doesNotContain(MemberModes.NONE);
        });
  }

  /** Returns the pods with the ensemble's names, regardless of which operator manages them. */
  List<Pod> pods() {
    return cluster.client().pods().inNamespace(namespace()).list().getItems().stream()
        .filter(pod -> pod.getMetadata().getName().matches(name() + "-\\d"))
        .toList();
  }

  List<String> uids() {
    return pods().stream().map(pod -> pod.getMetadata().getUid()).toList();
  }

  SortedMap<String, String> addresses() {
    SortedMap<String, String> addresses = new TreeMap<>();
    pods().stream()
        .filter(pod -> pod.getStatus().getPodIP() != null)
        .forEach(pod -> addresses.put(pod.getMetadata().getName(), pod.getStatus().getPodIP()));
    return addresses;
  }

  /**
   * Returns the UIDs of the PVCs and of the Services that clients use. A recreated object has a
   * different UID.
   */
  List<String> pvcAndServiceUids() {
    return kubectl(
            "get",
            "pvc,service",
            "-o",
            "custom-columns=NAME:.metadata.name,UID:.metadata.uid",
            "--no-headers")
        .lines()
        .map(line -> line.replaceAll(" +", " "))
        .filter(line ->
            line.matches(
                "(.+-%s-\\d|%s|%s) .*"
                    .formatted(
                        name(),
                        service.replaceFirst(":.*", ""),
                        installed.getSpec().getServiceName())))
        .toList();
  }

  /** Returns the host name and the port of the client Service. */
  String serviceAddress() {
    return service.replace(":", ".%s.svc.cluster.local:".formatted(namespace()));
  }

  /** Returns the host names and the port of the pods. */
  List<String> podAddresses() {
    return IntStream.range(0, replicas())
        .mapToObj(n ->
            "%s-%d.%s.%s.svc.cluster.local:2181"
                .formatted(name(), n, installed.getSpec().getServiceName(), namespace()))
        .toList();
  }

  /**
   * Waits until each address leads to a server that is, or is not, of the given version. Uses a
   * shell, because this JVM would cache the addresses.
   */
  void awaitNamesLeadTo(String version, boolean expected) {
    for (String address :
        Stream.concat(Stream.of(serviceAddress()), podAddresses().stream()).toList()) {
      cluster.await(
          namespace(),
          () -> {
            String report =
                shell
                    .run(
                        "timeout 3 bash -c 'exec 3<>/dev/tcp/%s; echo srvr >&3; cat <&3'"
                            .formatted(address.replace(':', '/')))
                    .text();
            assertThat(report).as(address).contains("Mode: ");
            assertThat(report.contains("version: " + version)).as(report).isEqualTo(expected);
          });
    }
  }
}
