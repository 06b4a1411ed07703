package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.ensemble.desired.DesiredResourcesCase;
import dev.quorate.ensemble.validation.EnsembleValidator;
import dev.quorate.ensemble.validation.ValidationContext;
import dev.quorate.ensemble.validation.ValidationResult;
import dev.quorate.ensemble.validation.context.OperatorDefaults;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyIngressRule;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicyPeer;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the chart's NetworkPolicy admits the same peers on the same ports as the operator's.
 */
class ChartNetworkPolicyTest {
  private static final String MONITORING = "monitoring: [{podSelector: {matchLabels: {app: p}}}]";

  @TempDir Path folder;

  private record Admitted(Set<NetworkPolicyPeer> peers, List<Integer> ports) {}

  @ParameterizedTest
  @ValueSource(
      strings = {
        MONITORING,
        MONITORING + ", clients: [{podSelector: {matchLabels: {app: kafka}}}]",
        MONITORING + ", members: [{ipBlock: {cidr: 10.0.0.0/16}}]"
      })
  void chartPolicyAdmitsTheSamePeersAsTheOperatorPolicy(String peers) throws IOException {
    var values =
        """
        networkPolicy: {enabled: true, %s}
        spec: {networkPolicy: {%s}, applications: {namespaces: [shop]}}
        """
            .formatted(peers, peers);
    var objects = Chart.CLUSTER.render("zk", "team-a", write(values));
    var chart = findFirst(NetworkPolicy.class, objects).getSpec();
    var ensemble = ensemble(findFirst(HasMetadata.class, objects));
    var fromOperator =
        Renderings.of(ensemble, Topologies.formed(ensemble), DesiredResourcesCase.SCRIPTS)
            .networkPolicy()
            .orElseThrow()
            .getSpec();

    assertThat(chart.getPodSelector()).isEqualTo(fromOperator.getPodSelector());
    // Rule 1 admits the operator and differs: one policy selects its pods, the other its namespace.
    for (int rule : List.of(0, 2, 3)) {
      assertThat(admitted(chart.getIngress().get(rule)))
          .isEqualTo(admitted(fromOperator.getIngress().get(rule)));
    }
  }

  @Test
  void clientsOfAMigratedEnsembleKeepTheirTlsPort() throws IOException {
    var values =
        "{networkPolicy: {enabled: true}, spec: {adopt: {from: StatefulSet, tlsClientPort: 3181}}}";

    var policy =
        findFirst(NetworkPolicy.class, Chart.CLUSTER.render("zk", "team-a", write(values)));

    assertThat(admitted(policy.getSpec().getIngress().get(2)).ports())
        .containsExactly(2181, 2281, 3181);
  }

  private Path write(String values) throws IOException {
    return Files.writeString(folder.resolve("values.yaml"), values);
  }

  private static Admitted admitted(NetworkPolicyIngressRule rule) {
    return new Admitted(
        Set.copyOf(rule.getFrom()),
        rule.getPorts().stream().map(port -> port.getPort().getIntVal()).toList());
  }

  private static <T extends HasMetadata> T findFirst(Class<T> type, List<HasMetadata> objects) {
    return objects.stream()
        .filter(type::isInstance)
        .filter(o -> type != HasMetadata.class || o.getKind().equals("ZookeeperCluster"))
        .map(type::cast)
        .findFirst()
        .orElseThrow();
  }

  private static Ensemble ensemble(HasMetadata rendered) {
    var cluster = Serialization.unmarshal(Serialization.asYaml(rendered), ZookeeperCluster.class);
    var validationResult =
        new EnsembleValidator(ValidationTables.fromClasspath())
            .validate(cluster, new ValidationContext(OperatorDefaults.builtIn(), Optional.empty()));
    return ((ValidationResult.Valid) validationResult).ensemble();
  }
}
