package dev.quorate.cli.tree;

import dev.quorate.zookeeper.znode.ZnodeMetadata;

/**
 * A znode whose subtree a {@link TreeScan} has finished.
 *
 * @param depth the number of levels below the start of the scan
 * @param metadata null if the znode's ACL denies access
 */
public record ScannedZnode(String path, int depth, ZnodeMetadata metadata, Size subtree) {
  /**
   * The znodes and data bytes of a subtree, including its root.
   *
   * @param complete false if parts could not be read, so that the numbers are lower bounds
   */
  public record Size(long znodes, long bytes, boolean complete) {
    static final Size EMPTY = new Size(0, 0, true);

    Size plus(Size other) {
      return new Size(znodes + other.znodes, bytes + other.bytes, complete && other.complete);
    }
  }
}
