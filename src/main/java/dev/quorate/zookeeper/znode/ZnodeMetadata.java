package dev.quorate.zookeeper.znode;

import org.apache.zookeeper.data.Stat;

/**
 * The metadata of a znode that is known without reading its data. It does not show whether the
 * znode is a container or has a TTL, because servers report only the owner of an ephemeral znode to
 * clients.
 *
 * @param session the session that owns an ephemeral znode; 0 for other znodes
 * @param bytes the size of its data
 * @param children the number of direct children
 * @param createdZxid the transaction that created it
 */
public record ZnodeMetadata(long session, int bytes, int children, long createdZxid) {
  /** ZooKeeper sends all names in one response, which can stall a member or exhaust its heap. */
  public static final int MAX_LISTED_CHILDREN = 100_000;

  static ZnodeMetadata of(Stat stat) {
    return new ZnodeMetadata(
        stat.getEphemeralOwner(), stat.getDataLength(), stat.getNumChildren(), stat.getCzxid());
  }

  public boolean isTooWideToList() {
    return children > MAX_LISTED_CHILDREN;
  }

  /** Returns the session ID as ZooKeeper prints it. */
  public String sessionText() {
    return "0x" + Long.toHexString(session);
  }

  /** Returns whether the znode is deleted when its session ends. */
  public boolean isEphemeral() {
    return session != 0;
  }
}
