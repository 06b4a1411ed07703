package dev.quorate.ensemble.planner;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.desired.config.ZooCfg;
import dev.quorate.ensemble.planner.volume.LogFileSizes;
import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ObservedStates;
import dev.quorate.testing.Renderings;
import dev.quorate.testing.Topologies;
import dev.quorate.testing.VolumeStateBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Tests that members restart for larger log files only after their volumes have grown. */
class LogFileSizesTest {
  private static final Ensemble SMALL = withSize("1Gi");
  private static final Ensemble LARGE = withSize("100Gi");
  private final PlannerFixture planner = new PlannerFixture();

  @Test
  void volumesGrowBeforeAnyMemberRestarts() {
    assertThat(planner.nextSteps(LARGE, running(SMALL, "1Gi")))
        .containsExactly("grow data-zk-0 to 100Gi");
    assertThat(planner.nextSteps(SMALL, running(SMALL, "1Gi"))).isEmpty();
  }

  @Test
  void membersRestartOnceAllVolumesHaveGrown() {
    assertThat(planner.plan(LARGE, running(SMALL, "100Gi")).revisions())
        .contains(PlannerFixture.revisions(LARGE));
  }

  @Test
  void stoppedMembersKeepSmallFilesUntilTheirVolumesHaveGrown() {
    var running = running(SMALL, "1Gi");
    var set = running.statefulSet(Role.VOTER).orElseThrow();
    var withoutReplicas =
        new StatefulSetFacts(
            set.version(),
            0,
            set.claimTemplates(),
            List.of(),
            set.template(),
            List.of(),
            set.volumes());
    var stopped = VolumeStateBuilder.withStatefulSets(running, Map.of(Role.VOTER, withoutReplicas));

    assertThat(LogFileSizes.forCurrentVolumes(LARGE, stopped).config())
        .containsAllEntriesOf(ZooCfg.SMALL_VOLUME_DEFAULTS);
  }

  /** An earlier release has already restarted them. */
  @Test
  void membersWithLargeFilesDoNotRestartForSmallOnes() {
    assertThat(planner.nextSteps(LARGE, running(LARGE, "1Gi")))
        .containsExactly("grow data-zk-0 to 100Gi");
  }

  private static Ensemble withSize(String size) {
    return Ensembles.of(3).storage(Ensembles.persistent(size)).build();
  }

  /** Returns members that run the given spec, on PVCs from the template of the small one. */
  private static ObservedState running(Ensemble spec, String capacity) {
    var objects = Renderings.of(spec, Topologies.formed(spec), MemberScripts.fromClasspath());
    var healthy = ObservedStates.healthy(3).revision(objects.revisions().voters()).build();
    var state =
        VolumeStateBuilder.of(Role.VOTER, healthy)
            .templatesOf(SMALL)
            .allProvisioned(capacity)
            .build();
    var set = state.statefulSet(Role.VOTER).orElseThrow();
    var template =
        new ObservedPodTemplate(
            objects.voters().getSpec().getTemplate(), objects.configuration().getData());
    return VolumeStateBuilder.withStatefulSets(
        state,
        Map.of(
            Role.VOTER,
            new StatefulSetFacts(
                set.version(),
                set.replicas(),
                set.claimTemplates(),
                set.volumes(),
                Optional.of(template),
                List.of(),
                List.of())));
  }
}
