package dev.quorate.bench;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * For how long nobody can write when the leader ends, by the time that followers wait before they
 * try a new leader again. Ensembles without an operator, in turns.
 */
final class ElectionBench implements Benchmark {
  private static final int ROUNDS = Integer.getInteger("quorate.bench.elections", 20);
  private static final List<Integer> DELAYS = List.of(0, 200, 500);

  private record Variant(int delay, WrittenEnsemble ensemble, List<Duration> gaps) {}

  @Override
  public void measure(Table table) throws Exception {
    List<Variant> variants = new ArrayList<>();
    try {
      for (int delay : DELAYS) {
        variants.add(new Variant(delay, WrittenEnsemble.start(delay), new ArrayList<>()));
      }
      for (int round = 0; round < ROUNDS; round++) {
        for (var variant : variants) {
          variant.gaps().add(endLeader(variant.ensemble()));
        }
      }
      for (var variant : variants) {
        table.add(
            "leader ends → next write, %d ms between attempts".formatted(variant.delay()),
            Samples.millis(variant.gaps()));
        var account = variant.ensemble().load().settle();
        table.note(
            "%d ms: %d acknowledged writes, of which %d were lost."
                .formatted(variant.delay(), account.acknowledged(), account.lost().size()));
      }
    } finally {
      variants.forEach(variant -> variant.ensemble().close());
    }
  }

  private static Duration endLeader(WrittenEnsemble ensemble) {
    var leader = ensemble.servers().leader();
    var began = Instant.now();
    leader.kill();
    ensemble.awaitSuccessor(leader);
    leader.start();
    ensemble.servers().awaitServing(leader);
    return ensemble.load().longestWriteGap(began);
  }
}
