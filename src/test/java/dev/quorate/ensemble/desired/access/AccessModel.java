package dev.quorate.ensemble.desired.access;

import static org.apache.zookeeper.ZooDefs.Ids.ANYONE_ID_UNSAFE;
import static org.apache.zookeeper.ZooDefs.Ids.OPEN_ACL_UNSAFE;
import static org.apache.zookeeper.ZooDefs.Ids.READ_ACL_UNSAFE;

import dev.quorate.tenant.acl.SubtreeRule;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.apache.zookeeper.ZooDefs.Perms;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;

/** A tree with access records, its clients, and what each of them may do. */
final class AccessModel {
  static final Id OWNER = Client.digest("owner");
  static final Id READER = new Id("sasl", "reader");
  static final Id WRITER = new Id("x509", "CN=writer");
  static final Id CLEANER = Client.digest("cleaner");

  /** The password's fingerprint has both characters that Base64 for URLs replaces. */
  static final List<Id> REVOKED =
      List.of(Client.digest("leaked6"), new Id("x509", "CN=lëaked"), new Id("sasl", "leaked"));

  /** The logins of each connection. */
  static final List<List<Id>> CLIENTS =
      List.of(
          List.of(),
          List.of(OWNER),
          List.of(READER),
          List.of(WRITER),
          List.of(CLEANER),
          List.of(REVOKED.get(0)),
          List.of(REVOKED.get(1), OWNER),
          List.of(REVOKED.get(2)),
          List.of(REVOKED.get(0), Client.SUPERUSER));

  static final Map<String, SubtreeRule> RULES =
      Map.of(
          "/all", SubtreeRule.EVERYTHING,
          "/all/inner", SubtreeRule.EVERYTHING,
          "/all/open/top", SubtreeRule.TOP,
          "/all/free", SubtreeRule.OPEN,
          "/top", SubtreeRule.TOP,
          "/free", SubtreeRule.OPEN,
          "/allx/nested", SubtreeRule.EVERYTHING);

  /** The ACL of each znode. */
  static final SortedMap<String, List<ACL>> TREE = tree();

  private AccessModel() {}

  private static SortedMap<String, List<ACL>> tree() {
    var ownerOnly = new ArrayList<>(List.of(new ACL(Perms.ALL, OWNER)));
    REVOKED.forEach(login -> ownerOnly.add(new ACL(Perms.ALL, login)));
    var shared = new ArrayList<>(ownerOnly);
    shared.add(new ACL(Perms.READ, READER));
    shared.add(new ACL(Perms.CREATE | Perms.WRITE, WRITER));
    shared.add(new ACL(Perms.DELETE | Perms.ADMIN, CLEANER));

    var tree = new TreeMap<String, List<ACL>>();
    tree.put("/all", shared);
    tree.put("/all/private", ownerOnly);
    tree.put("/all/readable", READ_ACL_UNSAFE);
    tree.put("/all/inner", new ArrayList<>(List.of(new ACL(Perms.ALL, READER))));
    tree.put("/all/inner/private", ownerOnly);
    tree.put("/all/open/top", ownerOnly);
    tree.put("/top", ownerOnly);
    tree.put("/top/shared", shared);
    tree.put("/allx/nested", ownerOnly);
    List.of(
            "/all/open",
            "/all/open/deep",
            "/all/open/top/open",
            "/all/inner/open",
            "/all/free",
            "/all/free/open",
            "/top/open",
            "/free",
            "/allx",
            "/allx/nested/open",
            "/plain")
        .forEach(path -> tree.put(path, OPEN_ACL_UNSAFE));
    return tree;
  }

  /** To create or delete a znode, a client needs the permission on its parent. */
  static boolean allows(List<Id> logins, int permissions, String path) {
    if (logins.contains(Client.SUPERUSER)) {
      return true;
    }
    var nearest =
        RULES.keySet().stream()
            .filter(top -> (path + "/").startsWith(top + "/"))
            .max(Comparator.comparingInt(String::length));
    var gate = nearest.filter(top -> RULES.get(top) == SubtreeRule.EVERYTHING).orElse(path);
    return Collections.disjoint(logins, REVOKED)
        && grants(logins, permissions, path)
        && grants(logins, permissions, gate);
  }

  static boolean allowsDeletionOfTopLevel(List<Id> logins, String path) {
    boolean isOwned = RULES.getOrDefault(path, SubtreeRule.OPEN) != SubtreeRule.OPEN;
    return logins.contains(Client.SUPERUSER) || (!isOwned && Collections.disjoint(logins, REVOKED));
  }

  private static boolean grants(List<Id> logins, int permissions, String path) {
    return TREE.get(path).stream()
        .filter(entry -> (entry.getPerms() & permissions) != 0)
        .map(ACL::getId)
        .anyMatch(id -> id.equals(ANYONE_ID_UNSAFE) || logins.contains(id));
  }
}
