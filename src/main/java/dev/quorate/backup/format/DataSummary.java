package dev.quorate.backup.format;

import org.apache.zookeeper.server.DataTree;

/** The values that distinguish one state of the data from another. */
public record DataSummary(long zxid, int znodeCount, long digest) {
  static DataSummary of(DataTree tree) {
    return new DataSummary(tree.lastProcessedZxid, tree.getNodeCount(), tree.getTreeDigest());
  }
}
