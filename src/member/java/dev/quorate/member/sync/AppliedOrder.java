package dev.quorate.member.sync;

import java.util.HashMap;
import java.util.Map;
import org.apache.zookeeper.server.util.ZxidUtils;

/**
 * Knows which transactions directly follow each other. Within an epoch, their zxids are
 * consecutive. Zxids do not show where an epoch ends, so across an election the only proof is that
 * this server has applied one transaction right after the other. Thread-safe.
 */
final class AppliedOrder {
  private static final long UNKNOWN = -1;

  private final Map<Long, Long> successorOfEpochEnd = new HashMap<>();
  private long last = UNKNOWN;

  /** Records a transaction. A repetition is ignored. */
  synchronized void add(long zxid) {
    if (zxid > last) {
      if (last != UNKNOWN && ZxidUtils.getCounterFromZxid(zxid) == 1) {
        successorOfEpochEnd.put(last, zxid);
      }
      last = zxid;
    }
  }

  synchronized void clear() {
    successorOfEpochEnd.clear();
    last = UNKNOWN;
  }

  synchronized boolean areAdjacent(long zxid, long next) {
    return next == zxid + 1 || next == successorOfEpochEnd.getOrDefault(zxid, UNKNOWN);
  }
}
