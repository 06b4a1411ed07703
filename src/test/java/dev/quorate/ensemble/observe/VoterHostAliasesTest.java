package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Uses two voters, whose Services have the addresses 10.96.0.11 and 10.96.0.12. */
class VoterHostAliasesTest {
  private static final ResourceNames NAMES = new ResourceNames("ns", "zk", "cluster.local");

  private final VoterHostAliases aliases =
      VoterHostAliases.of(
          NAMES,
          new LiveObjects(
              "zk",
              List.of(
                  Yaml.parse(StatefulSet.class, "{metadata: {name: zk}, spec: {replicas: 2}}"),
                  service(0, "10.96.0.11"),
                  service(1, "10.96.0.12"),
                  service(2, "10.96.0.13"))));

  private static HasMetadata service(int ordinal, String address) {
    return Yaml.parse(
        Service.class,
        "{metadata: {name: '%s'}, spec: {clusterIP: '%s'}}",
        "zk-member-" + ordinal,
        address);
  }

  /** Creates a pod with these host aliases for the voters, in order. */
  private static Pod podWithAliases(String... addresses) {
    var pod = new PodBuilder().withNewMetadata().withName("zk-0").endMetadata().withNewSpec();
    for (int i = 0; i < addresses.length; i++) {
      pod.addNewHostAlias()
          .withIp(addresses[i])
          .withHostnames("zk-%d.zk-members.ns.svc.cluster.local".formatted(i))
          .endHostAlias();
    }
    return pod.endSpec().build();
  }

  @Test
  void podNeedsNoDnsOnlyWithAnAliasForEveryVoter() {
    assertThat(aliases.areAllSetOn(podWithAliases("10.96.0.11", "10.96.0.12"))).isTrue();
    assertThat(aliases.areAllSetOn(podWithAliases("10.96.0.11"))).isFalse();
    assertThat(aliases.areAllSetOn(podWithAliases())).isFalse();
  }

  @Test
  void aliasIsStaleIfTheServiceHasANewAddress() {
    assertThat(aliases.areStaleOn(podWithAliases("10.96.0.11", "10.96.0.99"))).isTrue();
    assertThat(aliases.areStaleOn(podWithAliases("10.96.0.11", "10.96.0.12"))).isFalse();
    assertThat(aliases.areStaleOn(podWithAliases("10.96.0.11"))).isFalse();
    assertThat(aliases.areStaleOn(podWithAliases())).isFalse();
  }
}
