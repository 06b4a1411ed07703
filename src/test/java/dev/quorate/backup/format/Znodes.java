package dev.quorate.backup.format;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zookeeper.server.DataTree;

/** Describes the znodes of a tree as text, so that a failed comparison shows the difference. */
public final class Znodes {
  private Znodes() {}

  /** Returns the data, ACL and stat of each znode outside {@code /zookeeper}, by path. */
  public static Map<String, String> of(DataTree tree) {
    var znodes = new TreeMap<String, String>();
    collect(tree, "", znodes);
    return znodes;
  }

  private static void collect(DataTree tree, String path, Map<String, String> znodes) {
    var node = tree.getNode(path);
    var data = node.getData() == null ? null : new String(node.getData(), StandardCharsets.UTF_8);
    var acl =
        tree.getACL(node).stream()
            .map(entry -> entry.getId().getId() + "=" + entry.getPerms())
            .collect(Collectors.joining(","));
    znodes.put(path, "%s %s %s".formatted(data, acl, node.stat.toString().strip()));
    node.getChildren().stream()
        .map(child -> path + "/" + child)
        .filter(child -> !child.equals("/zookeeper"))
        .forEach(child -> collect(tree, child, znodes));
  }
}
