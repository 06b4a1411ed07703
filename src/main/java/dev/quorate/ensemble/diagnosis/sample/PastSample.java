package dev.quorate.ensemble.diagnosis.sample;

import dev.quorate.ensemble.state.PodFacts.ContainerState;
import dev.quorate.model.quorum.HistoryEpochs;
import dev.quorate.model.quorum.MemberId;
import java.time.Instant;
import java.util.Collections;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The part of an older {@link EnsembleSample} (a periodic reading of the members) that is kept, so
 * that rules can compute what has changed since then.
 *
 * @param epoch the leader's epoch, or empty if there was no leader
 */
public record PastSample(
    Instant at,
    Optional<MemberId> leader,
    OptionalLong epoch,
    SortedMap<MemberId, Member> members) {
  public PastSample {
    members = Collections.unmodifiableSortedMap(new TreeMap<>(members));
  }

  /**
   * One member at the time of the sample.
   *
   * @param podUid an empty string if the member had no pod
   */
  public record Member(MetricValues metrics, String podUid, int restarts, boolean isRunning) {
    static Member of(MemberSample member) {
      boolean isRunning =
          member.observed().pod().stream()
              .anyMatch(pod -> pod.container() instanceof ContainerState.Running);
      return new Member(member.metrics(), member.podUid(), member.restarts(), isRunning);
    }

    /**
     * A member cannot have synced if it kept its connection to the leader, or if it did not run.
     */
    private boolean mayHaveSyncedSince(Member earlier) {
      if (earlier == null || !isSameProcess(earlier.podUid, earlier.restarts)) {
        return true;
      }
      return (isRunning || earlier.isRunning)
          && metrics.increaseOf(DiagnosticMetric.LEADER_SEARCHES, earlier.metrics).orElse(1) > 0;
    }

    private boolean hasFirstMetricsSince(Member earlier) {
      return !metrics.equals(MetricValues.NONE)
          && (earlier == null
              || !isSameProcess(earlier.podUid, earlier.restarts)
              || earlier.metrics().equals(MetricValues.NONE));
    }

    /** Whether the member still runs the same process, so that its counters can be compared. */
    boolean isSameProcess(MemberSample now) {
      return isSameProcess(now.podUid(), now.restarts());
    }

    private boolean isSameProcess(String otherPodUid, int otherRestarts) {
      return podUid.equals(otherPodUid) && restarts == otherRestarts;
    }
  }

  /** Whether any process reports metrics in this sample that reported none in the earlier one. */
  boolean hasFirstMetricsSince(PastSample earlier) {
    return members.entrySet().stream()
        .anyMatch(
            entry -> entry.getValue().hasFirstMetricsSince(earlier.members().get(entry.getKey())));
  }

  /** Whether any member may have synced with a leader since the earlier sample. */
  boolean mayHaveSyncedSince(PastSample earlier) {
    return members.entrySet().stream()
        .anyMatch(
            entry -> entry.getValue().mayHaveSyncedSince(earlier.members().get(entry.getKey())));
  }

  /**
   * Returns the increase of the epoch between two samples that have a leader. A restore or a
   * recovery raises the epoch to the minutes since 1970, which is only one election.
   */
  long electionsSince(PastSample earlier) {
    long increase = epoch.orElseThrow() - earlier.epoch().orElseThrow();
    boolean mayBeRestored = HistoryEpochs.mayBeNewHistory(epoch.orElseThrow(), earlier.at());
    return mayBeRestored ? Math.min(increase, 1) : increase;
  }

  static PastSample of(EnsembleSample sample) {
    SortedMap<MemberId, Member> members = new TreeMap<>();
    sample.members().forEach((id, member) -> members.put(id, Member.of(member)));
    return new PastSample(sample.at(), sample.quorum().knownLeader(), leaderEpoch(sample), members);
  }

  public static OptionalLong leaderEpoch(EnsembleSample sample) {
    return sample
        .leader()
        .flatMap(MemberSample::serving)
        .map(serving -> OptionalLong.of(serving.epoch()))
        .orElse(OptionalLong.empty());
  }
}
