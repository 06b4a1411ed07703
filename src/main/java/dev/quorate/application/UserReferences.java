package dev.quorate.application;

import dev.quorate.api.ZnodeAccessSpec;
import dev.quorate.api.ZookeeperZnode;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Resolves the users that a ZookeeperZnode names in {@code spec.owner} and {@code spec.access}. A
 * reference is a name or {@code namespace/name}.
 */
final class UserReferences {
  private UserReferences() {}

  static ResourceID parse(String text, ZookeeperZnode znode) {
    var parts = text.strip().split("/", 2);
    return parts.length == 2
        ? new ResourceID(parts[1].strip(), parts[0].strip())
        : new ResourceID(parts[0], znode.getMetadata().getNamespace());
  }

  static Optional<ResourceID> owner(ZookeeperZnode znode) {
    var spec = znode.getSpec();
    return Optional.ofNullable(spec == null ? null : spec.owner())
        .map(owner -> parse(owner, znode));
  }

  /** Returns all users that the resource names, the owner first. */
  static List<ResourceID> all(ZookeeperZnode znode) {
    var users = new ArrayList<ResourceID>();
    owner(znode).ifPresent(users::add);
    access(znode).forEach(access -> users.add(parse(access.user(), znode)));
    return users;
  }

  static List<ZnodeAccessSpec> access(ZookeeperZnode znode) {
    var spec = znode.getSpec();
    if (spec == null || spec.access() == null) {
      return List.of();
    }
    return spec.access().stream().filter(entry -> entry != null && entry.user() != null).toList();
  }
}
