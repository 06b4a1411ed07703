package dev.quorate.tenant.acl;

import dev.quorate.zookeeper.znode.ZnodeBrowser;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The recorded rules of a path and its ancestors. A path is <em>gated</em> if its nearest rule is
 * {@link SubtreeRule#EVERYTHING}, so that the members keep others out whatever the ACLs below
 * allow.
 */
public record PathRules(String path, Map<String, SubtreeRule> byPath) {
  public PathRules {
    byPath = Map.copyOf(byPath);
  }

  /** Returns the rule for exactly this path. */
  public Optional<SubtreeRule> own() {
    return Optional.ofNullable(byPath.get(path));
  }

  /** Returns whether the path is gated by its own ACL. */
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
