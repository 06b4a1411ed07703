package dev.quorate.cli.tree;

import dev.quorate.zookeeper.znode.ZnodeLookup;
import java.util.List;

/**
 * A znode and the part of its subtree that was read.
 *
 * @param name the last segment of its path; the full path for the root of the tree
 * @param omittedChildren the number of children within the requested depth that were not read
 *     because of a limit
 */
public record Subtree(
    String name, ZnodeLookup lookup, List<Subtree> children, int omittedChildren) {
  public Subtree {
    children = List.copyOf(children);
  }

  /** Whether the ACL of this znode or of one below it has denied access. */
  public boolean hasDeniedZnode() {
    return lookup instanceof ZnodeLookup.Denied
        || children.stream().anyMatch(Subtree::hasDeniedZnode);
  }
}
