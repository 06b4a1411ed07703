package dev.quorate.ensemble.monitor;

import dev.quorate.ensemble.diagnosis.Diagnosis;
import dev.quorate.ensemble.diagnosis.sample.LogEvidence;
import dev.quorate.ensemble.diagnosis.sample.RejectedRequest;
import dev.quorate.ensemble.observe.MemberLogs;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.MemberId;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides which members' logs are read for the diagnosis, and keeps the results. Logs of healthy
 * members are read only after clients have lost connections, because each read is a request to the
 * API server and a kubelet. The log of a member with a problem is read when its problems change,
 * and again when the result is old or may describe a condition that is over.
 *
 * @param scans the latest scan of each member that has a problem
 */
record MemberLogScanner(SortedMap<MemberId, LogScan> scans) {
  static final MemberLogScanner INITIAL = new MemberLogScanner(Collections.emptySortedMap());

  private static final Duration REJECTED_REQUEST_INTERVAL = Duration.ofMinutes(1);

  MemberLogScanner {
    scans = Collections.unmodifiableSortedMap(new TreeMap<>(scans));
  }

  /**
   * The result of the latest read of a log.
   *
   * @param problems names of the diagnostic rules that reported the member at that time
   */
  record LogScan(Instant scannedAt, Set<String> problems, LogEvidence signs) {
    private boolean isFresh(Set<String> currentProblems, Instant now) {
      var maxAge =
          problems.contains(RejectedRequest.RULE)
              ? REJECTED_REQUEST_INTERVAL
              : MemberLogs.TAIL_MAX_AGE;
      return problems.equals(currentProblems)
          && now.isBefore(scannedAt.plus(maxAge))
          && !signs.canBeCleared();
    }
  }

  /** What was found in each log that has been read. */
  Map<MemberId, LogEvidence> signs() {
    Map<MemberId, LogEvidence> signs = new TreeMap<>();
    scans.forEach((id, scan) -> signs.put(id, scan.signs()));
    return signs;
  }

  /** Reads the logs that are due. A log that cannot be read yields no signs. */
  MemberLogScanner next(
      Diagnosis diagnosis, ResourceNames resourceNames, MemberLogs logs, Instant now) {
    SortedMap<MemberId, LogScan> next = new TreeMap<>();
    for (var needed : diagnosis.membersNeedingLogs().entrySet()) {
      var id = needed.getKey();
      var scan = scans.get(id);
      if (scan == null || !scan.isFresh(needed.getValue(), now)) {
        var tail = logs.tail(resourceNames.namespace(), resourceNames.pod(id));
        scan = scan(id, needed.getValue(), tail, now);
      }
      next.put(id, scan);
    }
    return new MemberLogScanner(next);
  }

  private LogScan scan(MemberId id, Set<String> problems, Probed<String> tail, Instant now) {
    var last = scans.get(id);
    var signs = tail.ifKnown().map(LogEvidence::scan).orElse(LogEvidence.NONE);
    if (problems.equals(Set.of(RejectedRequest.RULE))) {
      // A healthy member also logs errors, for example while a peer restarts.
      return new LogScan(now, problems, signs.onlyRejectedRequest());
    }
    return new LogScan(now, problems, last == null ? signs : signs.keepingExcerptsOf(last.signs()));
  }
}
