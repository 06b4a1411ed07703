package dev.quorate.local.controllers;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.model.quorum.PodDnsMode;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.Topology;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Renderings;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests which pods of a three-member ensemble a node drain can evict under the PDB that the
 * operator creates.
 */
class DrainTest {
  private ControllerFixture fixture;

  @BeforeEach
  void start(@TempDir Path workDirectory) {
    fixture = new ControllerFixture(workDirectory);
    var ensemble = Ensembles.three();
    var servers =
        ensemble.voterIds().stream()
            .map(id -> ensemble.names().serverLine(id, Role.VOTER))
            .toList();
    var topology =
        new Topology(
            3,
            0,
            servers,
            true,
            1,
            Collections.emptySortedMap(),
            Topology.Security.NONE,
            Topology.StoredData.UNKNOWN,
            PodDnsMode.POD_ADDRESS);
    Renderings.of(ensemble, topology, MemberScripts.fromClasspath()).inApplyOrder().stream()
        .filter(o -> o instanceof StatefulSet || o instanceof PodDisruptionBudget)
        .forEach(this::apply);
    fixture.awaitCondition(() -> fixture.podNames().equals(List.of("zk-0", "zk-1", "zk-2")));
    fixture.makeReady("zk-0", "zk-1", "zk-2");
    fixture.awaitCondition(() -> hasHealthyCount(3));
  }

  private void apply(HasMetadata object) {
    object.getMetadata().setNamespace(fixture.client.getNamespace());
    object.getMetadata().setOwnerReferences(List.of());
    fixture.apply(object);
  }

  @AfterEach
  void stop() {
    fixture.close();
  }

  @Test
  void pdbAllowsOneEvictionAndRejectsASecond() {
    assertThat(evict("zk-0")).isTrue();
    assertThat(evict("zk-1")).isFalse();
  }

  /** During the election that follows the first eviction, no voter is ready. */
  @Test
  void pdbRejectsASecondEvictionEvenOfAnUnreadyPod() {
    assertThat(evict("zk-0")).isTrue();
    fixture.setPhase("zk-1", "Running", false);
    fixture.setPhase("zk-2", "Running", false);
    fixture.awaitCondition(() -> hasHealthyCount(0));
    assertThat(evict("zk-1")).isFalse();
    assertThat(evict("zk-2")).isFalse();
  }

  @Test
  void pdbAllowsEvictingOnlyTheUnreadyMember() {
    fixture.setPhase("zk-2", "Running", false);
    fixture.awaitCondition(() -> hasHealthyCount(2));
    assertThat(evict("zk-0")).isFalse();
    assertThat(evict("zk-2")).isTrue();
  }

  private boolean evict(String pod) {
    return fixture.client.pods().withName(pod).evict();
  }

  private boolean hasHealthyCount(int count) {
    var pdb = fixture.client.policy().v1().podDisruptionBudget().withName("zk").get();
    return pdb.getStatus() != null && Objects.equals(count, pdb.getStatus().getCurrentHealthy());
  }
}
