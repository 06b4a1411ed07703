package dev.quorate.cli.console;

import static j2html.TagCreator.a;
import static j2html.TagCreator.code;
import static j2html.TagCreator.each;
import static j2html.TagCreator.h1;
import static j2html.TagCreator.iff;
import static j2html.TagCreator.p;
import static j2html.TagCreator.text;

import dev.quorate.cli.screen.TreeScreen;
import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.text.Table;
import dev.quorate.cli.tree.Subtree;
import dev.quorate.zookeeper.ZnodeLookup;
import dev.quorate.zookeeper.ZnodeMetadata;
import j2html.tags.DomContent;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The web console's page for a znode and its direct children, without their data.
 *
 * @param commandHints builds CLI commands for the ensemble
 */
record ZnodePage(CommandHints commandHints, String path, Subtree subtree) {
  /** The maximum number of children that are listed. */
  static final int MAX_CHILDREN = 500;

  private static final Pattern NEEDS_NO_QUOTES = Pattern.compile("[-\\w./:@%+=,]+");

  String html(Map<String, String> breadcrumbs) {
    var ancestors = new LinkedHashMap<>(breadcrumbs);
    var table = new Table("ZNODE", "DETAILS");
    subtree
        .children()
        .forEach(child ->
            table.addRow(List.of(Cell.of(child.name()), TreeScreen.describe(child.lookup()))));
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
                    code(getCommand()))
                .withClass("faint")),
        iff(
            subtree.hasDeniedZnode(),
            p(
                    text("The console does not bypass ACLs. To list the hidden znodes, run: "),
                    code("%s %s --superuser".formatted(commandHints.command("tree"), quotedPath())))
                .withClass("faint")),
        iff(!subtree.children().isEmpty(), Html.of(table, this::childLink)),
        each(
            subtree.omittedChildren() == 0
                ? List.<Integer>of()
                : List.of(subtree.omittedChildren()),
            more -> p("and %d more".formatted(more))));
  }

  private String getCommand() {
    var quoted = NEEDS_NO_QUOTES.matcher(path).matches() ? path : "'\"%s\"'".formatted(path);
    return commandHints.command("shell") + " get " + quoted;
  }

  private String quotedPath() {
    return NEEDS_NO_QUOTES.matcher(path).matches()
        ? path
        : "'%s'".formatted(path.replace("'", "'\\''"));
  }

  private DomContent childLink(Cell name) {
    var prefix = path.equals("/") ? "/" : path + "/";
    return a(text(name.text())).withHref(urlOf(prefix + name.text()));
  }

  /** Returns the URL of the ancestor whose path ends at this index. */
  private String ancestorUrl(int end) {
    return urlOf(end == 0 ? "/" : path.substring(0, end));
  }

  private static String urlOf(String path) {
    return "znodes?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8);
  }
}
