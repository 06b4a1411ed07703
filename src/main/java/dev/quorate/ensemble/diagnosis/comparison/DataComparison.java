package dev.quorate.ensemble.diagnosis.comparison;

import dev.quorate.ensemble.diagnosis.comparison.MemberDigestProgress.Reading;
import dev.quorate.ensemble.diagnosis.comparison.MemberDigestProgress.Step;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.state.DataComparisonResult;
import dev.quorate.ensemble.state.DataComparisonResult.Evidence;
import dev.quorate.ensemble.state.DataComparisonResult.Verdict;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.ServerFacts.Serving;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.zookeeper.fourletter.HashReport;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Finds the members whose data differs from that of the majority of the voters. ZooKeeper's digest
 * mismatch counter alone is not enough: it also increases after a harmless snapshot transfer, and
 * if the leader is wrong, it increases on the correct members. A member is therefore reported only
 * after a comparison: of the digests of one transaction, of which members match the leader in new
 * transactions, or of the znode counts while nothing is written.
 *
 * @param divergent the members that differ from the majority
 * @param progress the progress of each synced member
 * @param disputedZxid a transaction after which members differed without a majority; 0 for none
 */
public record DataComparison(
    Map<MemberId, Difference> divergent,
    Map<MemberId, MemberDigestProgress> progress,
    long disputedZxid) {
  public static final DataComparison EMPTY = new DataComparison(Map.of(), Map.of(), 0);

  public DataComparison {
    divergent = Map.copyOf(divergent);
    progress = Map.copyOf(progress);
  }

  /**
   * A confirmed difference of one member's data.
   *
   * @param transactions the number of observed transactions after which the member differed
   * @param zxid the newest of these transactions
   * @param evidence the pod and the volume; the difference is dropped when the volume is replaced
   * @param process the server process that had the data
   */
  public record Difference(double transactions, long zxid, Evidence evidence, String process) {}

  /** Continues with the differences that an earlier operator process has recorded. */
  public static DataComparison fromQuarantine(ObservedState state) {
    long zxid =
        state.members().values().stream()
            .flatMap(member -> member.serving().stream())
            .mapToLong(Serving::zxid)
            .max()
            .orElse(0);
    Map<MemberId, Difference> differences = new HashMap<>();
    var quarantinedVolumes = state.memberRecords().quarantine().volumeUids();
    quarantinedVolumes.forEach(
        (id, volume) -> differences.put(id, new Difference(1, zxid, new Evidence(volume, ""), "")));
    return new DataComparison(differences, Map.of(), 0);
  }

  private boolean isDisputed() {
    return disputedZxid != 0;
  }

  /** Whether a member differs, or has counted mismatches that no comparison has explained. */
  public boolean hasOpenMismatch() {
    return isDisputed()
        || !divergent.isEmpty()
        || progress.values().stream().anyMatch(p -> !p.mismatchesJudged());
  }

  /** Whether one more transaction would decide about a member, and clients send none. */
  public boolean needsTransaction() {
    return progress.values().stream().allMatch(p -> p.step() == Step.IDLE && p.isComparable())
        && progress.entrySet().stream()
            .anyMatch(
                p -> isDisputed() || !p.getValue().mismatchesJudged() || hasRestarted(p.getKey()));
  }

  /**
   * Whether a divergent member has restarted. It may then have been repaired on the same volume.
   */
  private boolean hasRestarted(MemberId id) {
    return divergent.containsKey(id)
        && !divergent.get(id).process().equals(progress.get(id).reading().process());
  }

  /** Whether the same server processes were synced in both comparisons. */
  public boolean hasSameProcessesAs(DataComparison other) {
    return processes().equals(other.processes());
  }

  private Set<String> processes() {
    return progress.values().stream()
        .map(member -> member.reading().process())
        .collect(Collectors.toSet());
  }

  /** Returns the result in the form that the planner uses. */
  public DataComparisonResult toResult(Probed<MemberId> leader) {
    Map<MemberId, Evidence> evidence = new HashMap<>();
    divergent.forEach((id, difference) -> evidence.put(id, difference.evidence()));
    return new DataComparisonResult(
        progress.keySet().stream()
            .filter(id -> progress.get(id).mismatchesJudged() && !divergent.containsKey(id))
            .collect(Collectors.toSet()),
        evidence,
        verdict(leader.ifKnown()));
  }

  private Verdict verdict(Optional<MemberId> leader) {
    if (isDisputed()) {
      return Verdict.DISPUTED;
    }
    if (divergent.isEmpty()) {
      return progress.isEmpty() || hasOpenMismatch() ? Verdict.PENDING : Verdict.CONSISTENT;
    }
    return leader.filter(divergent::containsKey).isPresent()
        ? Verdict.LEADER_DIVERGED
        : Verdict.MEMBER_DIVERGED;
  }

  /**
   * Returns the comparison after one more sample. A member that cannot be compared keeps its
   * previous result.
   */
  public DataComparison next(EnsembleSample sample) {
    Map<MemberId, Difference> kept = new HashMap<>(divergent);
    kept.entrySet().removeIf(other -> !hasSameVolume(sample, other.getKey(), other.getValue()));
    return new DataComparison(kept, nextProgress(sample), disputedZxid)
        .compareByTransactions(sample, this)
        .compareByZnodeCount(sample);
  }

  private static boolean hasSameVolume(EnsembleSample sample, MemberId id, Difference difference) {
    var member = sample.members().get(id);
    return member != null && member.volumeUid().equals(difference.evidence().volumeUid());
  }

  private Map<MemberId, MemberDigestProgress> nextProgress(EnsembleSample sample) {
    Map<MemberId, Reading> readings = new HashMap<>();
    var leader = sample.leader().flatMap(MemberSample::serving);
    for (var member : sample.members().values()) {
      if (leader.isPresent() && member.health().isSynced() && member.serving().isPresent()) {
        readings.put(member.id(), Reading.of(member, leader.get().epoch()));
      }
    }
    long newest = readings.values().stream().mapToLong(Reading::zxid).max().orElse(0);
    Map<MemberId, MemberDigestProgress> next = new HashMap<>();
    readings.forEach((id, reading) ->
        next.put(
            id,
            progress.containsKey(id)
                ? progress.get(id).next(reading, newest)
                : MemberDigestProgress.first(reading, newest)));
    return next;
  }

  /**
   * Compares which members match the leader's digests. If most voters differ from the leader, the
   * leader is the divergent one.
   */
  private DataComparison compareByTransactions(EnsembleSample sample, DataComparison before) {
    Map<MemberId, Step> steps = new HashMap<>();
    progress.forEach((id, member) -> steps.put(id, member.step()));
    steps.values().retainAll(Set.of(Step.MATCHES, Step.DIFFERS));
    var majorityValue = findMajorityValue(steps, sample);
    var leader = sample.quorum().knownLeader();
    if (leader.map(steps::get).orElse(null) != Step.MATCHES) {
      return this;
    }
    if (majorityValue.isEmpty()) {
      return disagree(steps)
          ? new DataComparison(divergent, progress, progress.get(leader.get()).reading().zxid())
          : this;
    }
    Map<MemberId, Difference> differences = new HashMap<>(divergent);
    Map<MemberId, MemberDigestProgress> updatedProgress = new HashMap<>(progress);
    steps.forEach((id, step) -> {
      updatedProgress.put(id, progress.get(id).withMismatchesJudged());
      long zxid = progress.get(id).reading().zxid();
      if (step != majorityValue.get()) {
        long applied = Math.max(1, zxid - before.progress.get(id).reading().zxid());
        differences.put(
            id, createDifference(sample, id, divergentTransactions(id) + applied, zxid));
      } else if (step == Step.MATCHES && hasRestarted(id)) {
        // Only after a restart: a failed request is a transaction without a digest, and looks like
        // a match.
        differences.remove(id);
      }
    });
    return new DataComparison(differences, updatedProgress, 0);
  }

  /** Idle members at the same zxid must have the same number of znodes. */
  private DataComparison compareByZnodeCount(EnsembleSample sample) {
    Map<Long, Map<MemberId, Double>> byZxid = new HashMap<>();
    progress.forEach((id, member) -> {
      var reading = member.reading();
      if (member.step() == Step.IDLE && reading.znodes().isPresent()) {
        byZxid
            .computeIfAbsent(reading.zxid(), _ -> new HashMap<>())
            .put(id, reading.znodes().getAsDouble());
      }
    });
    Map<MemberId, Difference> differences = new HashMap<>(divergent);
    byZxid.forEach((zxid, znodes) ->
        compareWithMajority(znodes, sample)
            .forEach((id, agrees) -> {
              if (!agrees) {
                differences.put(id, createDifference(sample, id, 1, zxid));
              }
            }));
    long disputed =
        byZxid.entrySet().stream()
            .filter(counts ->
                disagree(counts.getValue())
                    && findMajorityValue(counts.getValue(), sample).isEmpty())
            .mapToLong(Map.Entry::getKey)
            .max()
            .orElse(disputedZxid);
    return new DataComparison(differences, progress, disputed);
  }

  /**
   * Compares the digests that the members have recorded. The newest transaction that a member
   * shares with the majority decides, because digests from its synchronization stay in its digest
   * log.
   *
   * @param sample the sample that was last passed to {@link #next}
   */
  public DataComparison compareByDigests(EnsembleSample sample, Map<MemberId, HashReport> digests) {
    Map<MemberId, Difference> differences = new HashMap<>(divergent);
    Map<MemberId, Integer> mismatchCounts = new HashMap<>();
    var byZxid = groupByZxid(digests);
    byZxid.forEach((zxid, results) ->
        compareWithMajority(results, sample)
            .forEach((id, agrees) -> {
              if (divergent.containsKey(id) && zxid < divergent.get(id).zxid()) {
                return;
              }
              if (agrees) {
                differences.remove(id);
                mismatchCounts.remove(id);
              } else if (wasSyncedAt(id, zxid)) {
                differences.put(
                    id,
                    createDifference(sample, id, mismatchCounts.merge(id, 1, Integer::sum), zxid));
              }
            }));
    return new DataComparison(differences, progress, disputedZxid).withDisputeFrom(byZxid, sample);
  }

  private boolean wasSyncedAt(MemberId id, long zxid) {
    return progress.containsKey(id) && zxid > progress.get(id).syncedAtZxid();
  }

  /** A dispute ends with a later digest on which a majority agrees. */
  private DataComparison withDisputeFrom(
      SortedMap<Long, Map<MemberId, Long>> byZxid, EnsembleSample sample) {
    long disputed = disputedZxid;
    for (var digests : byZxid.tailMap(disputedZxid).entrySet()) {
      var afterSync = new HashMap<>(digests.getValue());
      afterSync.keySet().removeIf(id -> !wasSyncedAt(id, digests.getKey()));
      if (findMajorityValue(digests.getValue(), sample).isPresent()) {
        disputed = 0;
      } else if (disagree(afterSync)) {
        disputed = digests.getKey();
      }
    }
    return new DataComparison(divergent, progress, disputed);
  }

  /** Whether the members that are not known to be divergent have different values. */
  private boolean disagree(Map<MemberId, ?> values) {
    var trusted = new HashMap<>(values);
    trusted.keySet().removeAll(divergent.keySet());
    return Set.copyOf(trusted.values()).size() > 1;
  }

  /** Skips the digest 0, which a server records when digests are disabled. */
  private static SortedMap<Long, Map<MemberId, Long>> groupByZxid(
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

  private Difference createDifference(
      EnsembleSample sample, MemberId id, double atLeast, long zxid) {
    return new Difference(
        Math.max(atLeast, divergentTransactions(id)),
        zxid,
        new Evidence(sample.members().get(id).volumeUid(), sample.members().get(id).podUid()),
        progress.get(id).reading().process());
  }

  private double divergentTransactions(MemberId id) {
    return divergent.containsKey(id) ? divergent.get(id).transactions() : 0;
  }

  /** Whether each member has the majority's value; empty when there is no majority. */
  private <T> Map<MemberId, Boolean> compareWithMajority(
      Map<MemberId, T> values, EnsembleSample sample) {
    Map<MemberId, Boolean> agrees = new HashMap<>();
    findMajorityValue(values, sample)
        .ifPresent(majorityValue ->
            values.forEach((id, value) -> agrees.put(id, value.equals(majorityValue))));
    return agrees;
  }

  /**
   * Returns the value that more than half of all voters have. Observers only replicate, so they do
   * not count. Neither does a divergent voter, because another voter may have copied its data.
   */
  private <T> Optional<T> findMajorityValue(Map<MemberId, T> values, EnsembleSample sample) {
    var votes =
        sample.voters().stream()
            .filter(id -> values.containsKey(id) && !divergent.containsKey(id))
            .map(values::get)
            .toList();
    return votes.stream()
        .filter(value -> 2 * Collections.frequency(votes, value) > sample.voters().size())
        .findFirst();
  }

  /** Returns a copy of the sample that includes each member's number of divergent transactions. */
  public EnsembleSample applyTo(EnsembleSample sample) {
    return equals(EMPTY)
        ? sample
        : sample.withDivergence(member -> OptionalDouble.of(divergentTransactions(member.id())));
  }
}
