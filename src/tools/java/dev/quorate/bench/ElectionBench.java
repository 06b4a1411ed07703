package dev.quorate.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Measures how long writes pause after the leader is killed, for several values of the delay before
 * a follower retries its connection to a new leader. The variants run alternately, in ensembles
 * without an operator.
 */
final class ElectionBench implements Benchmark {
  private static final int ROUNDS = Integer.getInteger("quorate.bench.elections", 20);
  private static final List<Integer> RETRY_DELAYS_MILLIS = List.of(100, 200, 500);

  private record Variant(int delay, EnsembleUnderLoad ensemble, List<Duration> gaps) {}

  @Override
  public void measure(ResultTable resultTable) throws Exception {
    List<Variant> variants = new ArrayList<>();
    try {
      for (int delay : RETRY_DELAYS_MILLIS) {
        variants.add(new Variant(delay, EnsembleUnderLoad.start(delay), new ArrayList<>()));
      }
      for (int round = 0; round < ROUNDS; round++) {
        for (var variant : variants) {
          variant.gaps().add(killLeaderAndMeasureGap(variant.ensemble()));
        }
      }
      for (var variant : variants) {
        resultTable.addRow(
            "leader stops → next write, %d ms between connection attempts"
                .formatted(variant.delay()),
            Samples.millis(variant.gaps()));
        var summary = variant.ensemble().load().stopAndVerify();
        resultTable.addNote(
            "%d ms: %d acknowledged writes, of which %d were lost."
                .formatted(variant.delay(), summary.acknowledged(), summary.lostWrites().size()));
      }
    } finally {
      variants.forEach(variant -> variant.ensemble().close());
    }
  }

  private static Duration killLeaderAndMeasureGap(EnsembleUnderLoad ensemble) {
    var leader = ensemble.servers().leader();
    var start = Instant.now();
    leader.kill();
    ensemble.awaitNewLeader(leader);
    leader.start();
    ensemble.servers().awaitServing(leader);
    return ensemble.load().longestWriteGap(start);
  }
}
