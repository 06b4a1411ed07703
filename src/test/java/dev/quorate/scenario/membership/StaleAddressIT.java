package dev.quorate.scenario.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Kubernetes reassigns the Service addresses of a deleted ensemble while its pods still try to
 * reach each other at those addresses.
 */
@Tag("membership")
class StaleAddressIT {
  private static final String ZK = "zk";

  @Test
  void bootstrapWaitsUntilNoOldPodUsesItsAddresses() {
    try (var cluster = RunningCluster.withOperator("sought-address")) {
      var client = cluster.local().client();
      var leftover = client.resource(leftoverPod(currentServiceSubnet(client))).create();
      var user = cluster.user();
      user.apply(Manifests.ensemble(ZK, 1));

      user.awaitCondition(ZK, "Ready", "False CreatingEnsemble");
      assertThat(user.message(ZK, "Ready"))
          .contains(
              "Service zk-member-0 has the IP address 10.96.",
              "which pod default/old-2 of another ensemble still");
      cluster.awaitReconciles(3);
      assertThat(cluster.liveMembers(ZK).pods()).isEmpty();

      client.resource(leftover).withGracePeriod(0).delete();
      user.awaitReady(ZK);
    }
  }

  /**
   * Returns the third octet of the newest Service address. All local clusters in one JVM share the
   * allocator, so it depends on the tests that ran before.
   */
  private static int currentServiceSubnet(KubernetesClient client) {
    var service =
        Yaml.parse(
            Service.class,
            "{metadata: {name: probe, namespace: default}, spec: {ports: [{port: 1}]}}");
    var address = client.resource(service).create().getSpec().getClusterIP();
    return Integer.parseInt(address.split("\\.", -1)[2]);
  }

  /** Returns a pod whose deleted ensemble had all the addresses that will be assigned next. */
  private static Pod leftoverPod(int subnet) {
    List<HostAlias> aliases =
        IntStream.range(0, 2 * 256)
            .mapToObj(i ->
                new HostAlias(
                    List.of("old-" + i), "10.96.%d.%d".formatted(subnet + i / 256, i % 256)))
            .toList();
    var pod =
        Yaml.parse(
            Pod.class,
            "{metadata: {name: old-2, namespace: default}, spec: {containers: [{name: zookeeper, image: none}]}}");
    pod.getMetadata().setLabels(Labels.commonLabels("old"));
    pod.getSpec().setHostAliases(aliases);
    return pod;
  }
}
