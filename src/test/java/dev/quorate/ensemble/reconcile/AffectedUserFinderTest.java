package dev.quorate.ensemble.reconcile;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.validation.context.UsersByAuthMethod;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.TlsFactsBuilder;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.server.mock.EnableKubernetesMockClient;
import io.fabric8.kubernetes.client.server.mock.KubernetesMockServer;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests which users count. Those that the operator may not list are unknown, not absent. */
@EnableKubernetesMockClient(https = false)
class AffectedUserFinderTest {
  private static final String USERS =
      "/apis/zookeeper.quorate.dev/v1beta1/namespaces/%s/zookeeperusers";
  private static final String REQUIRED = "tls: {clients: Required}";

  private KubernetesMockServer server;
  private KubernetesClient client;

  @BeforeEach
  void stubUserLists() {
    var list =
        """
        {"items": [{"apiVersion": "zookeeper.quorate.dev/v1beta1", "kind": "ZookeeperUser",
          "metadata": {"name": "orders", "namespace": "ns"},
          "spec": {"clusterRef": {"name": "zk"}}, "status": {"identity": "x509:CN=orders"}},
          {"apiVersion": "zookeeper.quorate.dev/v1beta1", "kind": "ZookeeperUser",
          "metadata": {"name": "kafka", "namespace": "ns"},
          "spec": {"clusterRef": {"name": "zk"}}, "status": {"identity": "sasl:kafka.ns"}}]}
        """;
    server.expect().withPath(USERS.formatted("ns")).andReturn(200, list).always();
    server.expect().withPath(USERS.formatted("shop")).andReturn(403, "{}").always();
  }

  private UsersByAuthMethod users(String spec, ObservedStates state, String... namespaces) {
    var cluster =
        Yaml.parse(
            ZookeeperCluster.class, "{metadata: {name: zk, namespace: ns}, spec: {%s}}", spec);
    var certificates = TlsFactsBuilder.of(Ensembles.of(3).tls(false).build()).build();
    return new AffectedUserFinder(client, Set.of(namespaces))
        .find(cluster, state.certificates(certificates).build());
  }

  private static ObservedStates encrypted() {
    return ObservedStates.healthy(3).tls(TlsStage.DIALLING);
  }

  @Test
  void forbiddenNamespaceIsUnknownAndHidesNoOtherUsers() {
    var users = users("", encrypted(), "shop", "ns");

    assertThat(users.byCertificate()).containsExactly("ns/orders");
    assertThat(users.incompleteReason().orElseThrow()).endsWith("the namespace shop");
    assertThat(users(REQUIRED, encrypted(), "shop").incompleteReason()).isPresent();
  }

  private Optional<Blocker> missingLogins(ObservedStates state, int secondsNotReady) {
    var cluster =
        Yaml.parse(
            ZookeeperCluster.class,
            "{metadata: {name: zk, namespace: ns}, status: {conditions: [{type: Ready, status: 'False', lastTransitionTime: '%s'}]}}",
            ObservedStates.NOW.minusSeconds(secondsNotReady));
    return new AffectedUserFinder(client, Set.of("shop", "ns"))
        .findMissingLogins(cluster, Ensembles.of(3).sasl(false).build(), state.build());
  }

  @Test
  void missingLoginDelaysOnlyTheFirstPodsAndOnlyForAMinute() {
    assertThat(missingLogins(ObservedStates.justCreated(3), 59).orElseThrow().message())
        .contains("ZookeeperUser ns/kafka");
    assertThat(missingLogins(ObservedStates.justCreated(3), 61)).isEmpty();
    assertThat(missingLogins(ObservedStates.starting(3), 0)).isEmpty();
  }

  @Test
  void missingCrdMeansThatThereAreNoUsers() {
    assertThat(users("", encrypted(), "undefined")).isEqualTo(UsersByAuthMethod.NONE);
  }

  @Test
  void missingPermissionIsIgnoredAfterTheTlsChangeHasFinished() {
    var replacingAPod = encrypted().rejectingPlaintext(true).podMissing(2);

    assertThat(users(REQUIRED, replacingAPod, "shop").incompleteReason()).isEmpty();
    assertThat(users("", ObservedStates.healthy(3), "shop").incompleteReason()).isEmpty();
  }

  @Test
  void missingPodOfAnEnsembleThatRequiresTlsLocksOutNoUser() {
    var replacingAPod = encrypted().rejectingPlaintext(true).podMissing(2);
    assertThat(users(REQUIRED, replacingAPod, "ns")).isEqualTo(UsersByAuthMethod.NONE);
  }

  @Test
  void onlyUsersOfAdmittedNamespacesCount() {
    var list =
        """
        {"items": [{"apiVersion": "zookeeper.quorate.dev/v1beta1", "kind": "ZookeeperUser",
          "metadata": {"name": "reports", "namespace": "bi"}, "status": {"identity": "digest:reports.bi"},
          "spec": {"clusterRef": {"name": "zk", "namespace": "ns"}}}]}
        """;
    server.expect().withPath(USERS.formatted("bi")).andReturn(200, list).always();
    assertThat(users(REQUIRED, encrypted(), "bi").byPassword()).isEmpty();
    assertThat(
            users(REQUIRED + ", applications: {namespaces: [bi]}", encrypted(), "bi").byPassword())
        .containsExactly("bi/reports");
  }
}
