package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.screen.MemberSize;
import dev.quorate.cli.screen.SizingReport;
import dev.quorate.cli.screen.SizingReport.Recommendation;
import dev.quorate.ensemble.diagnosis.sample.MetricValues;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts;
import dev.quorate.local.api.store.Json;
import dev.quorate.model.DataSize;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.ObservedStates;
import java.io.IOException;
import java.util.List;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** Tests the memory and the volumes that {@code sizing} recommends. */
class SizingReportTest {
  private static final String LIMIT = "spec.pod.resources.limits.memory";
  private final ClusterFactsFixture cluster = ClusterFactsFixture.of("ready-alone");

  private List<Recommendation> recommend(long znodes, long heapMebibytes) {
    var server = ObservedStates.healthy(1).build().member(new MemberId(1)).serving().orElseThrow();

    var load =
        new ServerFacts.Load(2, 20, 9, OptionalLong.of(9), 0, 5, 100, 100, OptionalLong.empty(), 0);
    var measured =
        new ServerFacts.Serving(
            server.mode(),
            server.zxid(),
            server.version(),
            server.sync(),
            server.config(),
            Probed.known(load),
            server.totals(),
            server.timings(),
            ServerFacts.LogDirectory.DATA_DIR,
            Probed.known(true));
    var member = new MemberSize(new DataSize(znodes, 0, 0), measured, 10, 2000, MetricValues.NONE);
    return SizingReport.of(cluster.facts(), List.of(member), heapMebibytes).recommendations();
  }

  @Test
  void growingDataGetsTheMemoryThatTheOperatorRecommends() {
    cluster.withProblem("{rule: HeapFilling, message: 'zk-0 (recommended memory: 2Gi)'}");

    assertThat(recommend(10, 614)).contains(new Recommendation(LIMIT, "heap of 614Mi", "2Gi"));
    assertThat(recommend(10, 1228)).contains(new Recommendation(LIMIT, "heap of 1228Mi", null));
  }

  @Test
  void largerHeapComesWithALimitThatHoldsIt() throws IOException {
    cluster.withSpecField("jvm", Json.parseYaml("{heap: 256Mi}"));
    cluster.withSpecField("pod", Json.parseYaml("{resources: {limits: {memory: 512Mi}}}"));

    assertThat(recommend(1_000_000, 256)).contains(new Recommendation(LIMIT, "512Mi", "2Gi"));
    assertThat(recommend(10, 256)).allMatch(row -> row.recommended() == null);
  }

  private void addVolume(String pod, double gibibytes) {
    cluster.withVolumes(pod, OptionalDouble.of(gibibytes * (1 << 30)), OptionalDouble.empty());
  }

  @Test
  void retainedVolumeOfARemovedMemberIsIgnored() {
    addVolume("zk-0", 20);
    addVolume("zk-4", 1);

    assertThat(recommend(3_000_000, 614))
        .contains(new Recommendation("spec.storage.data.size", "20Gi", null));
  }

  @Test
  void observersWithTheirOwnStorageGetTheirOwnRecommendation() throws IOException {
    cluster.withSpecField(
        "observers", Json.parseYaml("{replicas: 1, storage: {data: {size: 1Gi}}}"));
    cluster.withPod("zk-observer-0", 0);
    addVolume("zk-0", 20);
    addVolume("zk-observer-0", 1);

    assertThat(recommend(3_000_000, 614))
        .contains(
            new Recommendation("spec.storage.data.size", "20Gi", null),
            new Recommendation("spec.observers.storage.data.size", "1Gi", "3Gi"));
  }

  @Test
  void observersGetALimitThatHoldsTheLargerHeap() throws IOException {
    cluster.withSpecField(
        "observers", Json.parseYaml("{replicas: 1, pod: {resources: {limits: {memory: 1Gi}}}}"));

    assertThat(recommend(1_000_000, 614))
        .contains(new Recommendation("spec.observers.pod.resources.limits.memory", "1Gi", "2Gi"));
    assertThat(recommend(10, 614)).allMatch(row -> row.recommended() == null);
  }
}
