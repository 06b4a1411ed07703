package dev.quorate.zookeeper.znode;

import java.util.Set;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/**
 * One entry of a znode's ACL: an identity and its permissions.
 *
 * @param scheme the authentication scheme
 * @param id the identity, in the format of that scheme
 */
public record AclEntry(String scheme, String id, Set<Permission> permissions) {
  private static final String WORLD_SCHEME = "world";
  private static final String IP_SCHEME = "ip";

  public AclEntry {
    permissions = Set.copyOf(permissions);
  }

  /**
   * Returns an entry for {@code world:anyone}, which applies to any client that can reach the port.
   */
  public static AclEntry forAnyone(Set<Permission> permissions) {
    return new AclEntry(WORLD_SCHEME, "anyone", permissions);
  }

  /**
   * Returns an entry for an authenticated identity.
   *
   * @param identity the identity as {@code scheme:id}
   */
  public static AclEntry of(String identity, Set<Permission> permissions) {
    int colon = identity.indexOf(':');
    return new AclEntry(identity.substring(0, colon), identity.substring(colon + 1), permissions);
  }

  /** Returns the identity as {@code scheme:id}. */
  public String identity() {
    return scheme + ":" + id;
  }

  /** Returns whether the entry applies to any client from any address. */
  public boolean isForAnyone() {
    return scheme.equals(WORLD_SCHEME) || (scheme.equals(IP_SCHEME) && id.endsWith("/0"));
  }

  /** Converts an entry from the form of ZooKeeper's client library. */
  public static AclEntry of(ACL acl) {
    return new AclEntry(
        acl.getId().getScheme(), acl.getId().getId(), Permission.of(acl.getPerms()));
  }

  ACL toAcl() {
    return new ACL(Permission.toBitMask(permissions), new Id(scheme, id));
  }
}
