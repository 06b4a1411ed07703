package dev.quorate.diagnosis.comparison;

import dev.quorate.diagnosis.comparison.MemberProgress.Reading;
import dev.quorate.diagnosis.comparison.MemberProgress.Step;
import dev.quorate.diagnosis.sample.EnsembleSample;
import dev.quorate.diagnosis.sample.MemberSample;
import dev.quorate.facts.ComparedData;
import dev.quorate.facts.ServerFacts.Serving;
import dev.quorate.model.MemberId;
import dev.quorate.zookeeper.HashReport;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Which members have different data than the majority of the voters? ZooKeeper's mismatch counter
 * alone does not say: it also counts after a harmless snapshot transfer, and if the leader is
 * wrong, the members that are right count. A member is therefore named only by a comparison: of the
 * digests of one transaction, of who matches the leader in new transactions, or of the number of
 * znodes while nothing is written.
 *
 * @param others the members that differ from the majority
 * @param progress of the members that are synced
 */
public record DataComparison(
    Map<MemberId, Difference> others, Map<MemberId, MemberProgress> progress) {
  public static final DataComparison NOTHING = new DataComparison(Map.of(), Map.of());

  public DataComparison {
    others = Map.copyOf(others);
    progress = Map.copyOf(progress);
  }

  /**
   * A confirmed difference.
   *
   * @param transactions how many were seen after which the member differed
   * @param zxid the newest of them
   * @param volume on which the data is; the difference ends with it
   * @param process that had the data
   */
  public record Difference(double transactions, long zxid, String volume, String process) {}

  /** Whether a member differs, or has counted mismatches that no comparison has explained. */
  public boolean isUnclear() {
    return !others.isEmpty() || progress.values().stream().anyMatch(p -> !p.explained());
  }

  /** Whether only a transaction is missing to decide about a member, and clients send none. */
  public boolean needsTransaction() {
    return progress.values().stream().allMatch(p -> p.step() == Step.IDLE && p.isReady())
        && progress.entrySet().stream()
            .anyMatch(p -> !p.getValue().explained() || hasRestarted(p.getKey()));
  }

  /** A member that differed may have been repaired on the same volume. */
  private boolean hasRestarted(MemberId id) {
    return others.containsKey(id)
        && !others.get(id).process().equals(progress.get(id).reading().process());
  }

  /** The result, for the planner. */
  public ComparedData result() {
    return new ComparedData(
        progress.keySet().stream()
            .filter(id -> progress.get(id).explained() && !others.containsKey(id))
            .collect(Collectors.toSet()),
        others.keySet());
  }

  /** With one more sample. A member that cannot be compared stays what it was. */
  public DataComparison next(EnsembleSample sample) {
    Map<MemberId, Difference> kept = new HashMap<>(others);
    kept.entrySet().removeIf(other -> !hasVolume(sample, other.getKey(), other.getValue()));
    return new DataComparison(kept, progress(sample)).byTransactions(sample, this).byZnodes(sample);
  }

  private static boolean hasVolume(EnsembleSample sample, MemberId id, Difference difference) {
    var member = sample.members().get(id);
    return member != null && member.volumeUid().equals(difference.volume());
  }

  private Map<MemberId, MemberProgress> progress(EnsembleSample sample) {
    Map<MemberId, Reading> readings = new HashMap<>();
    sample
        .leader()
        .flatMap(MemberSample::serving)
        .map(Serving::epoch)
        .ifPresent(epoch ->
            sample.members().values().stream()
                .filter(member -> member.health().isSynced() && member.serving().isPresent())
                .forEach(member -> readings.put(member.id(), Reading.of(member, epoch))));
    long newest = readings.values().stream().mapToLong(Reading::zxid).max().orElse(0);
    Map<MemberId, MemberProgress> next = new HashMap<>();
    readings.forEach((id, reading) ->
        next.put(
            id,
            progress.containsKey(id)
                ? progress.get(id).next(reading, newest)
                : MemberProgress.first(reading, newest)));
    return next;
  }

  /** If most voters differ from the leader, it is the leader that is named. */
  private DataComparison byTransactions(EnsembleSample sample, DataComparison before) {
    Map<MemberId, Step> steps = new HashMap<>();
    progress.forEach((id, member) -> steps.put(id, member.step()));
    steps.values().retainAll(Set.of(Step.MATCHES, Step.DIFFERS));
    var usual = ofMost(steps, sample);
    if (usual.isEmpty() || sample.quorum().leading().map(steps::get).orElse(null) != Step.MATCHES) {
      return this;
    }
    Map<MemberId, Difference> differ = new HashMap<>(others);
    Map<MemberId, MemberProgress> known = new HashMap<>(progress);
    steps.forEach((id, step) -> {
      known.put(id, progress.get(id).explain());
      long zxid = progress.get(id).reading().zxid();
      if (step != usual.get()) {
        long applied = Math.max(1, zxid - before.progress.get(id).reading().zxid());
        differ.put(id, difference(sample, id, transactions(id) + applied, zxid));
      } else if (step == Step.MATCHES && hasRestarted(id)) {
        // Only then: a failed request is a transaction without a digest, and looks like a match.
        differ.remove(id);
      }
    });
    return new DataComparison(differ, known);
  }

  /** Members that rest at the same zxid must have the same number of znodes. */
  private DataComparison byZnodes(EnsembleSample sample) {
    Map<Long, Map<MemberId, Double>> byZxid = new HashMap<>();
    progress.forEach((id, member) -> {
      var reading = member.reading();
      if (member.step() == Step.IDLE && reading.znodes().isPresent()) {
        byZxid
            .computeIfAbsent(reading.zxid(), _ -> new HashMap<>())
            .put(id, reading.znodes().getAsDouble());
      }
    });
    Map<MemberId, Difference> differ = new HashMap<>(others);
    byZxid.forEach((zxid, znodes) ->
        agreement(znodes, sample)
            .forEach((id, agrees) -> {
              if (!agrees) {
                differ.put(id, difference(sample, id, 1, zxid));
              }
            }));
    return new DataComparison(differ, progress);
  }

  /**
   * With the digests that the members have recorded. The newest one that a member has in common
   * with the majority decides, because those from its synchronization stay in its list.
   *
   * @param sample the one that was last given to {@link #next}
   */
  public DataComparison with(EnsembleSample sample, Map<MemberId, HashReport> digests) {
    Map<MemberId, Difference> differ = new HashMap<>(others);
    Map<MemberId, Integer> different = new HashMap<>();
    byTransaction(digests)
        .forEach((zxid, results) ->
            agreement(results, sample)
                .forEach((id, agrees) -> {
                  if (others.containsKey(id) && zxid < others.get(id).zxid()) {
                    return;
                  }
                  if (agrees) {
                    differ.remove(id);
                    different.remove(id);
                  } else if (progress.containsKey(id) && zxid > progress.get(id).syncedAt()) {
                    differ.put(
                        id, difference(sample, id, different.merge(id, 1, Integer::sum), zxid));
                  }
                }));
    return new DataComparison(differ, progress);
  }

  /** A server on which digests are disabled records 0. */
  private static SortedMap<Long, Map<MemberId, Long>> byTransaction(
      Map<MemberId, HashReport> digests) {
    SortedMap<Long, Map<MemberId, Long>> results = new TreeMap<>();
    digests.forEach((id, report) ->
        report.digests().entrySet().stream()
            .filter(digest -> digest.getValue() != 0)
            .forEach(digest ->
                results
                    .computeIfAbsent(digest.getKey(), _ -> new HashMap<>())
                    .put(id, digest.getValue())));
    return results;
  }

  private Difference difference(EnsembleSample sample, MemberId id, double atLeast, long zxid) {
    return new Difference(
        Math.max(atLeast, transactions(id)),
        zxid,
        sample.members().get(id).volumeUid(),
        progress.get(id).reading().process());
  }

  private double transactions(MemberId id) {
    return others.containsKey(id) ? others.get(id).transactions() : 0;
  }

  /** Whether each member has the majority's value; empty when there is no majority. */
  private static <T> Map<MemberId, Boolean> agreement(
      Map<MemberId, T> values, EnsembleSample sample) {
    Map<MemberId, Boolean> agrees = new HashMap<>();
    ofMost(values, sample)
        .ifPresent(usual -> values.forEach((id, value) -> agrees.put(id, value.equals(usual))));
    return agrees;
  }

  /** The value of more than half of all voters. Observers only copy, so they do not count. */
  private static <T> Optional<T> ofMost(Map<MemberId, T> values, EnsembleSample sample) {
    return sample.voters().stream()
        .filter(values::containsKey)
        .map(values::get)
        .collect(Collectors.groupingBy(Function.identity(), Collectors.counting()))
        .entrySet()
        .stream()
        .filter(value -> 2 * value.getValue() > sample.voters().size())
        .map(Map.Entry::getKey)
        .findFirst();
  }

  /** The same sample with what is known of each member's data. */
  public EnsembleSample in(EnsembleSample sample) {
    return equals(NOTHING)
        ? sample
        : sample.compared(member -> OptionalDouble.of(transactions(member.id())));
  }
}
