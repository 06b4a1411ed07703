package dev.quorate.zookeeper.znode;

import java.util.Arrays;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZooDefs.Perms;

/** A permission that a znode's ACL can grant. */
public enum Permission {
  READ(Perms.READ),
  WRITE(Perms.WRITE),
  CREATE(Perms.CREATE),
  DELETE(Perms.DELETE),
  ADMIN(Perms.ADMIN);

  /** All permissions, which together allow every operation. */
  public static final Set<Permission> ALL = Set.of(values());

  private final int bit;

  Permission(int bit) {
    this.bit = bit;
  }

  /** Returns ZooKeeper's bit mask for the permissions. */
  static int toBitMask(Set<Permission> permissions) {
    return permissions.stream().mapToInt(permission -> permission.bit).sum();
  }

  static Set<Permission> of(int bits) {
    return Arrays.stream(values())
        .filter(permission -> (bits & permission.bit) != 0)
        .collect(Collectors.toSet());
  }
}
