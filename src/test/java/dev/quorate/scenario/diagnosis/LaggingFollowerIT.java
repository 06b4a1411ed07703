package dev.quorate.scenario.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ProblemStatus;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.load.PipelinedLoad;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the diagnosis of a follower that receives each write late. A slow disk would not make it
 * lag, because a follower applies what the leader commits whether or not its own log has reached
 * the disk.
 */
@Tag("diagnosis")
class LaggingFollowerIT extends EnsembleTestBase {
  private static final Duration LINK_DELAY = Duration.ofMillis(500);
  private static final int CONCURRENT_WRITES = 300;

  @BeforeEach
  void startEnsembleWithLagThreshold() {
    startEnsembleWithFastDiagnosis(
        "lagging", threeVoters("diagnosis: {thresholds: {LaggingMember: 50}}"));
  }

  @Test
  void followerBehindSlowLinkIsReportedAsLaggingUntilLinkRecovers() throws Exception {
    var leader = liveMembers.awaitLeader();
    var follower = liveMembers.followers().getFirst();

    try (var _ = memberFaultInjector.replaceBehindSlowLink(follower, leader, LINK_DELAY);
        var _ =
            new PipelinedLoad(
                () -> List.of(liveMembers.addresses().get(leader)), CONCURRENT_WRITES)) {
      cluster.await(() ->
          assertThat(findProblem("LaggingMember"))
              .get()
              .extracting(ProblemStatus::member)
              .isEqualTo(follower));
      memberFaultInjector.resumeDns(leader);
    }

    cluster.await("it has caught up", () -> findProblem("LaggingMember").isEmpty());
    user.awaitReady(ZK);
  }
}
