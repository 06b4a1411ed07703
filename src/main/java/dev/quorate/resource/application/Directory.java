package dev.quorate.resource.application;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.Labels;
import dev.quorate.resource.EnsembleLookup;
import dev.quorate.resource.tree.Identity;
import dev.quorate.resource.tree.Users;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * What the loops of users and znodes know of each other. A change on one side has the other look
 * again.
 */
final class Directory {
  /** The finalizer of a znode that leaves something in the ensemble. */
  static final String HELD = Labels.GROUP + "/znode";

  /** A user that is deleted may be made again at once, as by a tool that replaces resources. */
  private static final Duration MAY_COME_BACK = Duration.ofHours(1);

  private final Map<ResourceID, Member> users = new ConcurrentHashMap<>();
  private final Map<ResourceID, Place> places = new ConcurrentHashMap<>();
  private final Map<String, Left> left = new ConcurrentHashMap<>();
  private final Map<String, Instant> missing = new ConcurrentHashMap<>();
  private volatile Links links = new Links(List::of, () -> false, _ -> true, _ -> {}, _ -> {});

  /**
   * The two loops.
   *
   * @param znodes that exist
   * @param complete whether these are all
   * @param users whether a user exists
   * @param toUser has a user looked at again
   * @param toZnode has a znode looked at again
   */
  record Links(
      Supplier<List<ZookeeperZnode>> znodes,
      BooleanSupplier complete,
      Predicate<ResourceID> users,
      Consumer<ResourceID> toUser,
      Consumer<ResourceID> toZnode) {}

  /** A user that was looked at; without an identity nobody can log in as it. */
  private record Member(ResourceID cluster, Optional<Identity> identity) {}

  /**
   * A tree that is in use.
   *
   * @param owner who begins there
   * @param known users in its lists, with the logins that every one of these has
   * @param noted what its record says
   */
  record Place(
      String path,
      Optional<ResourceID> owner,
      SortedMap<String, Identity> known,
      ZnodeRecord noted,
      Instant created) {
    /** One that was never made, and is in nobody's way. */
    static final Place NONE =
        new Place(
            "", Optional.empty(), Collections.emptySortedMap(), ZnodeRecord.NONE, Instant.EPOCH);

    Place {
      known = Collections.unmodifiableSortedMap(new TreeMap<>(known));
    }

    private boolean isMade() {
      return !path.isEmpty();
    }

    private Stream<ResourceID> users() {
      return Stream.concat(owner.stream(), known.keySet().stream().map(Identity::user)).distinct();
    }
  }

  /** A tree whose resource was deleted. */
  private record Left(Place place, Instant at) {}

  void link(Links loops) {
    links = loops;
  }

  /** Those of one ensemble. */
  Stream<ZookeeperZnode> znodesOf(ResourceID cluster) {
    return links.znodes().get().stream()
        .filter(znode -> znode.getSpec() != null)
        .filter(znode -> EnsembleLookup.isOf(cluster, znode, znode.getSpec().clusterRef()));
  }

  /** Servers know a user in this way; empty when they know it in none. */
  void identify(ResourceID user, ResourceID cluster, Optional<Identity> identity) {
    var now = new Member(cluster, identity);
    if (!now.equals(users.put(user, now))) {
      tellZnodesOf(user);
    }
  }

  private void tellZnodesOf(ResourceID user) {
    znodesWith(user).map(ResourceID::fromResource).forEach(links.toZnode());
  }

  /** Those that name a user, or have it in a list. */
  private Stream<ZookeeperZnode> znodesWith(ResourceID user) {
    var name = Identity.name(user);
    return links.znodes().get().stream()
        .filter(znode ->
            UserReference.all(znode).contains(user)
                || Optional.ofNullable(places.get(ResourceID.fromResource(znode)))
                    .filter(place -> place.known().containsKey(name))
                    .isPresent());
  }

  /** Everybody who logs in to an ensemble. */
  Users usersOf(ResourceID cluster) {
    var known = new TreeMap<String, Identity>();
    users.forEach((id, member) -> {
      if (member.cluster().equals(cluster)) {
        member.identity().ifPresent(identity -> known.put(Identity.name(id), identity));
      }
    });
    return new Users(known);
  }

  /** Whether a user exists that was not looked at yet. */
  boolean isNew(ResourceID user) {
    return !users.containsKey(user) && links.users().test(user);
  }

  /** As whom servers have known a user so far. */
  Optional<Identity> identityOf(ResourceID user) {
    return Optional.ofNullable(users.get(user)).flatMap(Member::identity);
  }

  /** The ensemble to which a user logs in; empty when it cannot. */
  Optional<ResourceID> clusterOf(ResourceID user) {
    return Optional.ofNullable(users.get(user))
        .filter(member -> member.identity().isPresent())
        .map(Member::cluster);
  }

  /** Whether a user is gone for so long that it will not be back in a moment. */
  boolean isGone(String name, Instant now) {
    if (!name.contains(".") || links.users().test(Identity.user(name))) {
      missing.remove(name);
      return false;
    }
    return missing.computeIfAbsent(name, _ -> now).plus(MAY_COME_BACK).isBefore(now);
  }

  /** A znode has been made, or refused. */
  void place(ResourceID znode, Place place) {
    var before = places.put(znode, place);
    if (!place.equals(before)) {
      Stream.concat(Stream.ofNullable(before), Stream.of(place))
          .flatMap(Place::users)
          .distinct()
          .forEach(links.toUser());
    }
  }

  void forgetUser(ResourceID user) {
    users.remove(user);
    tellZnodesOf(user);
  }

  /** Its path may be taken by another one of its namespace, as after a change of its name. */
  void forgetZnode(ResourceID znode, Instant now) {
    var place = places.remove(znode);
    if (place != null && place.isMade()) {
      left.values().removeIf(earlier -> earlier.at().plus(MAY_COME_BACK).isBefore(now));
      left.put(home(znode, place.path()), new Left(place, now));
      place.users().forEach(links.toUser());
      links.znodes().get().stream()
          .filter(other -> ZnodePath.of(other).equals(place.path()))
          .map(ResourceID::fromResource)
          .forEach(links.toZnode());
    }
  }

  private static String home(ResourceID znode, String path) {
    return znode.getNamespace().orElse("") + path;
  }

  /** What was noted of a path when the last resource of this namespace left it. */
  Optional<ZnodeRecord> leftTo(ZookeeperZnode znode) {
    return Optional.ofNullable(left.get(home(ResourceID.fromResource(znode), ZnodePath.of(znode))))
        .map(left -> left.place().noted());
  }

  /** Paths that a user owns, the oldest first. */
  List<String> homes(ResourceID user) {
    return places.values().stream()
        .filter(place -> place.owner().filter(user::equals).isPresent())
        .sorted(Comparator.comparing(Place::created).thenComparing(Place::path))
        .map(Place::path)
        .toList();
  }

  /** The ACLs that a user is in. Znodes of other ensembles have no say, whomever they name. */
  Lists listsOf(ZookeeperUser resource) {
    var user = ResourceID.fromResource(resource);
    var cluster = EnsembleLookup.id(resource, resource.getSpec().clusterRef());
    return new Lists() {
      @Override
      public Optional<String> obstacle() {
        boolean hasNone =
            links.complete().getAsBoolean()
                && placesOf(user, cluster)
                    .allMatch(place -> place.filter(p -> !p.isMade()).isPresent());
        return hasNone
            ? Optional.of(
                "the login stays as it is: no ZookeeperZnode that is ready names this user, so lists"
                    + " that it is in would not learn another one. Make one for its data (spec.adopt:"
                    + " true), or, if no list names it, delete its Secret")
            : Optional.empty();
      }

      @Override
      public boolean have(SortedSet<String> logins) {
        return links.complete().getAsBoolean()
            && placesOf(user, cluster)
                .allMatch(
                    place -> place.filter(p -> !p.isMade() || hasAll(p, user, logins)).isPresent());
      }
    };
  }

  private static boolean hasAll(Place place, ResourceID user, SortedSet<String> logins) {
    var known = place.known().get(Identity.name(user));
    return known != null && known.ids().containsAll(logins);
  }

  /** Empty for a znode that was not looked at yet. */
  private Stream<Optional<Place>> placesOf(ResourceID user, ResourceID cluster) {
    return znodesWith(user)
        .filter(znode ->
            znode.getSpec() != null
                && EnsembleLookup.isOf(cluster, znode, znode.getSpec().clusterRef()))
        .filter(znode -> !znode.isMarkedForDeletion() || znode.hasFinalizer(HELD))
        .map(znode -> Optional.ofNullable(places.get(ResourceID.fromResource(znode))));
  }
}
