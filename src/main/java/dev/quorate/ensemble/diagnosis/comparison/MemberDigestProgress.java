package dev.quorate.ensemble.diagnosis.comparison;

import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import java.util.OptionalDouble;

/**
 * Tracks the transactions that a synced member has applied since it last synchronized with a
 * leader, and its digest mismatch counter. {@link DataComparison} uses this to tell divergent data
 * from harmless mismatches.
 *
 * <p>A snapshot that is taken while clients write already contains the results of some later
 * transactions. While a member applies those transactions again, its digests mismatch although its
 * data is correct. That ends at the latest with the transaction that the ensemble had reached when
 * the member was first seen synced, so only mismatches after that transaction count.
 *
 * @param syncedAtZxid the newest zxid of the ensemble when this synchronization was first seen
 * @param step what happened between the previous sample (a periodic reading of the member) and this
 *     one
 * @param mismatchesJudged whether the counter is zero, or a comparison with the majority has since
 *     shown if the member really differs. Until then, the member counts as neither consistent nor
 *     divergent. A new mismatch resets this
 */
record MemberDigestProgress(
    Reading reading, long syncedAtZxid, Step step, boolean mismatchesJudged) {

  /**
   * What a member reports in one sample.
   *
   * @param process changes with every start of the server
   * @param sync changes whenever the process synchronizes with a leader
   */
  record Reading(String process, String sync, long zxid, OptionalDouble znodes, double mismatches) {
    /** After an election, a follower reports the new epoch only once it has applied a write. */
    static Reading of(MemberSample member, long epoch) {
      var serving = member.serving().orElseThrow();
      long elections = serving.totals().ifKnown().map(t -> t.elections().orElse(0)).orElse(0L);
      return new Reading(
          member.podUid() + "/" + member.restarts(),
          epoch + "/" + elections,
          Math.max(serving.zxid(), epoch << Integer.SIZE),
          member.metric(DiagnosticMetric.ZNODES),
          member.metric(DiagnosticMetric.DIGEST_MISMATCHES).orElse(0));
    }

    private boolean continues(Reading before) {
      return process.equals(before.process)
          && sync.equals(before.sync)
          && zxid >= before.zxid
          && mismatches >= before.mismatches;
    }
  }

  /**
   * What a member did between two samples. Every transaction carries the leader's digest, which the
   * member compares with its own.
   */
  enum Step {
    /** Nothing can be concluded. */
    UNCLEAR,
    /** No transaction and no change. */
    IDLE,
    /** No mismatch, but the member may just have been catching up. */
    QUIET,
    /** The member applied transactions, and its digests matched the leader's. */
    MATCHES,
    /** The member's digest differed from the leader's in most transactions. */
    DIFFERS
  }

  /**
   * Returns the progress at the first sample after a synchronization.
   *
   * @param newestZxid the highest zxid of any member in this sample
   */
  static MemberDigestProgress first(Reading reading, long newestZxid) {
    boolean noMismatches = reading.mismatches() == 0;
    return new MemberDigestProgress(
        reading, newestZxid, noMismatches ? Step.QUIET : Step.UNCLEAR, noMismatches);
  }

  MemberDigestProgress next(Reading now, long newestZxid) {
    boolean stillJudged =
        mismatchesJudged
            && now.process().equals(reading.process())
            && now.mismatches() == reading.mismatches();
    if (now.continues(reading)) {
      return new MemberDigestProgress(now, syncedAtZxid, classifyStep(now), stillJudged);
    }
    var first = first(now, newestZxid);
    return stillJudged ? first.withMismatchesJudged() : first;
  }

  private Step classifyStep(Reading now) {
    double newMismatches = now.mismatches() - reading.mismatches();
    long applied = now.zxid() - reading.zxid();
    if (newMismatches > 0) {
      return reading.zxid() >= syncedAtZxid && 2 * newMismatches >= applied
          ? Step.DIFFERS
          : Step.UNCLEAR;
    }
    if (applied == 0) {
      return now.equals(reading) ? Step.IDLE : Step.QUIET;
    }
    // The counter is read after the zxid: the previous sample may have counted these transactions.
    return isComparable() ? Step.MATCHES : Step.QUIET;
  }

  /** Whether the next transaction will show if the member matches the leader. */
  boolean isComparable() {
    return reading.zxid() >= syncedAtZxid && step != Step.UNCLEAR && step != Step.DIFFERS;
  }

  MemberDigestProgress withMismatchesJudged() {
    return new MemberDigestProgress(reading, syncedAtZxid, step, true);
  }
}
