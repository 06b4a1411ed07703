package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.quorate.model.SaslLogin;
import dev.quorate.runtime.client.WatchSettings;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Manifests;
import dev.quorate.testing.OperatorJvm;
import dev.quorate.testing.OperatorMetrics;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Deletes a watched namespace, and with it the Role that the chart created there. Then follows the
 * runbook QuorateNamespaceMissing.
 */
@Tag("apiserver")
class MissingNamespaceApiServerIT {
  private static final String TEAM = "team-b";
  private static final String IN_OPERATOR_NAMESPACE =
      "--namespace=" + ControlPlaneCluster.OPERATOR_NAMESPACE;

  @AutoClose private final ControlPlaneCluster cluster = ControlPlaneCluster.start();
  private final ControlPlaneEnsemble zk = new ControlPlaneEnsemble(cluster, "zk");

  @BeforeEach
  void replaceTheClusterRoleWithTheRolesOfTheChart() {
    cluster.kubectl(
        "delete", "clusterrolebinding/quorate", "deployment/quorate", IN_OPERATOR_NAMESPACE);
    cluster.kubectl("create", "namespace", TEAM);
    cluster
        .helm()
        .succeed(
            "install",
            "quorate",
            "helm/quorate",
            IN_OPERATOR_NAMESPACE,
            "--take-ownership",
            "--set=crds.enabled=false,replicas=0,watch.namespaces={default,team-b}");
  }

  @Test
  void otherNamespacesAreManagedUntilTheMissingOneReturns() throws InterruptedException {
    zk.apply(1, "sasl: {clients: Accepted}\n  applications: {namespaces: [team-b]}");
    zk.apply(Manifests.user("default", "local", "Sasl"));
    zk.apply(Manifests.user(TEAM, "remote", "Sasl"));
    try (var _ = startOperator()) {
      zk.await(() -> assertThat(saslLogins()).containsOnly("local.default", "remote.team-b"));
    }

    cluster.kubectl("delete", "namespace", TEAM);
    cluster.kubectl("delete", "zkuser/local");
    var reduced = startOperator();

    zk.await(() -> assertThat(missingNamespaces(reduced)).containsExactly(TEAM));
    zk.await(() -> assertThat(saslLogins()).doesNotContain("local.default"));
    assertThat(saslLogins()).containsOnly("remote.team-b");
    cluster.kubectl("delete", "service/zk-client");
    zk.await("a repair", () -> cluster.tryKubectl("get", "service/zk-client").exitCode() == 0);

    cluster.kubectl("create", "namespace", TEAM);
    cluster
        .helm()
        .succeed("upgrade", "quorate", "helm/quorate", IN_OPERATOR_NAMESPACE, "--reuse-values");
    assertThat(Eventually.awaitExitCode(reduced)).isEqualTo(5);
    zk.apply(Manifests.user(TEAM, "new", "Sasl"));
    var complete = startOperator();

    zk.await(() -> assertThat(saslLogins()).containsOnly("new.team-b"));
    assertThat(missingNamespaces(complete)).isEmpty();
  }

  /** An open watch outlives its permission, so the operator notices the loss when it relists. */
  @Test
  void runningOperatorRestartsAfterLosingANamespace() throws InterruptedException {
    zk.apply(1, "");
    var operator = startOperator();
    zk.await("a Service", () -> cluster.tryKubectl("get", "service/zk-client").exitCode() == 0);

    cluster.kubectl("delete", "namespace", TEAM);

    await()
        .atMost(WatchSettings.DEFAULT.clusterRelistInterval().plusMinutes(1))
        .until(() -> !operator.isAlive());
    assertThat(Eventually.awaitExitCode(operator)).isEqualTo(5);
  }

  private OperatorJvm startOperator() {
    return cluster.startOperator(
        Duration.ofSeconds(1), Map.of("QUORATE_NAMESPACES", "default," + TEAM));
  }

  private Set<String> saslLogins() {
    var secret = cluster.client().secrets().withName("zk-sasl-users").get();
    return secret == null ? Set.of() : SaslLogin.readAll(secret.getData()).keySet();
  }

  private static List<String> missingNamespaces(OperatorJvm operator) {
    return OperatorMetrics.of(operator).map(OperatorMetrics::missingNamespaces).orElse(List.of());
  }
}
