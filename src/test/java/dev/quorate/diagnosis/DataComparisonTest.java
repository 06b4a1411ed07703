package dev.quorate.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.diagnosis.comparison.DataComparison;
import dev.quorate.diagnosis.sample.EnsembleSample;
import dev.quorate.diagnosis.sample.Figure;
import dev.quorate.facts.Probed;
import dev.quorate.facts.ServerFacts.Totals;
import dev.quorate.model.MemberId;
import dev.quorate.testing.ObservedStates;
import dev.quorate.zookeeper.HashReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Three voters, of which member 2 leads. */
class DataComparisonTest {
  private static final long START = (ObservedStates.EPOCH << 32) + 1007;

  private final Map<MemberId, TreeMap<Long, Long>> digests = new TreeMap<>();
  private final List<Consumer<ObservedStates>> changes = new ArrayList<>();
  private final double[] counted = new double[3];
  private double[] znodes = {9, 9, 9};
  private int voters = 3;
  private long written;
  private DataComparison comparison = DataComparison.NOTHING;

  /** Clients write, and these members count every transaction as a mismatch. */
  private DataComparisonTest writes(int transactions, int... mismatching) {
    written += transactions;
    for (int id : mismatching) {
      counted[id - 1] += transactions;
    }
    return this;
  }

  /** The members record these digests for the newest transaction; -1 stands for none. */
  private DataComparisonTest record(long... results) {
    for (int i = 0; i < results.length; i++) {
      if (results[i] >= 0) {
        digests
            .computeIfAbsent(new MemberId(i + 1), _ -> new TreeMap<>())
            .put(START + written, results[i]);
      }
    }
    return this;
  }

  private DataComparisonTest but(Consumer<ObservedStates> change) {
    changes.add(change);
    return this;
  }

  private EnsembleSample sample() {
    var scene = Scene.healthy(voters);
    for (int id = 1; id <= counted.length; id++) {
      int member = id;
      scene.but(states -> states.behind(member, -written).leader(2));
      scene.tells(id, Figure.DIGEST_MISMATCHES, counted[id - 1]);
      scene.tells(id, Figure.ZNODES, znodes[id - 1]);
    }
    changes.forEach(scene::but);
    return scene.at(ObservedStates.NOW);
  }

  private DataComparisonTest looks() {
    Map<MemberId, HashReport> reports = new TreeMap<>();
    digests.forEach((id, recorded) -> reports.put(id, new HashReport(recorded)));
    var sample = sample();
    comparison = comparison.next(sample).with(sample, reports);
    return this;
  }

  private List<Integer> named() {
    return comparison.in(sample()).members().values().stream()
        .filter(member -> member.otherResults().orElse(0) > 0)
        .map(member -> member.id().value())
        .toList();
  }

  private boolean isCleared(int id) {
    return comparison.result().cleared().contains(new MemberId(id));
  }

  @Test
  void mismatchesFromASnapshotNameNoMember() {
    writes(200, 3).record(5, 5, 6);
    assertThat(looks().named()).isEmpty();
    assertThat(isCleared(3)).isFalse();
    assertThat(writes(200).record(7, 7, 7).looks().named()).isEmpty();
    assertThat(writes(200).looks().named()).isEmpty();
    assertThat(isCleared(3)).isTrue();
    assertThat(comparison.isUnclear()).isFalse();
  }

  @Test
  void norDoTheyWhenTheWritesEndDuringTheSnapshot() {
    assertThat(writes(200, 3).record(5, 5, 6).looks().looks().looks().named()).isEmpty();
    assertThat(comparison.needsTransaction()).isTrue();
    assertThat(writes(1).looks().looks().named()).isEmpty();
    assertThat(comparison.needsTransaction()).isFalse();
  }

  @Test
  void norWhileTheMemberStillAppliesTheTransactionsOfTheSnapshot() {
    writes(900).record(5, 5, -1).but(states -> states.behind(3, -100)).looks();
    changes.clear();
    counted[2] = 800;
    assertThat(record(5, 5, 6).looks().named()).isEmpty();
  }

  @Test
  void norWhenARunningMemberReceivesASnapshotBetweenTwoSamples() {
    looks().writes(200).looks();
    var again = new Totals(OptionalLong.of(2), OptionalDouble.empty(), OptionalLong.empty());
    but(states -> states.change(3, member -> member.totals = Probed.known(again)));
    assertThat(writes(200, 3).record(5, 5, 6).looks().looks().named()).isEmpty();
  }

  @Test
  void aDigestFromAfterTheSynchronizationNamesTheMemberEvenIfItLeads() {
    assertThat(looks().writes(128).record(5, 6, 5).looks().named()).containsExactly(2);
  }

  @Test
  void oneTransactionNamesAFollowerThatDiffers() {
    writes(3, 3).looks().looks();
    assertThat(writes(1, 3).looks().named()).containsExactly(3);
    assertThat(looks().looks().named()).containsExactly(3);
    assertThat(comparison.needsTransaction()).isFalse();
    assertThat(isCleared(3)).isFalse();
  }

  /** Replacing the followers would leave only the wrong data. */
  @Test
  void followersThatAllDifferFromTheLeaderNameTheLeader() {
    assertThat(looks().writes(2, 1, 3).looks().named()).containsExactly(2);
  }

  @Test
  void mismatchesThatTheLeaderCountsTooSayNothing() {
    assertThat(looks().writes(2, 1, 2, 3).looks().named()).isEmpty();
  }

  @Test
  void aFewMismatchesAmongManyTransactionsSayNothing() {
    assertThat(looks().writes(2, 3).writes(500).looks().named()).isEmpty();
  }

  @Test
  void anIdleMemberWithMoreZnodesIsNamed() {
    znodes = new double[] {9, 9, 10};
    assertThat(looks().named()).as("a write may have been on its way").isEmpty();
    assertThat(looks().named()).containsExactly(3);
  }

  @Test
  void alsoWhenNothingWasWrittenSinceTheElection() {
    znodes = new double[] {10, 9, 9};
    but(states -> states.behind(2, 1007 - (1L << 32)).leader(2));
    assertThat(looks().looks().named()).containsExactly(1);
  }

  @Test
  void aMemberThatIsBehindMayHaveFewerZnodes() {
    znodes = new double[] {9, 9, 8};
    assertThat(but(states -> states.behind(3, 1)).looks().looks().named()).isEmpty();
  }

  @Test
  void ofTwoThatDifferNeitherIsNamed() {
    but(states -> states.unreachable(3)).looks();
    assertThat(writes(128, 1).record(5, 6).looks().named()).isEmpty();
  }

  @Test
  void aMinorityOfTheVotersDoesNotDecide() {
    voters = 5;
    assertThat(looks().writes(128).record(5, 6, 6).looks().named()).isEmpty();
  }

  @Test
  void aMemberWithoutDigestsDoesNotDiffer() {
    assertThat(looks().writes(128).record(5, 5, 0).looks().named()).isEmpty();
  }

  @Test
  void aWrongLeaderStaysNamedWhileMembersDoNotAnswer() {
    looks().writes(128, 1, 3).record(5, 6, 5).looks();
    digests.clear();
    assertThat(but(s -> s.unreachable(3)).writes(9, 1).looks().named()).containsExactly(2);
    assertThat(but(s -> s.unreachable(2)).looks().named()).containsExactly(2);
  }

  @Test
  void onlyANewerDigestClearsAMember() {
    record(5, 5, 5).looks().writes(2, 3).looks().looks();
    assertThat(writes(2).looks().named()).as("failed requests have no digest").containsExactly(3);
    assertThat(writes(128).record(6, 6, 6).looks().named()).isEmpty();
  }

  @Test
  void aNewVolumeClearsAMember() {
    looks().writes(128, 3).record(5, 5, 6).looks();
    digests.remove(new MemberId(3));
    assertThat(but(states -> states.replaced(3)).looks().named()).isEmpty();
  }

  @Test
  void aMemberThatWasRepairedOnItsVolumeIsClearedByOneTransaction() {
    looks().writes(2, 3).looks();
    counted[2] = 0;
    but(states -> states.change(3, member -> member.restarts = 1)).looks().looks();
    assertThat(named()).containsExactly(3);
    assertThat(comparison.needsTransaction()).isTrue();
    assertThat(writes(1).looks().named()).isEmpty();
  }
}
