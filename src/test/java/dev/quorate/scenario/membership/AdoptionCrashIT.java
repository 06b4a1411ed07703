package dev.quorate.scenario.membership;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.CrashTrigger;
import dev.quorate.scenario.OperatorCrashRunner;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.Manifests;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Kills the operator after every write of an adoption, and checks that the next operator resumes
 * it.
 */
@Tag("crash")
class AdoptionCrashIT {
  /** One write each for three PVCs, three pods, two StatefulSets and three evictions. */
  private static final int MIN_CRASHES = 11;

  @Test
  void adoptionCompletesWhenOperatorIsKilledAfterEachWrite(TestReporter reporter) throws Exception {
    try (var cluster = RunningCluster.withOperator("adoption-crash")) {
      var previous = new PravegaEnsemble(cluster);
      previous.createResourceAndObjects();
      previous.awaitServing();
      previous.deleteResourceAndOrphanObjects();
      var identities = previous.pvcAndServiceUids();
      var liveMembers = cluster.liveMembers(PravegaEnsemble.NAME);
      var start = Instant.now();
      try (var load = ClientLoad.start(previous::addresses)) {
        long epoch = liveMembers.epochOf(previous.addresses());

        var crashes =
            new OperatorCrashRunner(cluster, PravegaEnsemble.NAME)
                .applyWithCrashes(
                    Manifests.ensemble(PravegaEnsemble.NAME, 3, "adopt: {from: PravegaOperator}"),
                    () -> new CrashTrigger.AfterWrite(1));

        reporter.publishEntry("deaths", Integer.toString(crashes.size()));
        assertThat(crashes).hasSizeGreaterThanOrEqualTo(MIN_CRASHES);
        assertThat(cluster.operatorRequests().evictedSince(start))
            .hasSize(3)
            .doesNotHaveDuplicates();
        assertThat(liveMembers.epoch() - epoch).as("elections").isLessThanOrEqualTo(2);
        assertThat(previous.pvcAndServiceUids()).isEqualTo(identities);
        load.assertGuaranteesKept(reporter);
      }
    }
  }
}
