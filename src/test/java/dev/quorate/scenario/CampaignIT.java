package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs sequences of edits, commands and faults on real servers. {@code dev/campaign} starts it. */
class CampaignIT {
  private static final Logger LOG = LoggerFactory.getLogger(CampaignIT.class);
  private static final Path REGRESSIONS = Path.of("src/test/resources/campaign/regressions.txt");
  private static final int WORKERS = Integer.getInteger("quorate.campaign.workers", 2);
  private static final boolean SHRINKS = Boolean.getBoolean("quorate.campaign.shrink");

  @Test
  void shortFixedRun() {
    assertPass("fixed", List.of(CampaignSequence.parse("1+ephemeral,invalid-edit,lose-all-data")));
  }

  @Test
  @Tag("campaign")
  void pastFaults() throws IOException {
    assertPass(
        "regression",
        Files.readAllLines(REGRESSIONS).stream()
            .filter(line -> !line.isBlank() && !line.startsWith("#"))
            .map(CampaignSequence::parse)
            .toList());
  }

  /** The steps that destroy data follow the advice of the status and the CLI. */
  @Test
  @Tag("campaign")
  void everyFaultOnEveryKindOfEnsemble() {
    List<CampaignSequence> sequences = new ArrayList<>();
    for (var spec : List.of("1", "3", "1+ephemeral", "3+ephemeral", "3+tls+sasl")) {
      for (var step : CampaignStep.values()) {
        sequences.add(new CampaignSequence(CampaignSpec.parse(spec), List.of(step)));
      }
    }
    sequences.removeIf(
        sequence -> !sequence.steps().getFirst().isFault() || !sequence.isPossible());
    assertPass("advice", sequences);
  }

  @Test
  @Tag("campaign")
  void search() {
    long first = Long.getLong("quorate.campaign.seed", 0);
    int count = Integer.getInteger("quorate.campaign.count", 10);
    assertPass(
        "search",
        Optional.ofNullable(System.getProperty("quorate.campaign.replay"))
            .map(text -> Stream.of(text.split("/", -1)).map(CampaignSequence::parse))
            .orElseGet(
                () -> LongStream.range(first, first + count).mapToObj(CampaignSequence::generate))
            .toList());
  }

  private static void assertPass(String name, List<CampaignSequence> sequences) {
    Queue<CampaignSequence> waiting = new ConcurrentLinkedQueue<>(sequences);
    Queue<String> failures = new ConcurrentLinkedQueue<>();
    try (var executor = Executors.newCachedThreadPool()) {
      IntStream.range(0, Math.min(WORKERS, sequences.size()))
          .mapToObj(worker ->
              CompletableFuture.runAsync(
                  () -> work(name + "-" + worker, waiting, failures), executor))
          .toList()
          .forEach(CompletableFuture::join);
    }
    assertThat(failures).isEmpty();
  }

  private static void work(String name, Queue<CampaignSequence> waiting, Queue<String> failures) {
    try (var cluster = new CampaignCluster(name)) {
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
