package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.PodDnsMode;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ServicePort;
import org.junit.jupiter.api.Test;

/**
 * Tests whether the members' AdminServer is exposed, and which changes of its address restart
 * members.
 */
class AdminServerAddressTest {
  private static final Ensemble WITHOUT_ADDRESS = Ensembles.three();
  private static final Ensemble WITH_LOOPBACK = withAddress("127.0.0.1");
  private static final Ensemble WITH_WILDCARD = withAddress("0.0.0.0");

  private static Ensemble withAddress(String address) {
    return Ensembles.of(3).config(AdminServerAddress.CONFIG_KEY, address).build();
  }

  private static DesiredResources render(Ensemble ensemble, boolean loopbackByDefault) {
    Topology formed = Topologies.formed(ensemble);
    return Renderings.of(
        ensemble,
        new Topology(
            formed.voterReplicas(),
            formed.observerReplicas(),
            formed.servers(),
            formed.formed(),
            formed.maxUnavailable(),
            formed.addresses(),
            new Security(
                    formed.tls(), formed.clientTls(), AuthStage.NONE, formed.security().flags())
                .with(Security.Flag.ADMIN_ON_LOOPBACK, loopbackByDefault),
            formed.data(),
            PodDnsMode.POD_ADDRESS),
        DesiredResourcesCase.SCRIPTS);
  }

  private static boolean isExposed(DesiredResources desired) {
    var pod = desired.voters().getSpec().getTemplate().getSpec();
    boolean hasAdminPort =
        pod.getContainers().getFirst().getPorts().stream()
            .map(ContainerPort::getContainerPort)
            .anyMatch(port -> port == 8080);
    assertThat(
            desired.headlessService().getSpec().getPorts().stream()
                .map(ServicePort::getPort)
                .anyMatch(port -> port == 8080))
        .as("the Service has the port, too")
        .isEqualTo(hasAdminPort);
    assertThat(AdminServerAddress.isLoopback(pod)).isNotEqualTo(hasAdminPort);
    return hasAdminPort;
  }

  @Test
  void newEnsemblesUseLoopbackAndExistingOnesStayExposed() {
    assertThat(isExposed(render(WITHOUT_ADDRESS, true))).isFalse();
    assertThat(isExposed(render(WITHOUT_ADDRESS, false))).isTrue();
    assertThat(render(WITHOUT_ADDRESS, true).revisions())
        .as("whatever is known of its beginning restarts nobody")
        .isEqualTo(render(WITHOUT_ADDRESS, false).revisions());
  }

  @Test
  void addressInTheSpecOverridesTheDefault() {
    assertThat(isExposed(render(WITH_LOOPBACK, false))).isFalse();
    assertThat(isExposed(render(WITH_WILDCARD, true))).isTrue();
  }

  @Test
  void onlyAnAddressThatDiffersFromTheDefaultChangesTheRevision() {
    var before = render(WITHOUT_ADDRESS, false).revisions();
    assertThat(render(WITH_LOOPBACK, false).revisions()).isNotEqualTo(before);
    assertThat(render(WITH_WILDCARD, true).revisions()).isNotEqualTo(before);
    assertThat(render(WITH_LOOPBACK, true).revisions()).isEqualTo(before);
    assertThat(render(WITH_WILDCARD, false).revisions()).isEqualTo(before);
  }
}
