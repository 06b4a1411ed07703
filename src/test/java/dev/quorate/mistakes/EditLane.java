package dev.quorate.mistakes;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/**
 * Checks that run one after the other in the same {@link Situation}. After a failure, the next
 * check gets a new one.
 */
final class EditLane implements Runnable {

  /** One step of a test. */
  interface Check {
    void run(Situation situation) throws Exception;
  }

  private final Platform platform;
  private final EditSetup setup;
  private final Check preparation;
  private final Map<String, Check> checks = new LinkedHashMap<>();
  private final Map<String, CompletableFuture<Void>> results = new LinkedHashMap<>();

  private Situation situation;

  EditLane(Platform platform, EditSetup setup, Check preparation) {
    this.platform = platform;
    this.setup = setup;
    this.preparation = preparation;
  }

  void add(String name, Check check) {
    if (checks.put(name, check) != null) {
      throw new IllegalArgumentException("two cases have the name " + name);
    }
    results.put(name, new CompletableFuture<>());
  }

  Map<String, CompletableFuture<Void>> results() {
    return results;
  }

  @Override
  public void run() {
    checks.forEach(this::runAndRecord);
    discardSituation();
  }

  private void runAndRecord(String name, Check check) {
    long start = System.nanoTime();
    try {
      if (situation == null) {
        situation = new Situation(platform.newSandbox(), setup);
        preparation.run(situation);
      }
      check.run(situation);
      record("passed " + name, start, "");
      results.get(name).complete(null);
    } catch (Exception | AssertionError e) {
      try {
        record("FAILED " + name, start, e.toString());
        discardSituation();
      } finally {
        results.get(name).completeExceptionally(e);
      }
    }
  }

  private void record(String verdict, long start, String details) {
    long seconds = Duration.ofNanos(System.nanoTime() - start).toSeconds();
    platform.record("%s (%d s)\n%s".formatted(verdict, seconds, details.indent(4)));
  }

  private void discardSituation() {
    var discarded = situation;
    situation = null;
    if (discarded != null) {
      discarded.close();
    }
  }
}
