package dev.quorate.tenant.acl;

import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.zookeeper.znode.AclEntry;
import dev.quorate.zookeeper.znode.Permission;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Computes the desired ACL of each znode in a managed subtree from its current ACL. A ZookeeperUser
 * stays in an ACL, even when its credentials are rotated, until the spec revokes its access or a
 * grace period reported in the status expires. Unmanaged entries are kept, and no ACL loses its
 * last owner.
 *
 * @param owner the owner, who has all permissions: a user name, or the placeholder EVERYBODY (any
 *     client) or OTHERS (the identities in adopted ACLs), which can also be a previous owner
 * @param access the permissions of additional users, by user name
 * @param revoked the users whose permissions the operator granted earlier and must revoke
 * @param previousOwners the previous owners, who keep the permissions of the owner during the grace
 *     period
 * @param expiredOwners the previous owners whose grace period has expired and who must be removed
 * @param protectsAll whether the grants apply to all znodes, so that none stays open to everybody
 * @param otherUsers what happens to the entries of users without a grant
 */
public record AclPolicy(
    String owner,
    SortedMap<String, Set<Permission>> access,
    SortedSet<String> revoked,
    SortedSet<String> previousOwners,
    SortedSet<String> expiredOwners,
    boolean protectsAll,
    OtherUsers otherUsers) {
  private static final Set<Permission> NONE = Set.of();

  /** Changes no permission, and only updates the logins of users. */
  public static final AclPolicy LOGINS_ONLY =
      preserving(
          SubtreeOwnership.UNKNOWN, OtherUsers.KEPT, /* protectsAll= */ false, Instant.EPOCH);

  /**
   * The ZookeeperUsers to which a policy grants nothing.
   *
   * @param areRemoved whether their entries are removed, however they got into an ACL
   * @param exempt the users that keep their entries while the spec is rejected
   * @param former the names and custom SASL logins ({@code spec.login}) of users that once had a
   *     grant, by which their entries are recognized after they have been deleted; see also {@link
   *     #loginRecord} and {@link #ANY_USER}
   * @param grantedBelow the users whose grant was written into the ACLs below the root, so that its
   *     reduction or end must reach these ACLs too
   */
  public record OtherUsers(
      boolean areRemoved, Set<String> exempt, Set<String> former, Set<String> grantedBelow) {
    /**
     * The element of {@code former} that stands for every name that a user could have. It lasts
     * from an adoption until such entries have been removed once, because the data may come from a
     * different namespace.
     */
    public static final String ANY_USER = "*";

    public static final OtherUsers KEPT = new OtherUsers(false, Set.of(), Set.of(), Set.of());

    public OtherUsers {
      exempt = Set.copyOf(exempt);
      former = Set.copyOf(former);
      grantedBelow = Set.copyOf(grantedBelow);
    }

    /** Returns the element of {@code former} that links a custom SASL login to its user. */
    public static String loginRecord(String name, String login) {
      return name + "=" + login;
    }

    /** Returns the user of each recorded SASL name, for the given users. */
    public Map<String, String> saslOwners(Collection<String> names) {
      var owners = new TreeMap<String, String>();
      for (var name : names) {
        var prefix = loginRecord(name, UserIdentity.saslLogin(""));
        former.stream()
            .filter(element -> element.startsWith(prefix))
            .forEach(element -> owners.put(element.substring(prefix.length()), name));
      }
      return owners;
    }

    /** Returns whether an adoption is removing every user without a grant. */
    public boolean removesAnyUser() {
      return areRemoved && former.contains(ANY_USER);
    }

    private boolean isFormer(String name) {
      return former.contains(name) || (former.contains(ANY_USER) && UserIdentity.isName(name));
    }
  }

  public AclPolicy {
    access = Collections.unmodifiableSortedMap(new TreeMap<>(access));
    revoked = Collections.unmodifiableSortedSet(new TreeSet<>(revoked));
    previousOwners = Collections.unmodifiableSortedSet(new TreeSet<>(previousOwners));
    expiredOwners = Collections.unmodifiableSortedSet(new TreeSet<>(expiredOwners));
    if (protectsAll && !SubtreeOwnership.isUser(owner)) {
      throw new IllegalArgumentException("protecting all znodes requires a user as the owner");
    }
  }

  /** Returns a policy that changes no grant, and updates the logins of users. */
  public static AclPolicy preserving(
      SubtreeOwnership subtreeOwnership, OtherUsers otherUsers, boolean protectsAll, Instant now) {
    return new AclPolicy(
        subtreeOwnership.owner(),
        Collections.emptySortedMap(),
        Collections.emptySortedSet(),
        subtreeOwnership.unexpiredPreviousOwners(now),
        Collections.emptySortedSet(),
        protectsAll,
        otherUsers);
  }

  /** Returns a copy with a different current owner or different previous owners. */
  public AclPolicy withOwnership(SubtreeOwnership subtreeOwnership, Instant now) {
    // An entry in spec.access takes effect immediately, also for a previous owner.
    var expired = new TreeSet<>(subtreeOwnership.expiredOwners(now));
    expired.removeAll(access.keySet());
    var unexpired = subtreeOwnership.unexpiredPreviousOwners(now);
    var stillRevoked = new TreeSet<>(revoked);
    stillRevoked.removeAll(unexpired);
    return new AclPolicy(
        subtreeOwnership.owner(),
        access,
        stillRevoked,
        unexpired,
        expired,
        protectsAll,
        otherUsers);
  }

  /** Returns the users that get permissions, or keep them while the spec is rejected. */
  public Stream<String> grantedUsers() {
    return Stream.concat(
        Stream.of(owner).filter(SubtreeOwnership::isUser),
        Stream.concat(access.keySet().stream(), otherUsers.exempt().stream()));
  }

  /** Returns whether the named user may have entries in the ACLs. */
  public boolean admits(String name) {
    return name.equals(owner)
        || access.containsKey(name)
        || previousOwners.contains(name)
        || otherUsers.exempt().contains(name);
  }

  /** Returns whether a user that has had a grant has lost it to the current owner and grants. */
  boolean hasReplaced(String name) {
    return SubtreeOwnership.isUser(owner) && grantedUsers().noneMatch(name::equals);
  }

  /** Returns whether both policies allow the same access. */
  boolean hasSameGrantsAs(AclPolicy other) {
    return owner.equals(other.owner)
        && access.equals(other.access)
        && previousOwners.equals(other.previousOwners)
        && otherUsers.areRemoved() == other.otherUsers.areRemoved();
  }

  /** Returns whether the entry belongs to a ZookeeperUser that exists or once had a grant. */
  boolean isUserEntry(AclEntry entry, UserIdentities userIdentities) {
    return otherUsers.former().contains(entry.identity())
        || userIdentities
            .findUserName(entry)
            .filter(name -> userIdentities.existing().contains(name) || otherUsers.isFormer(name))
            .isPresent();
  }

  /** Returns whether an entry is for an identity that has no grant and is not losing one. */
  boolean isUnexpected(AclEntry entry, UserIdentities userIdentities) {
    return SubtreeOwnership.isUser(owner)
        && !entry.isForAnyone()
        && !UserIdentity.isPlaceholder(entry)
        && findUserName(entry, userIdentities)
            .filter(name -> admits(name) || revoked.contains(name) || expiredOwners.contains(name))
            .isEmpty();
  }

  public List<AclEntry> aclForNewRoot(UserIdentities userIdentities) {
    return aclForRoot(List.of(), userIdentities);
  }

  /** Computes the root's ACL. Once OTHERS has expired, only admitted users stay in it. */
  public List<AclEntry> aclForRoot(List<AclEntry> current, UserIdentities userIdentities) {
    var retained = new ArrayList<>(current);
    if (expiredOwners.contains(SubtreeOwnership.OTHERS) && hasKnownOwner(userIdentities)) {
      retained.removeIf(
          entry -> findUserName(entry, userIdentities).filter(this::admits).isEmpty());
    }
    return computeAcl(retained, userIdentities, /* appliesGrants= */ true);
  }

  public List<AclEntry> aclForDescendant(List<AclEntry> current, UserIdentities userIdentities) {
    return computeAcl(current, userIdentities, protectsAll);
  }

  /**
   * Computes the ACL of an ancestor of the root, on which the owner gets additional permissions.
   *
   * @param isDeletedUser whether a user was deleted, so that its entries can be removed
   */
  public static List<AclEntry> aclForAncestor(
      List<AclEntry> current,
      String owner,
      Set<Permission> permissions,
      Predicate<String> isDeletedUser,
      UserIdentities userIdentities) {
    var builder = new AclBuilder(userIdentities);
    current.stream()
        // A SASL login with a dot may belong to a client that is not a ZookeeperUser.
        .filter(entry ->
            UserIdentity.isSasl(entry.identity())
                || userIdentities.findUserName(entry).filter(isDeletedUser).isEmpty())
        .forEach(entry -> builder.retain(entry, entry.permissions()));
    builder.grant(owner, permissions);
    return builder.build();
  }

  /**
   * Reduces the existing entries, gives each owner the permissions of the other owners, and then
   * adds the grants.
   *
   * @param appliesGrants whether the grants to the owner and to additional users apply to this
   *     znode
   */
  private List<AclEntry> computeAcl(
      List<AclEntry> current, UserIdentities userIdentities, boolean appliesGrants) {
    // While the owner has no login, a removal could leave the znode without any owner.
    boolean mayRevoke = !SubtreeOwnership.isUser(owner) || hasKnownOwner(userIdentities);
    var builder = new AclBuilder(userIdentities);
    for (var entry : current) {
      builder.retain(
          entry,
          mayRevoke
              ? remainingPermissions(entry, userIdentities, appliesGrants)
              : entry.permissions());
      if (mayRevoke && isOwnerEntry(entry, userIdentities)) {
        grantToOwners(builder, entry.permissions());
      }
    }
    if (appliesGrants) {
      builder.grant(owner, Permission.ALL);
      access.forEach(builder::grant);
      if (shouldBeOpen(current, builder)) {
        builder.add(AclEntry.forAnyone(Permission.ALL));
      }
    }
    return builder.isEmpty() ? aclInsteadOfEmpty(current, builder) : builder.build();
  }

  /** Servers reject an empty ACL, so the owner gets the znode, or else its entries stay. */
  private List<AclEntry> aclInsteadOfEmpty(List<AclEntry> current, AclBuilder builder) {
    if (otherUsers.areRemoved() || !otherUsers.grantedBelow().isEmpty()) {
      builder.grant(owner, Permission.ALL);
    }
    if (builder.isEmpty()) {
      // Without an owner, the entries stay, but revoked logins become placeholders.
      current.forEach(entry -> builder.retain(entry, entry.permissions()));
    }
    return builder.isEmpty() ? current : builder.build();
  }

  /** A new znode is also open if its ACL would otherwise be empty. */
  private boolean shouldBeOpen(List<AclEntry> current, AclBuilder builder) {
    return owner.equals(SubtreeOwnership.EVERYBODY) || (current.isEmpty() && builder.isEmpty());
  }

  private void grantToOwners(AclBuilder builder, Set<Permission> permissions) {
    builder.grant(owner, permissions);
    previousOwners.stream()
        .filter(name -> !access.containsKey(name))
        .forEach(name -> builder.grant(name, permissions));
  }

  /** Also recognizes the custom login of a user that was deleted before it lost its grant. */
  Optional<String> findUserName(AclEntry entry, UserIdentities userIdentities) {
    var name = userIdentities.findUserName(entry);
    if (name.filter(userIdentities.existing()::contains).isPresent()) {
      return name;
    }
    return Stream.of(access.keySet(), revoked, previousOwners, expiredOwners)
        .flatMap(Set::stream)
        .filter(
            user -> otherUsers.former().contains(OtherUsers.loginRecord(user, entry.identity())))
        .findFirst()
        .or(() -> name);
  }

  private boolean hasKnownOwner(UserIdentities userIdentities) {
    return userIdentities.find(owner).isPresent();
  }

  private boolean isOwnerEntry(AclEntry entry, UserIdentities userIdentities) {
    return SubtreeOwnership.isUser(owner)
        && findUserName(entry, userIdentities)
            .filter(name ->
                name.equals(owner) || previousOwners.contains(name) || expiredOwners.contains(name))
            .isPresent();
  }

  private Set<Permission> remainingPermissions(
      AclEntry entry, UserIdentities userIdentities, boolean appliesGrants) {
    if (entry.isForAnyone()) {
      return appliesGrants && (protectsAll || expiredOwners.contains(SubtreeOwnership.EVERYBODY))
          ? NONE
          : entry.permissions();
    }
    var name = findUserName(entry, userIdentities).orElse("");
    return mustBeRemoved(entry, name, userIdentities)
        ? NONE
        : permissionsOfUser(entry, name, appliesGrants);
  }

  /**
   * Where the grants apply, a user gets exactly its grant. Elsewhere, its entry is only reduced or
   * removed, and only if it stems from a grant or from an earlier ownership.
   */
  private Set<Permission> permissionsOfUser(AclEntry entry, String name, boolean appliesGrants) {
    if (appliesGrants && access.containsKey(name)) {
      return access.get(name);
    }
    boolean isGrantedHere = appliesGrants || otherUsers.grantedBelow().contains(name);
    if (access.containsKey(name) && (isGrantedHere || previousOwners.contains(name))) {
      return entry.permissions().stream()
          .filter(access.get(name)::contains)
          .collect(Collectors.toSet());
    }
    return isGrantedHere && revoked.contains(name) ? NONE : entry.permissions();
  }

  private boolean mustBeRemoved(AclEntry entry, String name, UserIdentities userIdentities) {
    return expiredOwners.contains(name)
        || (otherUsers.areRemoved() && !admits(name) && isUserEntry(entry, userIdentities));
  }

  /** Removes all other permissions from each entry. */
  public static List<AclEntry> limit(List<AclEntry> acl, Set<Permission> allowed) {
    return acl.stream()
        .map(entry ->
            AclEntry.of(
                entry.identity(),
                entry.permissions().stream().filter(allowed::contains).collect(Collectors.toSet())))
        .toList();
  }

  /** Returns whether two ACLs grant the same permissions. */
  public static boolean isEquivalent(List<AclEntry> first, List<AclEntry> second) {
    return AclBuilder.permissionsById(first).equals(AclBuilder.permissionsById(second));
  }

  /** Builds an ACL by merging the permissions of each identity. */
  private record AclBuilder(
      UserIdentities userIdentities,
      Map<String, Set<Permission>> permissions,
      Map<String, Integer> unlistedLogins) {
    /** Otherwise a user could fill the ACLs of others by changing its password repeatedly. */
    private static final int MAX_UNLISTED_LOGINS = 10;

    AclBuilder(UserIdentities userIdentities) {
      this(userIdentities, new LinkedHashMap<>(), new TreeMap<>());
    }

    static Map<String, Set<Permission>> permissionsById(List<AclEntry> acl) {
      var builder = new AclBuilder(UserIdentities.of(Collections.emptySortedMap()));
      acl.forEach(builder::add);
      return builder.permissions();
    }

    void add(AclEntry entry) {
      add(entry.identity(), entry.permissions());
    }

    private void add(String id, Set<Permission> granted) {
      if (!granted.isEmpty()) {
        permissions.computeIfAbsent(id, _ -> EnumSet.noneOf(Permission.class)).addAll(granted);
      }
    }

    /** Grants permissions to all valid logins of a user. */
    void grant(String name, Set<Permission> granted) {
      userIdentities.find(name).ifPresent(user -> user.logins().forEach(id -> add(id, granted)));
    }

    /** Keeps an existing entry and grants the same permissions to all valid logins of its user. */
    void retain(AclEntry entry, Set<Permission> granted) {
      var name = userIdentities.findUserName(entry);
      var user = name.flatMap(userIdentities::find);
      if (user.isEmpty() && userIdentities.isRevoked().test(entry.identity())) {
        // A restore has brought back the entry of a user that was revoked and then deleted.
        add(UserIdentity.revoked(name.orElse(entry.id())).currentLogin(), granted);
        return;
      }
      if (user.map(identity -> keepsLogin(identity, entry.identity())).orElse(true)) {
        add(entry.identity(), granted);
      }
      user.ifPresent(identity -> grant(identity.name(), granted));
    }

    /** Also counts and keeps a few logins that the Secret lacks, while they may be in use. */
    private boolean keepsLogin(UserIdentity user, String login) {
      return user.logins().contains(login)
          || (!user.isSettled()
              && unlistedLogins.merge(user.name(), 1, Integer::sum) <= MAX_UNLISTED_LOGINS);
    }

    boolean isEmpty() {
      return permissions.isEmpty();
    }

    List<AclEntry> build() {
      return permissions.entrySet().stream()
          .map(entry -> AclEntry.of(entry.getKey(), entry.getValue()))
          .toList();
    }
  }
}
