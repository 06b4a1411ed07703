package dev.quorate.scenario.storage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.CrashTrigger.AfterWrite;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.OperatorCrashRunner;
import dev.quorate.testing.Manifests;
import java.util.SortedMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Kills the operator after each write of a volume expansion. The next operator must always resume
 * it.
 */
@Tag("crash")
class VolumeExpansionCrashIT extends EnsembleTestBase {

  /** Three PVCs are updated, and the StatefulSet is deleted and recreated. */
  private static final int MIN_WRITES = 3 + 2;

  @BeforeEach
  void setUpEnsemble() {
    startEnsemble("volume-growth-crash", Manifests.ensemble(ZK, 3));
  }

  private static String manifestWithSize(String size) {
    return Manifests.ensemble(ZK, 3).replace("1Gi", size);
  }

  @Test
  void expansionCompletesWhenOperatorIsKilledAfterEachWrite(TestReporter reporter) {
    var operators = new OperatorCrashRunner(cluster, ZK);
    var expected = withoutSize(operators.applyWithoutCrashes(manifestWithSize("2Gi")), "2Gi");
    var before = liveMembers.takeFingerprint();

    int crashes =
        operators.applyWithCrashes(manifestWithSize("3Gi"), () -> new AfterWrite(1)).size();

    reporter.publishEntry("deaths", Integer.toString(crashes));
    assertThat(crashes).isGreaterThanOrEqualTo(MIN_WRITES);
    assertThat(withoutSize(operators.endState(), "3Gi")).isEqualTo(expected);
    assertThat(liveMembers.takeFingerprint()).isEqualTo(before);
  }

  private static SortedMap<String, Object> withoutSize(
      SortedMap<String, Object> state, String size) {
    // The same characters can occur in the Base64 text of a JAR in the ConfigMap.
    String quantity = "(?<![A-Za-z0-9+/])" + size;
    state.replaceAll((_, object) -> object.toString().replaceAll(quantity, "size"));
    return state;
  }
}
