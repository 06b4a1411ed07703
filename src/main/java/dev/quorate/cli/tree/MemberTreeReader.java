package dev.quorate.cli.tree;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.cluster.SessionAccess;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import dev.quorate.zookeeper.znode.ZnodeLookup;
import dev.quorate.zookeeper.znode.ZnodeMetadata;
import java.util.Collection;
import java.util.List;

/**
 * Reads a znode tree through the first member that answers.
 *
 * @param maxChildren the maximum number of children to read for each znode
 * @param maxWidth the children of a znode that has more are only counted
 */
public record MemberTreeReader(
    CommandContext context,
    ApiConnection apiConnection,
    SessionAccess access,
    int maxChildren,
    int maxWidth) {

  /** Creates a reader that lists every znode that cannot stall the member. */
  public MemberTreeReader(
      CommandContext context, ApiConnection apiConnection, SessionAccess access, int maxChildren) {
    this(context, apiConnection, access, maxChildren, ZnodeMetadata.MAX_LISTED_CHILDREN);
  }

  /**
   * Reads the tree below a path.
   *
   * @param cluster the name of the cluster, for error messages
   * @param depth the number of levels to read below the path
   * @throws CommandException if no member answers
   */
  public Subtree read(String cluster, Collection<PodSummary> pods, String path, int depth) {
    try (var session =
        new MemberSession(context.routes(), apiConnection, access, cluster, () -> pods)) {
      return new TreeReader(znode -> lookUp(session, znode), Math.max(1, maxChildren))
          .read(path, Math.max(0, depth));
    }
  }

  private ZnodeLookup lookUp(MemberSession session, String path) {
    var lookup = session.lookUp(List.of(new ZnodeBrowser.Query(path, false))).getFirst();
    return lookup instanceof ZnodeLookup.Found(var znode, _)
            && znode.children() > 0
            && znode.children() <= maxWidth
        ? session.lookUp(List.of(new ZnodeBrowser.Query(path, true))).getFirst()
        : lookup;
  }
}
