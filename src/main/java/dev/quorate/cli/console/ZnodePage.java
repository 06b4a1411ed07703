package dev.quorate.cli.console;

import static j2html.TagCreator.a;
import static j2html.TagCreator.code;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h1;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.p;
import static j2html.TagCreator.text;

import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.cli.screen.TreeScreen;
import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.Table;
import dev.quorate.cli.tree.Subtree;
import dev.quorate.zookeeper.znode.ZnodeLookup;
import dev.quorate.zookeeper.znode.ZnodeMetadata;
import j2html.tags.DomContent;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The web console's page for a znode and its direct children, without their data.
 *
 * @param commandHints builds CLI commands for the ensemble
 */
record ZnodePage(CommandHints commandHints, ClusterOptions options, String path, Subtree subtree) {
  /** The maximum number of children that are listed. */
  static final int MAX_CHILDREN = 500;

  /** The page reloads itself, and a longer list of children could fire the OversizeData alert. */
  static final int MAX_WIDTH = 5_000;

  String html(Map<String, String> breadcrumbs) {
    var ancestors = new LinkedHashMap<>(breadcrumbs);
    var table = new Table("ZNODE", "DETAILS");
    // A cell has the escaped name, but its link needs the real one.
    var names = new IdentityHashMap<Cell, String>();
    for (var child : subtree.children()) {
      var cell = Cell.of(child.name());
      names.put(cell, child.name());
      table.addRow(cell, TreeScreen.describe(child.lookup()));
    }
    for (int end = 0; end >= 0 && !path.equals("/"); end = path.indexOf('/', end + 1)) {
      ancestors.put(
          end == 0 ? "/" : path.substring(path.lastIndexOf('/', end - 1), end), ancestorUrl(end));
    }
    return Html.page(
        path.substring(path.lastIndexOf('/')),
        ancestors,
        h1(path),
        p(Html.of(TreeScreen.describe(subtree.lookup()))),
        iff(
            subtree.lookup() instanceof ZnodeLookup.Found(ZnodeMetadata node, _)
                && node.bytes() > 0,
            p(
                    text("The console does not show znode data. To read the data, run: "),
                    command("shell", "get", path))
                .withClass("faint")),
        iff(
            subtree.hasDeniedZnode(),
            p(
                    text("The console does not bypass ACLs. To list the hidden znodes, run: "),
                    command("tree", path, "--superuser"))
                .withClass("faint")),
        iff(!subtree.children().isEmpty(), Html.of(table, cell -> childLink(names.get(cell)))),
        each(
            subtree.omittedChildren() == 0
                ? List.<Integer>of()
                : List.of(subtree.omittedChildren()),
            more -> p("and %d more".formatted(more))));
  }

  private DomContent command(String verb, Object... arguments) {
    return code(options.addToCommands(commandHints.command(verb, arguments)));
  }

  private DomContent childLink(String name) {
    var prefix = path.equals("/") ? "/" : path + "/";
    return a(text(name)).withHref(urlOf(prefix + name));
  }

  /** Returns the URL of the ancestor whose path ends at this index. */
  private String ancestorUrl(int end) {
    return urlOf(end == 0 ? "/" : path.substring(0, end));
  }

  private static String urlOf(String path) {
    return "znodes?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8);
  }
}
