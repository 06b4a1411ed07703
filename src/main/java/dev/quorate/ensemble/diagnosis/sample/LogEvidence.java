package dev.quorate.ensemble.diagnosis.sample;

import dev.quorate.ensemble.state.health.OversizedRecord;
import dev.quorate.model.LogExcerpt;
import java.util.Arrays;
import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * The evidence of problems in the tail of a member's log. For each {@link LogSignature} it has the
 * number of matching lines and one of them, with anything that looks like a secret removed. Nothing
 * else from the log is kept.
 *
 * @param oversized the record that the server has failed to read since it last synced
 * @param rejected the largest client request that exceeded the size limit
 */
public record LogEvidence(
    Map<LogSignature, Matches> matches,
    Optional<OversizedRecord> oversized,
    Optional<RejectedRequest> rejected) {
  /** The log was not read, or has no matching line. */
  public static final LogEvidence NONE =
      new LogEvidence(Map.of(), Optional.empty(), Optional.empty());

  private static final int MANY_LINES = 10;

  public LogEvidence {
    matches = Map.copyOf(matches);
  }

  /**
   * The log lines that match one signature.
   *
   * @param lineCount how many lines match
   * @param excerpt the newest matching line
   * @param numbers the numbers that follow the phrase, for example ids of other servers
   */
  public record Matches(int lineCount, String excerpt, SortedSet<Integer> numbers) {
    public Matches {
      numbers = Collections.unmodifiableSortedSet(new TreeSet<>(numbers));
    }

    private Matches merge(Matches newer) {
      var both = new TreeSet<>(numbers);
      both.addAll(newer.numbers);
      return new Matches(lineCount + newer.lineCount, newer.excerpt, both);
    }

    /**
     * Describes the matches without their exact count, because every change of the text causes a
     * status write.
     */
    public String describe() {
      String frequency =
          lineCount == 1 ? "once" : lineCount < MANY_LINES ? "several times" : "many times";
      return "logged %s: %s".formatted(frequency, excerpt);
    }
  }

  /** Scans the tail of a log. Matches that a later line makes obsolete are left out. */
  public static LogEvidence scan(String tail) {
    Map<LogSignature, Matches> found = new EnumMap<>(LogSignature.class);
    for (var line : tail.lines().toList()) {
      found.keySet().removeAll(LogSignature.clearedBy(line));
      var hit = LogSignature.firstMatch(line);
      if (hit.isPresent()) {
        var numbers = new TreeSet<>(hit.get().number().stream().toList());
        var match = new Matches(1, LogExcerpt.of(line), numbers);
        found.merge(hit.get().signature(), match, Matches::merge);
      }
    }
    return new LogEvidence(
        found, OversizedRecord.findInLog(tail), RejectedRequest.findLargest(tail));
  }

  /** Returns a copy without any evidence other than the rejected request. */
  public LogEvidence onlyRejectedRequest() {
    return new LogEvidence(Map.of(), Optional.empty(), rejected);
  }

  /** Whether a later log line can make some of this evidence obsolete. */
  public boolean canBeCleared() {
    return oversized.isPresent() || matches.keySet().stream().anyMatch(LogSignature::canBeCleared);
  }

  public Optional<Matches> matchesOf(LogSignature signature) {
    return Optional.ofNullable(matches.get(signature));
  }

  /** Returns the evidence for the diagnostic rule with the given name. */
  public Optional<Matches> evidenceFor(String rule) {
    return signatureFor(rule).flatMap(this::matchesOf);
  }

  /** Returns the first signature of the named rule that has matching lines. */
  public Optional<LogSignature> signatureFor(String rule) {
    return Arrays.stream(LogSignature.values())
        .filter(signature -> signature.ruleName().equals(rule))
        .filter(matches::containsKey)
        .findFirst();
  }

  /**
   * Returns a copy that keeps the excerpts that were reported earlier, so that the text does not
   * change with every new line.
   */
  public LogEvidence keepingExcerptsOf(LogEvidence earlier) {
    Map<LogSignature, Matches> kept = new EnumMap<>(LogSignature.class);
    matches.forEach((signature, current) -> {
      var old = earlier.matches.getOrDefault(signature, current);
      int lineCount = Math.max(old.lineCount, current.lineCount);
      kept.put(signature, new Matches(lineCount, old.excerpt, current.numbers));
    });
    return new LogEvidence(kept, oversized, rejected);
  }
}
