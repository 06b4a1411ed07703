package dev.quorate.backup.format;

import java.util.List;
import org.apache.zookeeper.server.DataNode;

/**
 * Finds sequence counters that will soon reach their limit (ZOOKEEPER-4706). The counter of a znode
 * is the number of children that were ever created in it.
 */
final class SequenceCounterCheck {
  private static final long WARNING_PERCENT = 80;

  private int highCounters;
  private int highest;
  private String highestPath = "";

  void add(String storedPath, DataNode node) {
    int counter = node.stat.getCversion();
    if (counter * 100L > Integer.MAX_VALUE * WARNING_PERCENT) {
      highCounters++;
      if (counter > highest) {
        highest = counter;
        highestPath = storedPath.isEmpty() ? "/" : storedPath;
      }
    }
  }

  /** Names only the highest counter, because the result of a backup pod must be short. */
  List<String> warnings() {
    if (highCounters == 0) {
      return List.of();
    }
    return List.of(
        ("the sequence counter of znode %s is at %d%% of its limit%s. At the limit, creating sequential children fails."
                + " Move the application to a new parent znode, or stop it and then delete and recreate this znode")
            .formatted(
                MemberCapacityCheck.abbreviate(highestPath),
                highest * 100L / Integer.MAX_VALUE,
                highCounters == 1
                    ? ""
                    : " (the highest of %d counters above %d%%)"
                        .formatted(highCounters, WARNING_PERCENT)));
  }
}
