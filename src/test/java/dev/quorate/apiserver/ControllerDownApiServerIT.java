package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Eventually;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Starts the operator without a CRD and without two permissions. Then restores them, as the runbook
 * QuorateControllerDown advises.
 */
@Tag("apiserver")
class ControllerDownApiServerIT {
  private static final String ROLE = "deploy/cluster-wide/cluster-role.yaml";
  private static final String USER_CRD = "crds/zookeeperusers.zookeeper.quorate.dev.yaml";

  @AutoClose private final ControlPlaneCluster cluster = ControlPlaneCluster.start();

  @Test
  void controllersAreReportedAsDownUntilTheyCanStart() {
    cluster.kubectl("delete", "-f", USER_CRD);
    revoke("list", "zookeeperbackups");
    cluster.startOperator();

    awaitLog("/readyz on port", "until you apply the RBAC rules", "until you install the CRDs");
    var metrics = cluster.operatorMetrics();
    // The controller for pravega's API is disabled, so it is not reported.
    assertThat(metrics.controllers())
        .containsOnlyKeys(
            "zookeeperbackup",
            "zookeeperbackupschedule",
            "zookeeperrestore",
            "zookeeperuser",
            "zookeeperznode")
        .doesNotContainValue(true);

    apply(ROLE);
    revoke("watch", "zookeeperznodes");
    apply(USER_CRD);

    Eventually.passes(() ->
        assertThat(metrics.controllers())
            .hasSize(5)
            .allSatisfy((name, runs) ->
                assertThat(runs).as(name).isEqualTo(!name.equals("zookeeperznode"))));

    apply(ROLE);

    Eventually.passes(
        () -> assertThat(metrics.controllers()).hasSize(5).doesNotContainValue(false));
  }

  private void awaitLog(String... messages) {
    Eventually.passes(() -> assertThat(cluster.operatorLog()).contains(messages));
  }

  private void apply(String file) {
    cluster.kubectl("apply", "--server-side", "--force-conflicts", "-f", file);
  }

  private void revoke(String verb, String resource) {
    var role = cluster.client().rbac().clusterRoles().withName(ControlPlaneCluster.OPERATOR).get();
    role.getRules().stream()
        .filter(rule -> rule.getResources().equals(List.of(resource)))
        .forEach(rule -> rule.getVerbs().remove(verb));
    cluster.client().resource(role).update();
  }
}
