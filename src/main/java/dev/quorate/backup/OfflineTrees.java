package dev.quorate.backup;

import org.apache.zookeeper.server.DataTree;

/** Lets the jobs in the packages below this one read the znodes of an {@link OfflineDatabase}. */
public final class OfflineTrees {
  private OfflineTrees() {}

  /** Returns the data tree, which the caller must not change. */
  public static DataTree of(OfflineDatabase database) {
    return database.tree();
  }
}
