package dev.quorate.tenant.acl;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.tenant.znode.plan.CompetingZnodes;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import java.util.Optional;

/**
 * Computes and validates the znode path of a ZookeeperZnode. The default is {@code
 * /<namespace>/<name>}. Resources outside the ensemble's namespace may use only paths below the
 * root of their own namespace.
 */
public final class ZnodePath {
  private static final String RESERVED_PATH = "/zookeeper";

  private ZnodePath() {}

  public static String of(ZookeeperZnode znode) {
    var metadata = znode.getMetadata();
    var requested = znode.getSpec() == null ? null : znode.getSpec().path();
    if (requested == null || requested.isBlank()) {
      return "%s/%s".formatted(namespaceRoot(metadata.getNamespace()), metadata.getName());
    }
    var path = requested.strip();
    return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  /**
   * Returns the root path of a namespace. The suffix {@code .apps} cannot cause a clash, because
   * namespace names contain no dots.
   */
  public static String namespaceRoot(String namespace) {
    var path = "/" + namespace;
    return path.equals(RESERVED_PATH) ? path + ".apps" : path;
  }

  /** Returns the namespace under whose root a valid path is. */
  public static String namespaceOf(String path) {
    var root = ZnodeBrowser.pathAndAncestors(path).first();
    return (root.equals(RESERVED_PATH + ".apps") ? RESERVED_PATH : root).substring(1);
  }

  /**
   * Returns whether the status shows that the path was provisioned. A tenant can write the status,
   * so see also {@link CompetingZnodes#isOverridden}.
   */
  public static boolean wasProvisioned(ZookeeperZnode znode) {
    return znode.getStatus() != null && znode.getStatus().configMapName() != null;
  }

  public static boolean isWithin(String path, String top) {
    return path.equals(top) || isBelow(path, top);
  }

  public static boolean isBelow(String path, String ancestor) {
    return path.startsWith(ancestor + "/");
  }

  public static boolean overlaps(String first, String second) {
    return isWithin(first, second) || isBelow(second, first);
  }

  /**
   * Returns whether the namespace of the resource may use its path.
   *
   * @param clusterNamespace the namespace of the ensemble
   */
  public static boolean isAllowed(ZookeeperZnode znode, String clusterNamespace) {
    var namespace = znode.getMetadata().getNamespace();
    return clusterNamespace.equals(namespace) || isBelow(of(znode), namespaceRoot(namespace));
  }

  /**
   * Returns why the path is invalid or not allowed.
   *
   * @param clusterNamespace the namespace of the ensemble, whose resources may use any path
   */
  public static Optional<ConditionValue> validate(ZookeeperZnode znode, String clusterNamespace) {
    var path = of(znode);
    var root = namespaceRoot(znode.getMetadata().getNamespace());
    var syntaxError =
        path.startsWith("/")
            ? ZnodeBrowser.findPathError(path)
            : Optional.of("it must start with /");
    if (syntaxError.isPresent() || path.equals("/")) {
      var problem = syntaxError.orElse("the root znode is not allowed");
      return Optional.of(
          ConditionValue.invalidSpec(
              "spec.path: \"%s\" is not a valid znode path (%s); use a path such as %s/%s"
                  .formatted(path, problem, root, znode.getMetadata().getName())));
    }
    if (isWithin(path, RESERVED_PATH)) {
      return Optional.of(
          ConditionValue.invalidSpec(
              "spec.path: %s is reserved by ZooKeeper; choose a different path".formatted(path)));
    }

    return isAllowed(znode, clusterNamespace)
        ? Optional.empty()
        : Optional.of(
            ConditionValue.invalidSpec(
                ("spec.path: %s is not under %s/; choose a path under it, or create the ZookeeperZnode"
                        + " in the ensemble's namespace %s")
                    .formatted(path, root, clusterNamespace)));
  }
}
