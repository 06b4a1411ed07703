package dev.quorate.bench;

import dev.quorate.local.process.BareServer;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.testing.BareEnsemble;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Two of five take themselves for the leader. The best candidate votes late; three others have
 * agreed on the second best by then, and wait 200 ms for a better vote. It reaches two of them in
 * time, but not the one they have chosen. A server that stands still for a moment plays the busy
 * node.
 */
final class LateVoteBench implements Benchmark {
  private static final int ROUNDS = 5;
  private static final Duration UNTIL_THEY_AGREE = Duration.ofMillis(130);
  private static final Duration UNTIL_THEY_DECIDE = Duration.ofMillis(400);

  @Override
  public void measure(Table table) throws Exception {
    List<Duration> led = new ArrayList<>();
    List<Duration> away = new ArrayList<>();
    try (var ensemble =
        BareEnsemble.of(ZooKeeperDistribution.usual(), 5, 0, "leader.maxTimeToWaitForEpoch=2000")
            .start()) {
      for (int round = 0; round < ROUNDS; round++) {
        var leader = ensemble.leader();
        // With equal data the highest id wins.
        var candidates = ensemble.withMode("follower").reversed();
        var began = Instant.now();
        elect(leader, candidates.get(0), candidates.get(1));
        ensemble.awaitServing(candidates.get(0));
        led.add(Duration.between(began, Instant.now()));
        ensemble.awaitServing(candidates.get(1));
        away.add(Duration.between(began, Instant.now()));
        leader.start();
        ensemble.awaitServing(leader);
      }
    }
    table.add("leader ends → the best candidate serves", Samples.millis(led));
    table.add("leader ends → the second best serves", Samples.millis(away));
  }

  private static void elect(BareServer leader, BareServer best, BareServer second)
      throws InterruptedException {
    best.signal("STOP");
    leader.kill();
    Thread.sleep(UNTIL_THEY_AGREE);
    second.signal("STOP");
    best.signal("CONT");
    Thread.sleep(UNTIL_THEY_DECIDE);
    second.signal("CONT");
  }
}
