package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.screen.ClusterScreen;
import dev.quorate.cli.screen.OutdatedStatus;
import dev.quorate.cli.screen.PlanScreen;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.model.kubernetes.Labels;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that {@code plan} and {@code status} do not present an outdated status as current. */
class OutdatedStatusTest {
  private static void assertPlanIsUnknown(ClusterFactsFixture cluster) {
    var facts = cluster.withAnnotation(Labels.PLAN, "true").facts();

    assertThat(String.join(" ", PlanScreen.of(facts, ColorMode.PLAIN)))
        .contains("the plan is unknown")
        .doesNotContain("--approve");
    assertThat(PlanScreen.isUnknown(facts)).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"invalid-while-serving", "two-voters-down", "paused"})
  void missingPlanProvesNothingWhileTheOperatorCannotPlan(String situation) {
    assertPlanIsUnknown(ClusterFactsFixture.of(situation));
  }

  @Test
  void planOfAnEarlierSpecIsNotOffered() {
    assertPlanIsUnknown(ClusterFactsFixture.of("waiting-for-approval").withGeneration(99));
  }

  @Test
  void ensembleWhosePodsAreGoneIsNotCalledReady() {
    var facts =
        ClusterFactsFixture.of("ready").healthy().withoutPod("zk-0").withoutPod("zk-1").facts();

    assertThat(
            ClusterScreen.of(facts, ClusterFactsFixture.ACTIVE_OPERATOR, ColorMode.PLAIN)
                .getFirst())
        .contains("status out of date")
        .doesNotContain("ready");
  }

  @Test
  void externalVotersOfAMigrationDoNotCountAsFailed() {
    var facts =
        ClusterFactsFixture.of("ready").healthy().withStatusField("quorum", "{voters: 6}").facts();

    assertThat(OutdatedStatus.isContradicted(facts)).isFalse();
  }
}
