package dev.quorate.model;

/**
 * How much data a ZooKeeper server holds, and the memory and disk space that this takes. The
 * constants were measured as docs/reference/performance.md describes.
 *
 * @param bytes the total length of all paths and values ({@code approximate_data_size})
 * @param watches the watches that clients have set on this server
 */
public record DataSize(long znodes, long bytes, long watches) {
  /** The share of a member's memory limit that becomes its heap by default. */
  public static final double DEFAULT_HEAP_SHARE = 0.6;

  private static final long GIBIBYTE = 1 << 30;
  private static final long EMPTY_SERVER_HEAP = 16 << 20;
  private static final int HEAP_PER_ZNODE = 330;
  private static final int HEAP_PER_WATCH = 360;
  private static final int SNAPSHOT_BYTES_PER_ZNODE = 76;

  /** Leaves room for requests, the garbage collector and growth. */
  private static final int HEAP_HEADROOM_FACTOR = 3;

  /** Returns the heap that the data occupies after a garbage collection, in bytes. */
  public long heapBytes() {
    return EMPTY_SERVER_HEAP + bytes + znodes * HEAP_PER_ZNODE + watches * HEAP_PER_WATCH;
  }

  /** Returns the size of an uncompressed snapshot, in bytes. */
  public long snapshotBytes() {
    return bytes + znodes * SNAPSHOT_BYTES_PER_ZNODE;
  }

  /** Returns the heap size that leaves enough room around the data, in bytes. */
  public long recommendedHeapBytes() {
    return HEAP_HEADROOM_FACTOR * heapBytes();
  }

  /** Returns the smallest memory limit in whole gibibytes whose default heap has this size. */
  public static long memoryGibibytesForHeap(double heapBytes) {
    return (long) Math.ceil(heapBytes / DEFAULT_HEAP_SHARE / GIBIBYTE);
  }
}
