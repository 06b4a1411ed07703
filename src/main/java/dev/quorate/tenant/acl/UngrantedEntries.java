package dev.quorate.tenant.acl;

import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.zookeeper.znode.AclEntry;
import java.util.Collections;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * The first few identities that ACLs of a subtree contain although its spec does not name them.
 *
 * @param paths the path of one such znode for each identity; ZookeeperUsers come first
 */
public record UngrantedEntries(SortedMap<String, String> paths) {
  public static final UngrantedEntries NONE = new UngrantedEntries(Collections.emptySortedMap());

  private static final String USER_PREFIX = "ZookeeperUser ";
  private static final int MAX_IDENTITIES = 5;
  private static final int MAX_TEXT_LENGTH = 80;

  public UngrantedEntries {
    var first = new TreeMap<>(paths);
    while (first.size() > MAX_IDENTITIES) {
      first.pollLastEntry();
    }
    paths = Collections.unmodifiableSortedMap(first);
  }

  public static UngrantedEntries find(
      String path, List<AclEntry> acl, AclPolicy policy, UserIdentities users) {
    var paths = new TreeMap<String, String>();
    acl.stream()
        .filter(entry -> policy.isUnexpected(entry, users))
        .forEach(entry -> paths.put(describe(entry, policy, users), shorten(path)));
    return paths.isEmpty() ? NONE : new UngrantedEntries(paths);
  }

  /** Omits the digest of a password. */
  public static String describe(AclEntry entry, AclPolicy policy, UserIdentities users) {
    return shorten(
        users
            .findUserName(entry)
            .filter(_ -> policy.isUserEntry(entry, users))
            .map(name -> USER_PREFIX + EnsembleLookup.format(UserIdentity.toResourceId(name)))
            .orElseGet(() -> entry.identity().replaceFirst("(?s)^(digest:[^:]*):.*", "$1")));
  }

  private static String shorten(String text) {
    return text.length() <= MAX_TEXT_LENGTH ? text : text.substring(0, MAX_TEXT_LENGTH) + "...";
  }

  public UngrantedEntries plus(UngrantedEntries other) {
    if (other.isEmpty()) {
      return this;
    }
    var all = new TreeMap<>(paths);
    other.paths.forEach(
        (identity, path) -> all.merge(identity, path, BinaryOperator.minBy(String::compareTo)));
    return new UngrantedEntries(all);
  }

  public boolean isEmpty() {
    return paths.isEmpty();
  }

  /** Returns the identities and their paths for a message. */
  public String describe() {
    return paths.entrySet().stream()
        .map(entry -> "%s at %s".formatted(entry.getKey(), entry.getValue()))
        .collect(
            Collectors.joining(
                ", ", "", paths.size() < MAX_IDENTITIES ? "" : ", and possibly more"));
  }
}
