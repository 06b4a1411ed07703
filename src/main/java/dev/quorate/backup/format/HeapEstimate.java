package dev.quorate.backup.format;

import static dev.quorate.model.ByteSize.MEBIBYTE;

import dev.quorate.model.job.MemberLimits;
import java.util.Optional;

/**
 * Estimates the heap that a member needs to hold a data tree. The result is a lower bound: watches,
 * sessions and requests need more.
 */
public final class HeapEstimate {

  /** The bytes used by the objects of one znode, without its path and data. */
  private static final int ZNODE_OVERHEAD = 260;

  /** The bytes used by a server without data. */
  private static final long SERVER_OVERHEAD = 16 * MEBIBYTE;

  private static final int ARRAY_HEADER = 16;
  private static final int G1_REGIONS = 2048;
  private static final long LARGEST_G1_REGION = 32 * MEBIBYTE;

  /** Above this share of the heap, the garbage collector has too little free space to work. */
  private static final int USABLE_PERCENT = 95;

  private final MemberLimits limits;
  private final long region;
  private long bytes = SERVER_OVERHEAD;

  public HeapEstimate(MemberLimits limits) {
    this.limits = limits;
    // G1 rounds the size of a region up to a power of two.
    long target =
        Math.clamp(limits.heapMebibytes() * MEBIBYTE / G1_REGIONS, MEBIBYTE, LARGEST_G1_REGION);
    this.region = Long.highestOneBit(2 * target - 1);
  }

  /** Counts one znode. Its name is stored twice: in its path, and in its parent. */
  public void add(String path, int dataLength) {
    long array = (long) ARRAY_HEADER + dataLength;
    boolean isHumongous = limits.usesG1() && array > region / 2;
    bytes += ZNODE_OVERHEAD + 2L * path.length() - path.lastIndexOf('/');
    bytes += isHumongous ? Math.ceilDiv(array, region) * region : array;
  }

  /** Counts znodes whose paths and data are unknown. */
  public void addEmpty(long znodes) {
    bytes += znodes * ZNODE_OVERHEAD;
  }

  /** Returns why the heap is too small and which size to set; empty if the data may fit. */
  public Optional<String> findShortage() {
    long heap = limits.heapMebibytes() * MEBIBYTE;
    long needed = Math.ceilDiv(bytes, MEBIBYTE);
    return heap == 0 || bytes <= heap * USABLE_PERCENT / 100
        ? Optional.empty()
        : Optional.of(
            "the data needs at least %dMi of heap, and the members have %dMi; set spec.jvm.heap to %dMi or more, with a memory limit above that"
                .formatted(needed, limits.heapMebibytes(), 2 * needed));
  }
}
