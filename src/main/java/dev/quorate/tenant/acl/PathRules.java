package dev.quorate.tenant.acl;

import dev.quorate.zookeeper.znode.ZnodeBrowser;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The protection rules that the ensemble's data has for a path and its ancestors, and that the
 * members enforce. A znode is <em>gated</em> if the nearest rule at or above it is {@link
 * SubtreeRule#EVERYTHING}: a request then also needs its permission in the ACL of that rule's path.
 */
public record PathRules(String path, Map<String, SubtreeRule> byPath) {
  public PathRules {
    byPath = Map.copyOf(byPath);
  }

  /** Returns the rule for exactly this path. */
  public Optional<SubtreeRule> own() {
    return Optional.ofNullable(byPath.get(path));
  }

  /** Returns whether the rule that gates the path is its own, and not that of an ancestor. */
  public boolean hasOwnGate() {
    return byPath.get(path) == SubtreeRule.EVERYTHING;
  }

  public boolean isGated() {
    return isGated(path);
  }

  /**
   * Returns whether a znode is gated.
   *
   * @param znode the path or one of its ancestors
   */
  public boolean isGated(String znode) {
    return ZnodeBrowser.pathAndAncestors(znode).reversed().stream()
        .map(byPath::get)
        .filter(Objects::nonNull)
        .findFirst()
        .equals(Optional.of(SubtreeRule.EVERYTHING));
  }
}
