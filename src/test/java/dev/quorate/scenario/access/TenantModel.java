package dev.quorate.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.scenario.UserLogin;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zookeeper.data.ACL;

/** What the specs of the users and znodes grant to each credential that was ever issued. */
final class TenantModel {
  final List<User> users = new ArrayList<>();
  final List<Tree> trees = new ArrayList<>();

  /** How much of its user's permissions a credential has. */
  enum Validity {
    ALL,
    /** The operator has lost track of the credential, so it gets no new permissions. */
    AT_MOST_ALL,
    NONE
  }

  /** A ZookeeperUser. */
  static final class User {
    final String namespace;
    final String name;
    final List<Copy> copies = new ArrayList<>();
    String type;

    User(String namespace, String name, String type) {
      this.namespace = namespace;
      this.name = name;
      this.type = type;
    }

    String aclName() {
      return name + "." + namespace;
    }

    /** Lowers the validity of the earlier credentials. */
    void limitCopies(Validity validity) {
      copies.replaceAll(copy ->
          copy.validity().compareTo(validity) < 0 ? new Copy(copy.login(), validity) : copy);
    }

    @Override
    public String toString() {
      return namespace + "/" + name;
    }
  }

  /** Credentials that an application has read from the Secret. */
  record Copy(UserLogin login, Validity validity) {}

  /** A ZookeeperZnode with {@code protect: Everything} and one child. */
  static final class Tree {
    final String namespace;
    final String name;
    final String path;
    final Map<String, String> access = new TreeMap<>();
    final Set<User> previousOwners = new HashSet<>();

    /** The earlier ACLs of the top znode and the child. */
    final List<Map<String, List<ACL>>> backups = new ArrayList<>();

    User owner;

    Tree(String namespace, String name, String path, User owner) {
      this.namespace = namespace;
      this.name = name;
      this.path = path;
      this.owner = owner;
    }

    String child() {
      return path + "/child";
    }

    List<String> paths() {
      return List.of(path, child());
    }

    boolean isOwner(User user) {
      return owner.equals(user) || previousOwners.contains(user);
    }

    String spec() {
      var entries =
          access.entrySet().stream()
              .map(entry ->
                  "{user: %s, permissions: [%s]}"
                      .formatted(
                          entry.getKey(), entry.getValue().equals("r") ? "Read" : "Read, Write"))
              .collect(Collectors.joining(", "));
      return "path: %s\n  protect: Everything\n  owner: %s\n  access: [%s]"
          .formatted(path, owner, entries);
    }

    @Override
    public String toString() {
      return namespace + "/" + name;
    }
  }

  /** Asserts that a session can do what the specs grant, and nothing else. */
  void assertPermissions(User user, Copy copy, UserLogin.Session session) throws Exception {
    for (var tree : trees) {
      var granted = tree.isOwner(user) ? "rw" : tree.access.getOrDefault(user.toString(), "");
      for (var path : tree.paths()) {
        var actual =
            assertThat(session.permissions(path))
                .as("%s with a %s (%s) at %s", user, copy.login().type(), copy.validity(), path);
        switch (copy.validity()) {
          case ALL -> actual.isEqualTo(granted);
          case AT_MOST_ALL -> actual.isSubstringOf(granted);
          case NONE -> actual.isEmpty();
        }
      }
    }
  }
}
