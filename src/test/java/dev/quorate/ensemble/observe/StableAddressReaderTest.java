package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.StableAddressFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.Role;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class StableAddressReaderTest {
  private static final ResourceNames NAMES = new ResourceNames("ns", "zk", "cluster.local");
  private static final String MANAGED_FIELDS =
      "managedFields: [{manager: quorate, time: '2026-07-01T12:00:%sZ'}]";
  private static final EndpointSlice SLICE =
      Yaml.parse(
          EndpointSlice.class,
          "{metadata: {name: zk-members-lasting, "
              + MANAGED_FIELDS
              + "}, endpoints: [{hostname: zk-0, addresses: [10.96.0.10]}]}",
          "10");

  private final List<String> dnsQueries = new ArrayList<>();

  private static Service headlessService(String selector, String second) {
    return Yaml.parse(
        Service.class,
        "{metadata: {name: zk-members, " + MANAGED_FIELDS + "}, spec: {selector: %s}}",
        second,
        selector);
  }

  private static Service observersOnlyService(String second) {
    return headlessService(Serialization.asJson(Labels.roleSelector("zk", Role.OBSERVER)), second);
  }

  private StableAddressFacts read(boolean resolves, ObservedStates states, HasMetadata... objects) {
    SortedMap<MemberId, PodFacts> pods = new TreeMap<>();
    states
        .build()
        .members()
        .forEach((id, member) -> member.pod().ifPresent(pod -> pods.put(id, pod)));
    return new StableAddressReader(
            true, (host, address) -> dnsQueries.add(host + " " + address) && resolves)
        .read(NAMES, new LiveObjects("zk", List.of(objects)), pods);
  }

  @Test
  void dnsIsQueriedForTheAddressInTheEndpointSlice() {
    var service = headlessService("{a: b}", "00");
    assertThat(read(false, ObservedStates.healthy(3), service, SLICE))
        .isEqualTo(StableAddressFacts.UNCONFIRMED);
    assertThat(dnsQueries).containsExactly("zk-0.zk-members.ns.svc.cluster.local 10.96.0.10");
    assertThat(read(true, ObservedStates.healthy(3), service, SLICE))
        .isEqualTo(StableAddressFacts.CONFIRMED);
  }

  @Test
  void dnsIsNotQueriedWithoutAReadyPod() {
    assertThat(read(true, ObservedStates.justCreated(3), headlessService("{a: b}", "00"), SLICE))
        .isEqualTo(StableAddressFacts.UNCONFIRMED);
    assertThat(dnsQueries).isEmpty();
  }

  /** The API server returns null instead of an empty list. */
  @Test
  void endpointSliceWithoutEndpointsConfirmsNothing() {
    var slice = SLICE.edit().build();
    slice.setEndpoints(null);

    assertThat(read(true, ObservedStates.healthy(3), headlessService("{a: b}", "00"), slice))
        .isEqualTo(StableAddressFacts.UNCONFIRMED);
  }

  /** A DNS outage must not switch the names back to the pod IPs. */
  @Test
  void stableAddressesAreActiveSinceTheLaterWriteRegardlessOfDns() {
    assertThat(
            read(false, ObservedStates.healthy(3), observersOnlyService("20"), SLICE).activeSince())
        .contains(Instant.parse("2026-07-01T12:00:20Z"));
    assertThat(
            read(false, ObservedStates.healthy(3), observersOnlyService("00"), SLICE).activeSince())
        .contains(Instant.parse("2026-07-01T12:00:10Z"));
    assertThat(dnsQueries).isEmpty();
  }

  @Test
  void stableAddressesAreUnconfirmedWithoutTheEndpointSlice() {
    assertThat(read(true, ObservedStates.healthy(3), observersOnlyService("00")))
        .isEqualTo(StableAddressFacts.UNCONFIRMED);
  }
}
