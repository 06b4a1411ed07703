package dev.quorate.scenario.restart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.testing.Manifests;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests sidecars and init containers that users add to the pods and that fail through no fault of
 * the server.
 */
@Tag("roll")
class UserContainersIT extends EnsembleTestBase {
  private static final String SINGLE_MEMBER = "alone";
  private static final String SIDECAR =
      "containers: [{name: proxy, image: \"docker.io/library/zookeeper:3.9.7\", command: [/bin/bash,"
          + " -c, \"while :; do sleep 1; done\"], readinessProbe: {exec: {command: [\"%s\"]},"
          + " periodSeconds: 2}}]";
  private static final String INIT =
      "initContainers: [{name: volume-permissions, image: \"docker.io/library/zookeeper:3.9.7\","
          + " command: [/bin/bash, -c, \"exit 7\"]}]";

  @BeforeAll
  void startOperator() {
    useCluster(RunningCluster.withOperator("other-containers"));
  }

  private static String manifestWith(String name, int voters, String containers) {
    return Manifests.ensemble(name, voters)
        .replace("  pod:\n", "  pod:\n    template: {spec: {%s}}\n".formatted(containers));
  }

  @Test
  @Order(1)
  void ensembleFormsButIsNotReadyWhileSidecarIsNotReady() {
    user.apply(manifestWith(SINGLE_MEMBER, 1, SIDECAR.formatted("false")));
    user.awaitCondition(SINGLE_MEMBER, "QuorumAvailable", "True LeaderElected");
    cluster.await(() ->
        assertThat(user.message(SINGLE_MEMBER, "Ready"))
            .contains("alone-0", "the container proxy is not ready"));
    assertThat(user.condition(SINGLE_MEMBER, "Ready")).isEqualTo("False MembersNotReady");
  }

  /** The PDB counts the pod as unavailable and would prevent its eviction. */
  @Test
  @Order(2)
  void correctedSidecarIsRolledOutToUnreadyPod() {
    user.apply(manifestWith(SINGLE_MEMBER, 1, SIDECAR.formatted("true")));
    user.awaitReady(SINGLE_MEMBER);
    user.delete(SINGLE_MEMBER);
  }

  @Test
  @Order(3)
  void failingInitContainerIsReportedWithExitCode() {
    user.apply(manifestWith(ZK, 3, INIT));
    cluster.await(() ->
        assertThat(user.status(ZK).orElseThrow().members())
            .hasSize(3)
            .allSatisfy(m ->
                assertThat(m.message())
                    .contains("volume-permissions", "exited with code 7", "kubectl")));
    applyAndAwaitReady(Manifests.ensemble(ZK, 3));
  }

  @Test
  @Order(4)
  void rollingRestartStopsAtFirstUnreadyPod() {
    var first = liveMembers.followers().getFirst();
    var before = liveMembers.uids();
    user.apply(manifestWith(ZK, 3, SIDECAR.formatted("false")));
    cluster.await(() ->
        assertThat(user.message(ZK, "Ready")).contains(first, "the container proxy is not ready"));
    assertThat(liveMembers.uids()).filteredOn(before::contains).hasSize(2);

    applyAndAwaitReady(Manifests.ensemble(ZK, 3));
    assertThat(liveMembers.uids()).filteredOn(before::contains).hasSize(2);
  }
}
