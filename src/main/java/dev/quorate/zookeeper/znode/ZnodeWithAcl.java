package dev.quorate.zookeeper.znode;

import java.util.List;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Stat;

/**
 * A znode's ACL, and the parts of its stat that are needed to change or delete it safely.
 *
 * @param aclVersion the version of the ACL, which an ACL change must specify
 * @param version the version of the data
 * @param children the number of direct children
 * @param bytes the size of the data
 * @param unused whether it has never had data or children
 * @param ephemeral whether it is deleted when the session that created it ends
 */
public record ZnodeWithAcl(
    List<AclEntry> acl,
    int aclVersion,
    int version,
    int children,
    int bytes,
    boolean unused,
    boolean ephemeral) {
  public ZnodeWithAcl {
    acl = List.copyOf(acl);
  }

  static ZnodeWithAcl of(List<ACL> acl, Stat stat) {
    return new ZnodeWithAcl(
        acl.stream().map(AclEntry::of).toList(),
        stat.getAversion(),
        stat.getVersion(),
        stat.getNumChildren(),
        stat.getDataLength(),
        stat.getDataLength() == 0 && stat.getVersion() == 0 && stat.getCversion() == 0,
        stat.getEphemeralOwner() != 0);
  }

  /** Returns whether the znode currently has no data and no children. */
  public boolean isEmpty() {
    return children == 0 && bytes == 0;
  }
}
