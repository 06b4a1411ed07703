package dev.quorate.scenario.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.load.PipelinedLoad;
import dev.quorate.testing.Manifests;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests the diagnosis of CPU limits. The local cluster does not enforce them, so a busy member uses
 * more than its limit.
 */
@Tag("diagnosis")
class CpuLimitIT extends EnsembleTestBase {
  private static final String LIMITED = "limited";
  private static final String UNLIMITED = "free";
  private static final int REQUESTS = 60;

  @BeforeAll
  void startEnsemblesWithAndWithoutCpuLimit() {
    useCluster(RunningCluster.withoutOperator("processor-limit"));
    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    user.apply(
        Manifests.ensemble(LIMITED, 1).replace("{memory: 256Mi}", "{memory: 256Mi, cpu: 50m}"));
    user.apply(Manifests.ensemble(UNLIMITED, 1));
    user.awaitReady(LIMITED);
    user.awaitReady(UNLIMITED);
  }

  private PipelinedLoad startLoadOn(String ensemble) throws Exception {
    return new PipelinedLoad(() -> cluster.liveMembers(ensemble).addresses().values(), REQUESTS);
  }

  @Test
  void memberThatReachesItsCpuLimitIsReported() throws Exception {
    try (var limitedProblems = new ProblemRecorder(user, LIMITED);
        var unlimitedProblems = new ProblemRecorder(user, UNLIMITED);
        var _ = startLoadOn(LIMITED);
        var _ = startLoadOn(UNLIMITED)) {
      cluster.await(
          "ProcessorLimit is reported",
          () -> limitedProblems.firstReport("ProcessorLimit").isPresent());
      assertThat(limitedProblems.firstReport("ProcessorLimit").orElseThrow().member())
          .isEqualTo(LIMITED + "-0");
      assertThat(unlimitedProblems.rules()).doesNotContain("ProcessorLimit");
    }
  }
}
