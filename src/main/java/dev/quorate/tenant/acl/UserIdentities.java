package dev.quorate.tenant.acl;

import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.zookeeper.znode.AclEntry;
import java.util.Collection;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The ZookeeperUsers of one ensemble. Maps each user's name to its logins (ACL identities), and an
 * ACL entry back to its user.
 *
 * @param byName the users that have credentials
 * @param existing the names of all users in the admitted namespaces, with or without credentials
 * @param saslOwners the user of each SASL name in the members' Secret, also if the login has ended
 * @param hasDefaultSaslNames whether any other SASL name is the name of a user; the name of a
 *     Kerberos principal only looks like one
 * @param isRevoked whether a login is in the record of revocations
 */
public record UserIdentities(
    SortedMap<String, UserIdentity> byName,
    Set<String> existing,
    Map<String, String> saslOwners,
    boolean hasDefaultSaslNames,
    Predicate<String> isRevoked) {
  public UserIdentities {
    byName = Collections.unmodifiableSortedMap(new TreeMap<>(byName));
    existing = Set.copyOf(existing);
    saslOwners = Map.copyOf(saslOwners);
  }

  /** Returns the users of an ensemble without SASL in which every user has credentials. */
  public static UserIdentities of(SortedMap<String, UserIdentity> byName) {
    return new UserIdentities(byName, byName.keySet(), Map.of(), false, _ -> false);
  }

  /**
   * Returns a copy in which the given users count as revoked, unless they have credentials.
   *
   * @param formerSaslOwners the user of each SASL name that is no longer in the members' Secret
   */
  public UserIdentities withRevoked(
      Collection<String> names, Map<String, String> formerSaslOwners) {
    var users = new TreeMap<>(byName);
    names.forEach(name -> users.putIfAbsent(name, UserIdentity.revoked(name)));
    var owners = new TreeMap<>(formerSaslOwners);
    owners.putAll(saslOwners);
    return new UserIdentities(users, existing, owners, hasDefaultSaslNames, isRevoked);
  }

  /** Returns a copy with which an update of ACLs changes only the entries of one user. */
  public UserIdentities only(String name) {
    var user = new TreeMap<>(byName);
    user.keySet().retainAll(Set.of(name));
    return new UserIdentities(
        user,
        existing,
        saslOwners,
        hasDefaultSaslNames,
        isRevoked.and(login -> UserIdentity.isLoginOf(name, login)));
  }

  public Optional<UserIdentity> find(String name) {
    return Optional.ofNullable(byName.get(name));
  }

  /**
   * Returns the name of the user that an ACL entry belongs to. A chosen SASL login does not contain
   * that name.
   */
  public Optional<String> findUserName(AclEntry entry) {
    if (!UserIdentity.isSasl(entry.identity())) {
      return UserIdentity.findUserName(entry).map(this::resolveAbbreviation);
    }
    var owner = Optional.ofNullable(saslOwners.get(entry.id()));
    return Stream.concat(owner.flatMap(this::find).stream(), byName.values().stream())
        .filter(user -> user.logins().contains(entry.identity()))
        .map(UserIdentity::name)
        .findFirst()
        .or(() -> owner)
        .or(() -> Optional.of(entry.id()).filter(_ -> hasDefaultSaslNames));
  }

  /** Returns the full name for one that was shortened to fit into a certificate. */
  private String resolveAbbreviation(String name) {
    return name.contains("~")
        ? Stream.concat(byName.keySet().stream(), existing.stream())
            .filter(candidate -> UserIdentity.abbreviate(candidate).equals(name))
            .findFirst()
            .orElse(name)
        : name;
  }
}
