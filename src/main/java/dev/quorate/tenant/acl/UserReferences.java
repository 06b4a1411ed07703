package dev.quorate.tenant.acl;

import dev.quorate.api.ZnodeAccessSpec;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.credential.UserIdentity;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Resolves the users that a ZookeeperZnode names in {@code spec.owner} and {@code spec.access}. A
 * reference is a name or {@code namespace/name}.
 */
public final class UserReferences {
  /** Keeps the annotations of the ZookeeperZnode's ConfigMap within their size limit. */
  private static final int MAX_DISMISSED = 200;

  private UserReferences() {}

  public static ResourceID parse(String text, ZookeeperZnode znode) {
    var parts = text.strip().split("/", 2);
    return parts.length == 2
        ? new ResourceID(parts[1].strip(), parts[0].strip())
        : new ResourceID(parts[0], znode.getMetadata().getNamespace());
  }

  public static Optional<ResourceID> owner(ZookeeperZnode znode) {
    var spec = znode.getSpec();
    return Optional.ofNullable(spec == null ? null : spec.owner())
        .map(owner -> parse(owner, znode));
  }

  /** Returns all users that the resource names, the owner first. */
  public static List<ResourceID> all(ZookeeperZnode znode) {
    var users = new ArrayList<ResourceID>();
    owner(znode).ifPresent(users::add);
    access(znode).forEach(access -> users.add(parse(access.user(), znode)));
    return users;
  }

  public static List<ZnodeAccessSpec> access(ZookeeperZnode znode) {
    var spec = znode.getSpec();
    if (spec == null || spec.access() == null) {
      return List.of();
    }
    return spec.access().stream().filter(entry -> entry != null && entry.user() != null).toList();
  }

  /**
   * Returns the names of the users that the annotation {@code revoke-users} lists, by their names
   * in ACLs or by references.
   */
  public static Set<String> dismissed(ZookeeperZnode znode) {
    return Arrays.stream(OwnedObjectMetadata.annotation(znode, Labels.REVOKE_USERS).split(",", -1))
        .map(String::strip)
        .map(text -> UserIdentity.isName(text) ? text : UserIdentity.nameOf(parse(text, znode)))
        .filter(UserIdentity::isName)
        .limit(MAX_DISMISSED)
        .collect(Collectors.toSet());
  }
}
