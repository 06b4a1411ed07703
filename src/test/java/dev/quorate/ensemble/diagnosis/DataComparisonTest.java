package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.comparison.DataComparison;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.ensemble.state.DataComparisonResult.Verdict;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.Totals;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.testing.ObservedStates;
import dev.quorate.zookeeper.fourletter.HashReport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Uses three voters, of which member 2 is the leader. */
class DataComparisonTest {
  private static final long START = (ObservedStates.EPOCH << 32) + 1007;

  private final Map<MemberId, TreeMap<Long, Long>> digests = new TreeMap<>();
  private final List<Consumer<ObservedStates>> changes = new ArrayList<>();
  private final double[] mismatchCounters = new double[3];
  private double[] znodes = {9, 9, 9};
  private int voters = 3;
  private long written;
  private DataComparison comparison = DataComparison.EMPTY;

  /** Simulates writes. The given members count every transaction as a digest mismatch. */
  private DataComparisonTest write(int transactions, int... mismatching) {
    written += transactions;
    for (int id : mismatching) {
      mismatchCounters[id - 1] += transactions;
    }
    return this;
  }

  /** The members record these digests for the newest transaction; -1 stands for none. */
  private DataComparisonTest recordDigests(long... results) {
    for (int i = 0; i < results.length; i++) {
      if (results[i] >= 0) {
        digests
            .computeIfAbsent(new MemberId(i + 1), _ -> new TreeMap<>())
            .put(START + written, results[i]);
      }
    }
    return this;
  }

  private DataComparisonTest withChange(Consumer<ObservedStates> change) {
    changes.add(change);
    return this;
  }

  private EnsembleSample sample() {
    var builder = EnsembleSampleBuilder.healthy(voters);
    for (int id = 1; id <= mismatchCounters.length; id++) {
      int member = id;
      builder.withState(states -> states.lagging(member, -written).leader(2));
      builder.withMetric(id, DiagnosticMetric.DIGEST_MISMATCHES, mismatchCounters[id - 1]);
      builder.withMetric(id, DiagnosticMetric.ZNODES, znodes[id - 1]);
    }
    changes.forEach(builder::withState);
    return builder.buildAt(ObservedStates.NOW);
  }

  private DataComparisonTest takeSample() {
    Map<MemberId, HashReport> reports = new TreeMap<>();
    digests.forEach((id, recorded) -> reports.put(id, new HashReport(recorded)));
    var sample = sample();
    comparison = comparison.next(sample).compareByDigests(sample, reports);
    return this;
  }

  private List<Integer> divergentMembers() {
    return comparison.applyTo(sample()).members().values().stream()
        .filter(member -> member.divergentTransactions().orElse(0) > 0)
        .map(member -> member.id().value())
        .toList();
  }

  private boolean isCleared(int id) {
    return comparison.toResult(Probed.unknown("not needed")).cleared().contains(new MemberId(id));
  }

  @Test
  void mismatchesFromSnapshotTransferFlagNoMember() {
    write(200, 3).recordDigests(5, 5, 6);
    assertThat(takeSample().divergentMembers()).isEmpty();
    assertThat(isCleared(3)).isFalse();
    assertThat(write(200).recordDigests(7, 7, 7).takeSample().divergentMembers()).isEmpty();
    assertThat(write(200).takeSample().divergentMembers()).isEmpty();
    assertThat(isCleared(3)).isTrue();
    assertThat(comparison.hasOpenMismatch()).isFalse();
  }

  @Test
  void writesEndingDuringSnapshotTransferFlagNoMember() {
    assertThat(
            write(200, 3)
                .recordDigests(5, 5, 6)
                .takeSample()
                .takeSample()
                .takeSample()
                .divergentMembers())
        .isEmpty();
    assertThat(comparison.needsTransaction()).isTrue();
    assertThat(write(1).takeSample().takeSample().divergentMembers()).isEmpty();
    assertThat(comparison.needsTransaction()).isFalse();
  }

  @Test
  void replayOfSnapshotTransactionsFlagsNoMember() {
    write(900).recordDigests(5, 5, -1).withChange(states -> states.lagging(3, -100)).takeSample();
    changes.clear();
    mismatchCounters[2] = 800;
    assertThat(recordDigests(5, 5, 6).takeSample().divergentMembers()).isEmpty();
  }

  @Test
  void snapshotTransferBetweenSamplesFlagsNoMember() {
    takeSample().write(200).takeSample();
    var again = new Totals(OptionalLong.of(2), OptionalDouble.empty(), OptionalLong.empty());
    withChange(states -> states.change(3, member -> member.totals = Probed.known(again)));
    assertThat(write(200, 3).recordDigests(5, 5, 6).takeSample().takeSample().divergentMembers())
        .isEmpty();
  }

  @Test
  void differentDigestAfterSyncFlagsEvenTheLeader() {
    assertThat(takeSample().write(128).recordDigests(5, 6, 5).takeSample().divergentMembers())
        .containsExactly(2);
  }

  @Test
  void oneMismatchedTransactionFlagsAFollower() {
    write(3, 3).takeSample().takeSample();
    assertThat(write(1, 3).takeSample().divergentMembers()).containsExactly(3);
    assertThat(takeSample().takeSample().divergentMembers()).containsExactly(3);
    assertThat(comparison.needsTransaction()).isFalse();
    assertThat(isCleared(3)).isFalse();
  }

  /** Replacing the followers would leave only the wrong data. */
  @Test
  void leaderIsFlaggedWhenAllFollowersDiffer() {
    assertThat(takeSample().write(2, 1, 3).takeSample().divergentMembers()).containsExactly(2);
  }

  @Test
  void mismatchesOnAllMembersFlagNoMember() {
    assertThat(takeSample().write(2, 1, 2, 3).takeSample().divergentMembers()).isEmpty();
  }

  @Test
  void fewMismatchesAmongManyTransactionsFlagNoMember() {
    assertThat(takeSample().write(2, 3).write(500).takeSample().divergentMembers()).isEmpty();
  }

  @Test
  void idleMemberWithMoreZnodesIsFlagged() {
    znodes = new double[] {9, 9, 10};
    assertThat(takeSample().divergentMembers()).as("a write may have been on its way").isEmpty();
    assertThat(takeSample().divergentMembers()).containsExactly(3);
  }

  @Test
  void znodeCountsAreComparedWithoutWritesSinceTheElection() {
    znodes = new double[] {10, 9, 9};
    withChange(states -> states.lagging(2, 1007 - (1L << 32)).leader(2));
    assertThat(takeSample().takeSample().divergentMembers()).containsExactly(1);
  }

  @Test
  void laggingMemberMayHaveFewerZnodes() {
    znodes = new double[] {9, 9, 8};
    assertThat(
            withChange(states -> states.lagging(3, 1)).takeSample().takeSample().divergentMembers())
        .isEmpty();
  }

  @Test
  void neitherOfTwoDifferingMembersIsFlagged() {
    withChange(states -> states.unreachable(3)).takeSample();
    assertThat(write(128, 1).recordDigests(5, 6).takeSample().divergentMembers()).isEmpty();
  }

  @Test
  void minorityOfVotersFlagsNoMember() {
    voters = 5;
    assertThat(takeSample().write(128).recordDigests(5, 6, 6).takeSample().divergentMembers())
        .isEmpty();
  }

  @Test
  void memberWithDigestsDisabledIsNotFlagged() {
    assertThat(takeSample().write(128).recordDigests(5, 5, 0).takeSample().divergentMembers())
        .isEmpty();
  }

  @Test
  void divergentLeaderStaysFlaggedWhileMembersAreUnreachable() {
    takeSample().write(128, 1, 3).recordDigests(5, 6, 5).takeSample();
    digests.clear();
    assertThat(withChange(s -> s.unreachable(3)).write(9, 1).takeSample().divergentMembers())
        .containsExactly(2);
    assertThat(withChange(s -> s.unreachable(2)).takeSample().divergentMembers())
        .containsExactly(2);
  }

  @Test
  void onlyANewerDigestClearsAMember() {
    recordDigests(5, 5, 5).takeSample().write(2, 3).takeSample().takeSample();
    assertThat(write(2).takeSample().divergentMembers())
        .as("failed requests have no digest")
        .containsExactly(3);
    assertThat(write(128).recordDigests(6, 6, 6).takeSample().divergentMembers()).isEmpty();
  }

  @Test
  void newVolumeClearsAMember() {
    takeSample().write(128, 3).recordDigests(5, 5, 6).takeSample();
    digests.remove(new MemberId(3));
    assertThat(withChange(states -> states.volumeReplaced(3)).takeSample().divergentMembers())
        .isEmpty();
  }

  @Test
  void memberRepairedOnItsVolumeIsClearedByOneTransaction() {
    takeSample().write(2, 3).takeSample();
    mismatchCounters[2] = 0;
    withChange(states -> states.change(3, member -> member.restarts = 1)).takeSample().takeSample();
    assertThat(divergentMembers()).containsExactly(3);
    assertThat(comparison.needsTransaction()).isTrue();
    assertThat(write(1).takeSample().divergentMembers()).isEmpty();
  }

  private Verdict verdict() {
    return comparison.toResult(Probed.known(new MemberId(2))).verdict();
  }

  @Test
  void differenceWithoutAMajorityIsDisputedUntilTheThirdVoterReturns() {
    withChange(states -> states.unreachable(3)).takeSample();
    assertThat(write(2, 1).takeSample().takeSample().verdict()).isEqualTo(Verdict.DISPUTED);
    changes.clear();
    assertThat(takeSample().write(2, 1).takeSample().verdict()).isEqualTo(Verdict.MEMBER_DIVERGED);
  }

  @Test
  void threeDifferentDigestsAreDisputed() {
    assertThat(takeSample().write(128, 1, 3).recordDigests(5, 6, 7).takeSample().verdict())
        .isEqualTo(Verdict.DISPUTED);
  }

  @Test
  void copyOfADivergentLeaderDoesNotOutvoteTheCorrectMember() {
    assertThat(takeSample().write(128, 1, 3).recordDigests(5, 6, 5).takeSample().verdict())
        .isEqualTo(Verdict.LEADER_DIVERGED);
    takeSample().write(128, 1).recordDigests(7, 8, 8).takeSample();
    assertThat(divergentMembers()).containsExactly(2);
    assertThat(verdict()).isEqualTo(Verdict.DISPUTED);
  }
}
