package dev.quorate.ensemble.desired.pod;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Tests that a placement rule without a label selector applies to the members. */
class PodPlacementTest {
  private static final Map<String, String> MEMBERS = Labels.roleSelector("zk", Role.VOTER);

  private static TopologySpreadConstraintBuilder zones() {
    return new TopologySpreadConstraintBuilder()
        .withMaxSkew(1)
        .withTopologyKey("topology.kubernetes.io/zone")
        .withWhenUnsatisfiable("DoNotSchedule");
  }

  private static DesiredResources spread(TopologySpreadConstraint rule) {
    return desired(Ensembles.of(3).pod(pod -> pod.spread(rule)));
  }

  private static DesiredResources desired(Ensembles builder) {
    var ensemble = builder.build();
    return Renderings.of(ensemble, Topologies.formed(ensemble), MemberScripts.fromClasspath());
  }

  private static PodSpec pod(DesiredResources desired) {
    return desired.voters().getSpec().getTemplate().getSpec();
  }

  /**
   * The added selector does not enter the revision, so an operator upgrade does not restart an
   * ensemble that already has such a rule.
   */
  @Test
  void spreadConstraintWithoutSelectorGetsTheMemberSelectorOutsideTheRevision() {
    var withoutSelector = spread(zones().build());
    var withSelector =
        spread(zones().withNewLabelSelector().withMatchLabels(MEMBERS).endLabelSelector().build());

    assertThat(pod(withoutSelector).getTopologySpreadConstraints())
        .isEqualTo(pod(withSelector).getTopologySpreadConstraints());
    assertThat(withoutSelector.revisions().voters())
        .isNotEqualTo(withSelector.revisions().voters());
  }

  @Test
  void userSelectorIsKept() {
    var rule =
        zones().withNewLabelSelector().addToMatchLabels("app", "all").endLabelSelector().build();

    assertThat(pod(spread(rule)).getTopologySpreadConstraints()).containsExactly(rule);
  }

  @Test
  void antiAffinityWithoutSelectorGetsTheMemberSelector() {
    var antiAffinity =
        Yaml.parse(
            Affinity.class,
            """
            podAntiAffinity:
              requiredDuringSchedulingIgnoredDuringExecution:
              - {topologyKey: kubernetes.io/hostname}
            """);

    var terms =
        pod(desired(Ensembles.of(3).pod(pod -> pod.affinity(antiAffinity))))
            .getAffinity()
            .getPodAntiAffinity()
            .getRequiredDuringSchedulingIgnoredDuringExecution();
    assertThat(terms)
        .singleElement()
        .satisfies(term -> assertThat(term.getLabelSelector().getMatchLabels()).isEqualTo(MEMBERS));
  }
}
