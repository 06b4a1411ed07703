package dev.quorate.tenant.shared;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.runtime.loop.ControlLoop;
import dev.quorate.tenant.acl.ZnodePath;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The cached ZookeeperUsers and ZookeeperZnodes, and the queues of their controllers. */
public final class TenantResources {

  private final Set<String> watchedNamespaces;
  private volatile ControlLoop<ZookeeperUser> users;
  private volatile ControlLoop<ZookeeperZnode> znodes;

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

  public Stream<ZookeeperZnode> znodesOf(ResourceID cluster) {
    return znodes()
        .filter(znode -> znode.getSpec() != null)
        .filter(znode -> EnsembleLookup.refersTo(cluster, znode, znode.getSpec().clusterRef()));
  }

  /** Returns the ZookeeperZnodes at, above and below a path. */
  public Stream<ZookeeperZnode> znodesAround(ResourceID cluster, String path) {
    return znodesOf(cluster).filter(znode -> ZnodePath.overlaps(ZnodePath.of(znode), path));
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
    znodesOf(cluster).map(ResourceID::fromResource).forEach(this::requeueZnode);
  }
}
