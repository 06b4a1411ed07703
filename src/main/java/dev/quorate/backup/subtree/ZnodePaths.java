package dev.quorate.backup.subtree;

import java.util.NavigableMap;

/** Operations on absolute znode paths. */
final class ZnodePaths {
  private ZnodePaths() {}

  static String parent(String path) {
    return path.substring(0, Math.max(1, path.lastIndexOf('/')));
  }

  /** Returns whether the path is the root or lies below it. */
  static boolean isWithin(String path, String root) {
    return root.equals("/")
        || (path.startsWith(root)
            && (path.length() == root.length() || path.charAt(root.length()) == '/'));
  }

  static String commonAncestor(String one, String other) {
    var ancestor = one;
    while (!isWithin(other, ancestor)) {
      ancestor = parent(ancestor);
    }
    return ancestor;
  }

  /** Returns a view of the entries below a path. The character 0 follows the slash. */
  static <T> NavigableMap<String, T> below(NavigableMap<String, T> znodes, String path) {
    return znodes.subMap(path + "/", true, path + "0", false);
  }
}
