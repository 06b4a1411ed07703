package dev.quorate.zookeeper.znode;

import java.util.Arrays;
import java.util.List;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.data.ACL;

/**
 * The properties of a znode that a subtree restore compares and restores.
 *
 * @param data null and empty data are distinct
 * @param counter the number of children ever created, which is the next sequence number
 * @param mode a server reports container and TTL znodes to clients as persistent
 * @param ttl the TTL in milliseconds; -1 for other znodes
 * @param czxid orders the znodes by their creation
 */
@SuppressWarnings("ArrayRecordComponent")
public record ZnodeState(
    byte[] data, List<ACL> acl, int version, int counter, CreateMode mode, long ttl, long czxid) {

  /** Returns the size of the data in bytes. */
  public int size() {
    return data == null ? 0 : data.length;
  }

  /** Returns whether both znodes have the same data and data version. */
  public boolean hasSameDataAs(ZnodeState other) {
    return version == other.version && Arrays.equals(data, other.data);
  }
}
