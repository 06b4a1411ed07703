package dev.quorate.mistakes;

import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.toList;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;

/**
 * Trials of one setup and check that run one after the other on the same ensemble. After a failure,
 * the next trial gets a new ensemble.
 */
final class Lane implements Runnable {
  /** Longer lanes start fewer servers, but leave fewer lanes to run in parallel. */
  private static final int MAX_TRIALS = 16;

  private final Platform platform;
  private final Map<Trial, CompletableFuture<Void>> results = new LinkedHashMap<>();
  private final List<String> transcript = new ArrayList<>();
  private Procedure procedure;

  private Lane(Platform platform, List<Trial> trials) {
    this.platform = platform;
    trials.forEach(trial -> results.put(trial, new CompletableFuture<>()));
  }

  /** Distributes the trials, and returns the longest lanes first. */
  static List<Lane> of(Platform platform, List<Trial> trials) {
    return trials.stream()
        .collect(groupingBy(t -> List.of(t.setup(), t.check()), LinkedHashMap::new, toList()))
        .values()
        .stream()
        .flatMap(group -> group.stream().gather(Gatherers.windowFixed(MAX_TRIALS)))
        .sorted(Comparator.comparingInt(group -> -group.size()))
        .map(group -> new Lane(platform, group))
        .toList();
  }

  Map<Trial, CompletableFuture<Void>> results() {
    return results;
  }

  @Override
  public void run() {
    results.forEach(this::runAndRecord);
    discardEnsemble();
  }

  private void runAndRecord(Trial trial, CompletableFuture<Void> result) {
    long start = System.nanoTime();
    transcript.clear();
    try {
      runTrial(trial);
      record("passed", trial, start);
      result.complete(null);
    } catch (Exception | AssertionError e) {
      transcript.add(e.toString());
      try {
        transcript.add(procedure == null ? "" : procedure.describe());
        record("FAILED", trial, start);
        discardEnsemble();
      } finally {
        result.completeExceptionally(new AssertionError(String.join("\n", transcript), e));
      }
    }
  }

  private void runTrial(Trial trial) throws Exception {
    var setup = trial.setup();
    boolean createsEnsemble = setup.isCluster() && trial.check() == Check.CREATE;
    if (createsEnsemble) {
      discardEnsemble();
    }
    if (procedure == null) {
      procedure = new Procedure(platform.newSandbox(), setup, transcript::add);
      procedure.prepare(trial.check());
    }
    if (createsEnsemble) {
      procedure.expect(platform.objectsWithoutMistake(setup));
    }
    procedure.run(trial);
  }

  private void record(String verdict, Trial trial, long start) {
    long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
    platform.record(
        "%s %s (%d s)\n%s"
            .formatted(verdict, trial, seconds, String.join("\n", transcript).indent(4)));
  }

  private void discardEnsemble() {
    var discarded = procedure;
    procedure = null;
    if (discarded != null) {
      discarded.close();
    }
  }
}
