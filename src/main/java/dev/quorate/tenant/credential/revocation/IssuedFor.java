package dev.quorate.tenant.credential.revocation;

import dev.quorate.api.UserDeletionPolicy;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.EnsembleLookup;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The ensemble and the subtrees in which the deletion of a ZookeeperUser must revoke its
 * credentials. The user's annotation {@code issued-for} stores this. Its first line has the user's
 * UID and the ensemble's {@code namespace/name}, and each further line has a path. The UID keeps it
 * from applying to a restored or copied manifest.
 *
 * @param paths the subtrees that have had the user in their ACLs, the latest first. Their
 *     ZookeeperZnodes may be deleted before the user, or together with it.
 */
public record IssuedFor(ResourceID cluster, List<String> paths) {
  private static final Pattern FIRST_LINE = Pattern.compile("(\\S+) ([-a-z0-9]+)/([-.a-z0-9]+)");

  /** The paths are copied into the record of revocations, which all users share. */
  private static final int MAX_CHARACTERS = 8 * 1024;

  public IssuedFor {
    var accepted = new ArrayList<String>();
    int size = 0;
    for (var path : paths.stream().filter(IssuedFor::isSubtree).distinct().toList()) {
      size += path.length();
      if (size <= MAX_CHARACTERS) {
        accepted.add(path);
      }
    }
    paths = List.copyOf(accepted);
  }

  public static boolean isRevokedWhenDeleted(ZookeeperUser user) {
    return user.getSpec() != null && user.getSpec().whenDeleted() != UserDeletionPolicy.KEEP;
  }

  private static boolean isSubtree(String path) {
    return path.startsWith("/") && !path.equals("/") && ZnodeBrowser.findPathError(path).isEmpty();
  }

  /**
   * Returns empty unless the deletion of the user revokes it, and the operator has written the
   * annotation for this very resource.
   */
  public static Optional<IssuedFor> of(ZookeeperUser user) {
    var lines = OwnedObjectMetadata.annotation(user, Labels.ISSUED_FOR).lines().toList();
    var first = FIRST_LINE.matcher(lines.isEmpty() ? "" : lines.getFirst());
    return isRevokedWhenDeleted(user)
            && first.matches()
            && first.group(1).equals(user.getMetadata().getUid())
        ? Optional.of(
            new IssuedFor(
                new ResourceID(first.group(3), first.group(2)), lines.subList(1, lines.size())))
        : Optional.empty();
  }

  public IssuedFor plus(List<String> current) {
    var added = current.stream().filter(path -> !paths.contains(path));
    return new IssuedFor(cluster, Stream.concat(added, paths.stream()).toList());
  }

  public String toAnnotation(HasMetadata user) {
    var first = user.getMetadata().getUid() + " " + EnsembleLookup.format(cluster);
    return String.join("\n", Stream.concat(Stream.of(first), paths.stream()).toList());
  }
}
