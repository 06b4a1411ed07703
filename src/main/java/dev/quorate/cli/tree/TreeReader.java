package dev.quorate.cli.tree;

import dev.quorate.zookeeper.znode.ZnodeLookup;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Reads a znode tree recursively, with limits on the depth, the children per znode and the total
 * number of znodes.
 */
public final class TreeReader {
  /**
   * Applies whatever depth and width the user requests, because each znode costs requests to the
   * member.
   */
  public static final int MAX_ZNODES = 2000;

  private final Function<String, ZnodeLookup> lookupFunction;
  private final int maxChildren;
  private int remaining = MAX_ZNODES;

  /**
   * Creates a reader.
   *
   * @param maxChildren the maximum number of children to read for each znode
   */
  public TreeReader(Function<String, ZnodeLookup> lookupFunction, int maxChildren) {
    this.lookupFunction = lookupFunction;
    this.maxChildren = maxChildren;
  }

  /**
   * Reads the tree below a path.
   *
   * @param depth the number of levels to read below the path
   */
  public Subtree read(String path, int depth) {
    return read(path, path, depth);
  }

  private Subtree read(String path, String name, int depth) {
    remaining--;
    var lookup = lookupFunction.apply(path);
    if (depth == 0 || !(lookup instanceof ZnodeLookup.Found(var znode, List<String> children))) {
      return new Subtree(name, lookup, List.of(), 0);
    }
    var prefix = path.equals("/") ? "" : path;
    List<Subtree> subtrees = new ArrayList<>();
    for (String child : children) {
      if (subtrees.size() == maxChildren || remaining <= 0) {
        break;
      }
      subtrees.add(read(prefix + "/" + child, child, depth - 1));
    }
    return new Subtree(name, lookup, subtrees, znode.children() - subtrees.size());
  }
}
