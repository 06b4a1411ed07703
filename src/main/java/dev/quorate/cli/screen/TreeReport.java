package dev.quorate.cli.screen;

import dev.quorate.cli.tree.ScannedZnode;
import dev.quorate.cli.tree.SessionOwner;
import dev.quorate.cli.tree.Subtree;
import dev.quorate.zookeeper.znode.ZnodeLookup;
import dev.quorate.zookeeper.znode.ZnodeMetadata;
import java.util.ArrayList;
import java.util.List;

/**
 * The result of the {@code tree} command, and its document for scripts.
 *
 * @param truncated whether a limit has left out znodes
 * @param unknown what could not be read, and why
 */
public record TreeReport(List<Znode> znodes, boolean truncated, List<String> unknown) {
  /**
   * One znode. Values that were not read, or do not apply, are null.
   *
   * @param state {@code found}, or {@code denied} by its ACL
   */
  public record Znode(
      String path,
      String state,
      Integer bytes,
      Integer children,
      String session,
      ScannedZnode.Size subtree,
      SessionOwner owner) {
    public static Znode of(
        String path, ZnodeMetadata metadata, ScannedZnode.Size subtree, SessionOwner owner) {
      if (metadata == null) {
        return new Znode(path, "denied", null, null, null, subtree, owner);
      }
      var session = metadata.isEphemeral() ? metadata.sessionText() : null;
      return new Znode(
          path, "found", metadata.bytes(), metadata.children(), session, subtree, owner);
    }
  }

  /** Lists the znodes of a tree, each before its children. */
  public static TreeReport of(Subtree root) {
    var znodes = new ArrayList<Znode>();
    boolean truncated = add(root, root.name(), znodes);
    return new TreeReport(
        znodes,
        truncated,
        root.hasDeniedZnode()
            ? List.of("ACLs hide some znodes. To see them, add --superuser.")
            : List.of());
  }

  /** Returns whether any children were omitted. */
  private static boolean add(Subtree tree, String path, List<Znode> znodes) {
    switch (tree.lookup()) {
      case ZnodeLookup.Found found -> znodes.add(Znode.of(path, found.metadata(), null, null));
      case ZnodeLookup.Denied _ -> znodes.add(Znode.of(path, null, null, null));
      case ZnodeLookup.NotFound _ -> {}
    }
    boolean truncated = tree.omittedChildren() > 0;
    for (var child : tree.children()) {
      truncated |= add(child, (path.equals("/") ? "" : path) + "/" + child.name(), znodes);
    }
    return truncated;
  }
}
