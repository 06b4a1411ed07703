package dev.quorate.tenant.shared;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.runtime.loop.ControlLoop;
import dev.quorate.tenant.acl.UserReferences;
import dev.quorate.tenant.acl.ZnodePath;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** The cached ZookeeperUsers and ZookeeperZnodes, and the queues of their controllers. */
public final class TenantResources {

  private final Set<String> watchedNamespaces;
  private volatile ControlLoop<ZookeeperUser> users;
  private volatile ControlLoop<ZookeeperZnode> znodes;
  private volatile Function<String, List<ZookeeperZnode>> znodesByUser;
  private volatile Function<String, List<ZookeeperZnode>> znodesByPath;

  /**
   * Creates an object that must be connected before the controllers start.
   *
   * @param watchedNamespaces empty for all
   */
  public TenantResources(Set<String> watchedNamespaces) {
    this.watchedNamespaces = watchedNamespaces;
  }

  /** The reconcilers need this object, so their loops exist only later. */
  public void connect(ControlLoop<ZookeeperUser> userLoop, ControlLoop<ZookeeperZnode> znodeLoop) {
    users = userLoop;
    znodes = znodeLoop;
    znodesByUser =
        znodes.addIndex(
            "user",
            znode -> UserReferences.all(znode).stream().map(EnsembleLookup::format).toList());
    znodesByPath = znodes.addIndex("path", znode -> pathKeys(ZnodePath.of(znode)));
  }

  /**
   * Returns the index keys of a path. The path /a/b/c is found under /a/b, and with all other paths
   * in /a under /a//.
   */
  private static List<String> pathKeys(String path) {
    return List.of(prefix(path, 2), prefix(path, 1) + "//");
  }

  private static String prefix(String path, int segments) {
    int end = 0;
    for (int count = 0; count < segments && end >= 0; count++) {
      end = path.indexOf('/', end + 1);
    }
    return end < 0 ? path : path.substring(0, end);
  }

  /** Returns whether the operator has only a Role in each namespace that it watches. */
  public boolean isNamespaced() {
    return !watchedNamespaces.isEmpty();
  }

  /** Returns whether both caches are complete. */
  public boolean isSynced() {
    return users.isOpen() && znodes.isOpen();
  }

  /** Returns whether the cache would have the user if it existed. */
  public boolean canSee(ResourceID user) {
    return users.isOpen()
        && (!isNamespaced() || watchedNamespaces.contains(user.getNamespace().orElseThrow()));
  }

  /** Returns whether the cache proves that the user does not exist. */
  public boolean isDeleted(ResourceID user) {
    return canSee(user) && findUser(user).isEmpty();
  }

  public Optional<ZookeeperUser> findUser(ResourceID user) {
    return users.find(user);
  }

  public Stream<ZookeeperUser> users() {
    return users.resources();
  }

  public Stream<ZookeeperZnode> znodes() {
    return znodes.resources();
  }

  Optional<ZookeeperZnode> findZnode(ResourceID znode) {
    return znodes.find(znode);
  }

  /** Returns the ZookeeperZnodes of all ensembles that name a user in their spec. */
  List<ZookeeperZnode> znodesNaming(ResourceID user) {
    return znodesByUser.apply(EnsembleLookup.format(user));
  }

  static boolean belongsTo(ZookeeperZnode znode, ResourceID cluster) {
    return znode.getSpec() != null
        && EnsembleLookup.refersTo(cluster, znode, znode.getSpec().clusterRef());
  }

  /** Returns the ZookeeperZnodes at, above and below a path. */
  public Stream<ZookeeperZnode> znodesAround(ResourceID cluster, String path) {
    var top = prefix(path, 1);
    return (top.equals(path) ? Stream.of(top + "//") : Stream.of(top, prefix(path, 2)))
        .flatMap(key -> znodesByPath.apply(key).stream())
        .filter(
            znode -> belongsTo(znode, cluster) && ZnodePath.overlaps(ZnodePath.of(znode), path));
  }

  public void requeueUser(ResourceID user) {
    users.requestReconcile(user);
  }

  public void requeueZnode(ResourceID znode) {
    znodes.requestReconcile(znode);
  }

  /** Requeues the users and ZookeeperZnodes of an ensemble. */
  public void requeueAll(ResourceID cluster) {
    users()
        .filter(user -> user.getSpec() != null)
        .filter(user -> EnsembleLookup.refersTo(cluster, user, user.getSpec().clusterRef()))
        .map(ResourceID::fromResource)
        .forEach(this::requeueUser);
    znodes()
        .filter(znode -> belongsTo(znode, cluster))
        .map(ResourceID::fromResource)
        .forEach(this::requeueZnode);
  }
}
