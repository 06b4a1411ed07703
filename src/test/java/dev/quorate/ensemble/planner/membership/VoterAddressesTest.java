package dev.quorate.ensemble.planner.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.planner.PlannerFixture;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.ensemble.state.StableAddressFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.LiveObjectBuilder;
import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.HostAlias;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests when voters get stable addresses, and when those are passed to pods. */
class VoterAddressesTest {
  private static <T extends HasMetadata> Stream<T> applied(ObservedStates states, Class<T> type) {
    return new PlannerFixture()
        .plan(Ensembles.three(), states).actions().stream()
            .filter(Action.Apply.class::isInstance)
            .map(action -> ((Action.Apply) action).desired())
            .filter(type::isInstance)
            .map(type::cast);
  }

  @Test
  void servicesAreCreatedOneReconciliationBeforeThePods() {
    assertThat(applied(ObservedStates.justCreated(3), Service.class))
        .extracting(service -> service.getMetadata().getName())
        .contains("zk-member-0", "zk-member-1", "zk-member-2");
    assertThat(applied(ObservedStates.justCreated(3), StatefulSet.class)).isEmpty();
    assertThat(applied(ObservedStates.justCreated(3).withoutFormedRecord(), StatefulSet.class))
        .hasSize(1);
  }

  @Test
  void existingServiceIpsBecomeHostAliases() {
    var states = ObservedStates.healthy(3).object(service("zk-member-1", "10.96.0.12"));
    assertThat(applied(states, StatefulSet.class).flatMap(VoterAddressesTest::aliases))
        .containsExactly(
            new HostAlias(List.of("zk-1.zk-members.ns.svc.cluster.local"), "10.96.0.12"));
  }

  @Test
  void unmanagedServiceIsNeitherUsedNorChanged() {
    var other =
        new LiveObjectBuilder("Service", "zk-member-1")
            .uid("uid")
            .managed(false)
            .clusterIp(Optional.of("10.96.0.12"))
            .build();
    var states = ObservedStates.healthy(3).object(other);
    assertThat(applied(states, StatefulSet.class).flatMap(VoterAddressesTest::aliases)).isEmpty();
    assertAllButOne(applied(states, Service.class));
    assertAllButOne(applied(states.podFailed(3, "Evicted"), Service.class));
  }

  /** Three healthy voters, with Services for the first {@code voters} ordinals. */
  private static ObservedStates withMemberServices(int voters, StableAddressFacts facts) {
    var states = ObservedStates.healthy(3).podNames(facts);
    IntStream.range(0, voters)
        .forEach(n -> states.object(service("zk-member-" + n, "10.96.0.1" + n)));
    return states;
  }

  /** Returns the endpoints that the operator publishes for DNS. */
  private static Stream<String> publishedEndpoints(ObservedStates states) {
    return applied(states, EndpointSlice.class)
        .flatMap(slice -> slice.getEndpoints().stream())
        .map(endpoint -> endpoint.getHostname() + " " + endpoint.getAddresses());
  }

  private static boolean kubernetesListsVoters(ObservedStates states) {
    var members = appliedService("zk-members", states);
    return !"observer".equals(members.getSpec().getSelector().get(Labels.ROLE));
  }

  private static Service appliedService(String name, ObservedStates states) {
    return applied(states, Service.class)
        .filter(service -> service.getMetadata().getName().equals(name))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void namesResolveToPodsByDefault() {
    var states = withMemberServices(5, StableAddressFacts.DISABLED);
    assertThat(publishedEndpoints(states)).isEmpty();
    assertThat(kubernetesListsVoters(states)).isTrue();
  }

  /** A DNS server that ignores EndpointSlices would otherwise resolve no voter at all. */
  @Test
  void podRecordsStayUntilDnsReturnsAStableAddress() {
    var unanswered = withMemberServices(5, StableAddressFacts.UNCONFIRMED);
    assertThat(publishedEndpoints(unanswered))
        .containsExactly("zk-0 [10.96.0.10]", "zk-1 [10.96.0.11]", "zk-2 [10.96.0.12]");
    assertThat(kubernetesListsVoters(unanswered)).isTrue();
    assertThat(kubernetesListsVoters(withMemberServices(5, StableAddressFacts.CONFIRMED)))
        .isFalse();
  }

  @Test
  void voterWithoutAServiceKeepsItsPodRecord() {
    assertThat(
            kubernetesListsVoters(
                withMemberServices(2, StableAddressFacts.activeSince(Instant.EPOCH))))
        .isTrue();
  }

  @Test
  void memberServiceHasAllPortsOfTheHeadlessService() {
    var states = withMemberServices(5, StableAddressFacts.UNCONFIRMED);
    assertThat(appliedService("zk-member-0", states).getSpec().getPorts())
        .isEqualTo(appliedService("zk-members", states).getSpec().getPorts());
  }

  /** The last step of a rolling restart, shortly after the other two. */
  @ParameterizedTest
  @CsvSource({
    "3, 29, wait for ClientsSettling",
    "3, 31, evict zk-1",
    "2, 31, wait for ClientsSettling"
  })
  void rolloutContinuesOnceNoClientCanHaveAPodIpCached(
      int services, int stableForSeconds, String step) {
    var now = ObservedStates.NOW;
    var states =
        withMemberServices(
                services, StableAddressFacts.activeSince(now.minusSeconds(stableForSeconds)))
            .revision("old");
    var load = new Load(0, 0, 9, OptionalLong.of(9), 0, 5, 0, 0, OptionalLong.empty(), 0);
    states.change(2, m -> m.load = Probed.known(load));
    for (int id : List.of(1, 3)) {
      states.revisionOfPod(id, PlannerFixture.revisions(Ensembles.three()).voters());
      states.change(
          id,
          m -> {
            m.readySince = Optional.of(now.minusSeconds(2));
            m.load = Probed.known(load);
          });
    }
    assertThat(new PlannerFixture().nextStepsWithActualRevisions(Ensembles.three(), states))
        .containsExactly(step);
  }

  private static void assertAllButOne(Stream<Service> services) {
    assertThat(services)
        .extracting(service -> service.getMetadata().getName())
        .contains("zk-member-0", "zk-member-2")
        .doesNotContain("zk-member-1");
  }

  private static Stream<HostAlias> aliases(StatefulSet set) {
    return set.getSpec().getTemplate().getSpec().getHostAliases().stream();
  }

  private static LiveObject service(String name, String address) {
    var owner = Optional.of(Ensembles.three().owner().uid());
    return new LiveObjectBuilder("Service", name)
        .uid("uid")
        .controllerUid(owner)
        .controllerName(Optional.of("zk"))
        .clusterIp(Optional.of(address))
        .build();
  }
}
