package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs sequences of edits, commands and faults on real servers, and shrinks those that fail. */
public final class Campaign {
  private static final Logger LOG = LoggerFactory.getLogger(Campaign.class);
  private static final boolean SHRINKS = Boolean.getBoolean("quorate.campaign.shrink");

  private final Function<String, CampaignPlatform> platforms;
  private final int workers;

  /**
   * @param platforms starts a cluster with the given name
   * @param workers how many clusters may run simultaneously
   */
  public Campaign(Function<String, CampaignPlatform> platforms, int workers) {
    this.platforms = platforms;
    this.workers = workers;
  }

  /** Runs the sequences that the options of {@code dev/campaign} select. */
  public void search(Set<CampaignStep> unsupported) {
    long first = Long.getLong("quorate.campaign.seed", 0);
    int count = Integer.getInteger("quorate.campaign.count", 10);
    assertPass(
        "search",
        Optional.ofNullable(System.getProperty("quorate.campaign.replay"))
            .map(text -> Stream.of(text.split("/", -1)).map(CampaignSequence::parse))
            .orElseGet(() ->
                LongStream.range(first, first + count)
                    .mapToObj(seed -> CampaignSequence.generate(seed, unsupported)))
            .toList());
  }

  void assertPass(String name, List<CampaignSequence> sequences) {
    Queue<CampaignSequence> waiting = new ConcurrentLinkedQueue<>(sequences);
    Queue<String> failures = new ConcurrentLinkedQueue<>();
    try (var executor = Executors.newCachedThreadPool()) {
      IntStream.range(0, Math.min(workers, sequences.size()))
          .mapToObj(worker ->
              CompletableFuture.runAsync(
                  () -> work(name + "-" + worker, waiting, failures), executor))
          .toList()
          .forEach(CompletableFuture::join);
    }
    assertThat(failures).isEmpty();
  }

  private void work(String name, Queue<CampaignSequence> waiting, Queue<String> failures) {
    try (var cluster = new CampaignCluster(name, platforms)) {
      for (var next = waiting.poll(); next != null; next = waiting.poll()) {
        long start = System.nanoTime();
        var failure = cluster.run(next);
        LOG.info(
            "{} in {} s: {}",
            failure.isEmpty() ? "passed" : "FAILED",
            Duration.ofNanos(System.nanoTime() - start).toSeconds(),
            next);
        if (failure.isPresent()) {
          LOG.info(failure.get());
          var shortest = SHRINKS ? next.shrink(shorter -> cluster.run(shorter).isPresent()) : next;
          failures.add(
              "%s%nTo replay it: dev/campaign --replay %s".formatted(failure.get(), shortest));
        }
      }
    }
  }
}
