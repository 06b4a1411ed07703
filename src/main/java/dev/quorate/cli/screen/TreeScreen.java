package dev.quorate.cli.screen;

import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.Tone;
import dev.quorate.cli.tree.Subtree;
import dev.quorate.zookeeper.znode.ZnodeLookup;
import dev.quorate.zookeeper.znode.ZnodeMetadata;
import java.util.ArrayList;
import java.util.List;

/**
 * Renders znodes as a tree, with the type, number of children and size of each, but without their
 * data.
 */
public final class TreeScreen {
  private static final String CHILD = "├── ";
  private static final String LAST_CHILD = "└── ";
  private static final String BRANCH_INDENT = "│   ";
  private static final String BLANK_INDENT = "    ";

  private final ColorMode colorMode;
  private final List<Row> rows = new ArrayList<>();

  /** A line for a znode, or for the number of omitted children. */
  private record Row(String label, Cell description) {}

  private TreeScreen(ColorMode colorMode) {
    this.colorMode = colorMode;
  }

  public static List<String> of(Subtree root, ColorMode colorMode) {
    var screen = new TreeScreen(colorMode);
    screen.rows.add(new Row(root.name(), describe(root.lookup())));
    screen.addChildren(root, "");
    return screen.lines();
  }

  private void addChildren(Subtree subtree, String indent) {
    int count = subtree.children().size();
    for (int i = 0; i < count; i++) {
      boolean isLast = i == count - 1 && subtree.omittedChildren() == 0;
      var child = subtree.children().get(i);
      rows.add(
          new Row(indent + (isLast ? LAST_CHILD : CHILD) + child.name(), describe(child.lookup())));
      addChildren(child, indent + (isLast ? BLANK_INDENT : BRANCH_INDENT));
    }
    if (subtree.omittedChildren() > 0) {
      rows.add(
          new Row(indent + LAST_CHILD + "… " + subtree.omittedChildren() + " more", Cell.of("")));
    }
  }

  private List<String> lines() {
    int width = rows.stream().mapToInt(row -> row.label().length()).max().orElse(0);
    return rows.stream()
        .map(row ->
            (row.label()
                    + " ".repeat(width - row.label().length())
                    + "   "
                    + row.description().styled(colorMode))
                .stripTrailing())
        .toList();
  }

  /** Describes a znode in one cell. */
  public static Cell describe(ZnodeLookup lookup) {
    return switch (lookup) {
      case ZnodeLookup.Found(ZnodeMetadata znode, List<String> _) -> Cell.of(describe(znode));
      case ZnodeLookup.Denied _ -> Cell.of(Tone.WARNING, "access denied by its ACL");
      case ZnodeLookup.NotFound _ -> Cell.of(Tone.WARNING, "does not exist");
    };
  }

  private static String describe(ZnodeMetadata znode) {
    List<String> parts = new ArrayList<>();
    if (znode.isEphemeral()) {
      parts.add("ephemeral, session " + znode.sessionText());
    }
    if (znode.children() > 0) {
      parts.add(znode.children() == 1 ? "1 child" : znode.children() + " children");
    }
    if (znode.bytes() > 0) {
      parts.add(HumanFormat.bytes(znode.bytes()));
    }
    return parts.isEmpty() ? "empty" : String.join(", ", parts);
  }
}
