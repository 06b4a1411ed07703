package dev.quorate.resource.application;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.resource.Finding;
import dev.quorate.zookeeper.Znodes;
import java.util.Optional;

/** Where the data of a znode resource is, and whether it may be there. */
final class ZnodePath {
  private static final String OF_ZOOKEEPER = "/zookeeper";

  private ZnodePath() {}

  static String of(ZookeeperZnode znode) {
    var metadata = znode.getMetadata();
    var asked = znode.getSpec() == null ? null : znode.getSpec().path();
    if (asked == null || asked.isBlank()) {
      return "%s/%s".formatted(top(metadata.getNamespace()), metadata.getName());
    }
    var path = asked.strip();
    return path.length() > 1 && path.endsWith("/") ? path.substring(0, path.length() - 1) : path;
  }

  /** What a namespace has for itself; none can have a dot in its name. */
  private static String top(String namespace) {
    var path = "/" + namespace;
    return path.equals(OF_ZOOKEEPER) ? path + ".apps" : path;
  }

  /** Whether one path is below another. */
  static boolean isBelow(String lower, String upper) {
    return lower.startsWith(upper + "/");
  }

  /**
   * Whether the path is one that the resource's namespace may use.
   *
   * @param home namespace of the ensemble
   */
  static boolean isWithinReach(ZookeeperZnode znode, String home) {
    var namespace = znode.getMetadata().getNamespace();
    return home.equals(namespace) || isBelow(of(znode), top(namespace));
  }

  /**
   * @param home namespace of the ensemble, whose resources may be anywhere
   */
  static Optional<Finding> objection(ZookeeperZnode znode, String home) {
    var path = of(znode);
    var complaint = path.startsWith("/") ? Znodes.complaint(path) : Optional.of("no / in front");
    if (complaint.isPresent() || path.equals("/")) {
      return Optional.of(
          Finding.invalid(
              "spec.path: \"%s\" is no path of a znode (%s); write for example %s/%s"
                  .formatted(
                      path,
                      complaint.orElse("it is the root"),
                      top(znode.getMetadata().getNamespace()),
                      znode.getMetadata().getName())));
    }
    if (path.equals(OF_ZOOKEEPER) || isBelow(path, OF_ZOOKEEPER)) {
      return Optional.of(
          Finding.invalid(
              "spec.path: %s belongs to ZooKeeper; choose another one".formatted(path)));
    }
    var own = top(znode.getMetadata().getNamespace());
    return isWithinReach(znode, home)
        ? Optional.empty()
        : Optional.of(
            Finding.invalid(
                "spec.path: %s is outside of %s/; choose a path below it, or make the resource in the namespace %s of the ensemble"
                    .formatted(path, own, home)));
  }
}
