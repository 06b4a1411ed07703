package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.MemberRecords;
import dev.quorate.model.quorum.PodDnsMode;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Topologies;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Tests which addresses the connection ConfigMap gives to clients. */
class ConnectionAddressesTest {

  /**
   * An operator outside the Kubernetes cluster does not know whether pods would still resolve their
   * own names with host aliases.
   */
  @Test
  void connectStringUsesStableAddressesEvenWithoutHostAliases() {
    var ensemble = Ensembles.of(3).build();
    SortedMap<MemberId, String> addresses = new TreeMap<>();
    ensemble.voterIds().forEach(id -> addresses.put(id, "10.0.0." + id.value()));
    var topology = withAddresses(Topologies.formed(ensemble), addresses);

    var desired =
        DesiredResources.of(
            ensemble, topology, topology.withoutAddresses(), MemberScripts.fromClasspath());

    assertThat(desired.connection().orElseThrow().getData().get("connectString").split(","))
        .hasSize(3)
        .allMatch(address -> address.matches("[a-z]+-member-\\d\\..*:2181"));
    assertThat(desired.voters().getSpec().getTemplate().getSpec().getHostAliases()).isEmpty();
  }

  private static Topology withAddresses(Topology topology, SortedMap<MemberId, String> addresses) {
    return new Topology(
        topology.voterReplicas(),
        topology.observerReplicas(),
        topology.servers(),
        topology.formed(),
        topology.maxUnavailable(),
        Collections.unmodifiableSortedMap(addresses),
        new Security(
            topology.tls(), topology.clientTls(), AuthStage.NONE, topology.security().flags()),
        new Topology.StoredData(
            Optional.empty(),
            false,
            false,
            Optional.empty(),
            topology.data().lastRunningVersion(),
            false,
            MemberRecords.NONE),
        PodDnsMode.POD_ADDRESS);
  }
}
