package dev.quorate.scenario.campaign;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs sequences of edits, commands and faults on real servers, and shrinks those that fail. */
public final class Campaign {
  private static final Logger LOG = LoggerFactory.getLogger(Campaign.class);
  private static final boolean SHRINKS = Boolean.getBoolean("quorate.campaign.shrink");

  private final Platforms platforms;
  private final int workers;

  /** Starts the clusters of a campaign. */
  public interface Platforms {
    /**
     * Starts a cluster with the given name.
     *
     * @param worker each worker has one cluster at a time; only worker 0 injects node faults
     */
    CampaignPlatform start(int worker, String name);
  }

  /**
   * @param workers how many clusters may run simultaneously
   */
  public Campaign(Platforms platforms, int workers) {
    this.platforms = platforms;
    this.workers = workers;
  }

  /** Runs the sequences that the options of {@code dev/campaign} select. */
  public void search(Set<CampaignStep> unsupported) {
    var replay = System.getProperty("quorate.campaign.replay");
    var sequences =
        replay == null
            ? generate(unsupported)
            : Stream.of(replay.split("/", -1)).map(CampaignSequence::parse).toList();
    assertThat(sequences)
        .flatMap(CampaignSequence::steps)
        .filteredOn(unsupported::contains)
        .as(
            "steps that this cluster does not support; node faults need --node and QUORATE_WORKERS=3")
        .isEmpty();
    assertPass("search", sequences);
  }

  private static List<CampaignSequence> generate(Set<CampaignStep> unsupported) {
    long first = Long.getLong("quorate.campaign.seed", 0);
    int count = Integer.getInteger("quorate.campaign.count", 10);
    int nodeFaults = Integer.getInteger("quorate.campaign.node-faults", 0);
    LOG.info("running {} sequences from the seed {}", count, first);
    return LongStream.range(first, first + count)
        .mapToObj(seed ->
            seed < first + nodeFaults
                ? CampaignSequence.generateWithNodeFault(seed, unsupported)
                : CampaignSequence.generate(seed, unsupported))
        .toList();
  }

  void assertPass(String name, List<CampaignSequence> sequences) {
    var progress = new Progress(sequences);
    try (var executor = Executors.newCachedThreadPool()) {
      IntStream.range(0, Math.min(workers, sequences.size()))
          .mapToObj(
              worker -> CompletableFuture.runAsync(() -> work(name, worker, progress), executor))
          .toList()
          .forEach(CompletableFuture::join);
    }
    assertThat(progress.failures).isEmpty();
  }

  /** The sequences that have not started, and the results of the others. */
  private static final class Progress {
    private final int total;
    private final List<CampaignSequence> waiting;
    private final AtomicInteger finished = new AtomicInteger();
    private final Queue<String> failures = new ConcurrentLinkedQueue<>();

    Progress(List<CampaignSequence> sequences) {
      total = sequences.size();
      waiting = new ArrayList<>(sequences);
      waiting.sort(Comparator.comparing(sequence -> !sequence.hasNodeFault()));
    }

    /** Returns the next sequence that the worker can run, or null if none is left. */
    synchronized CampaignSequence take(int worker) {
      for (int i = 0; i < waiting.size(); i++) {
        if (worker == 0 || !waiting.get(i).hasNodeFault()) {
          return waiting.remove(i);
        }
      }
      return null;
    }
  }

  private void work(String campaign, int worker, Progress progress) {
    var name = campaign + "-" + worker;
    Thread.currentThread().setName(name);
    try (var cluster = new CampaignCluster(name, folder -> platforms.start(worker, folder))) {
      for (var next = progress.take(worker); next != null; next = progress.take(worker)) {
        LOG.info("starting {}", next);
        long start = System.nanoTime();
        var failure = cluster.run(next);
        LOG.info(
            "{}/{} {} in {} s: {}",
            progress.finished.incrementAndGet(),
            progress.total,
            failure.isEmpty() ? "passed" : "FAILED",
            Duration.ofNanos(System.nanoTime() - start).toSeconds(),
            next);
        if (failure.isPresent()) {
          LOG.info(failure.get());
          var shortest = SHRINKS ? next.shrink(shorter -> cluster.run(shorter).isPresent()) : next;
          progress.failures.add(
              "%s%nTo replay it: dev/campaign --replay %s".formatted(failure.get(), shortest));
        }
      }
    }
  }
}
