package dev.quorate.application.tree;

import dev.quorate.zookeeper.AclEntry;
import java.util.Collections;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** The identities of all ZookeeperUsers of one ensemble, by the name that appears in ACLs. */
public record UserIdentities(SortedMap<String, UserIdentity> byName) {
  public UserIdentities {
    byName = Collections.unmodifiableSortedMap(new TreeMap<>(byName));
  }

  Optional<UserIdentity> find(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /**
   * Returns the name of the user that an ACL entry belongs to. A chosen SASL login does not contain
   * that name.
   */
  Optional<String> findUserName(AclEntry entry) {
    var chosen =
        UserIdentity.isSasl(entry.identity())
            ? byName.values().stream()
                .filter(user ->
                    user.logins().contains(entry.identity())
                        || user.currentLogin().equals(entry.identity()))
                .map(UserIdentity::name)
                .findFirst()
            : Optional.<String>empty();
    return chosen.or(() -> UserIdentity.findUserName(entry));
  }
}
