package dev.quorate.cli.console;

import static j2html.TagCreator.a;
import static j2html.TagCreator.body;
import static j2html.TagCreator.document;
import static j2html.TagCreator.each;
import static j2html.TagCreator.head;
import static j2html.TagCreator.header;
import static j2html.TagCreator.html;
import static j2html.TagCreator.link;
import static j2html.TagCreator.main;
import static j2html.TagCreator.meta;
import static j2html.TagCreator.nav;
import static j2html.TagCreator.noscript;
import static j2html.TagCreator.script;
import static j2html.TagCreator.span;
import static j2html.TagCreator.table;
import static j2html.TagCreator.tbody;
import static j2html.TagCreator.td;
import static j2html.TagCreator.text;
import static j2html.TagCreator.th;
import static j2html.TagCreator.thead;
import static j2html.TagCreator.title;
import static j2html.TagCreator.tr;

import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.Table;
import dev.quorate.cli.text.TerminalSanitizer;
import dev.quorate.cli.text.Tone;
import j2html.tags.DomContent;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;

/** The HTML layout that all pages of the web console share. The j2html library escapes all text. */
final class Html {
  /** The interval at which the browser reloads the page if JavaScript is disabled. */
  private static final int REFRESH_SECONDS = 5;

  private Html() {}

  /**
   * Renders a whole page. Control characters are escaped, so that a name cannot pose as another.
   *
   * @param breadcrumbs the URLs of the parent pages by title, starting with the top page
   */
  static String page(String title, Map<String, String> breadcrumbs, DomContent... contents) {
    var rootPath = breadcrumbs.values().stream().findFirst().orElse("./");
    var head =
        head(
            meta().withCharset("utf-8"),
            meta().withName("viewport").withContent("width=device-width, initial-scale=1"),
            title(title + " - ZooKeeper"),
            link().withRel("stylesheet").withHref(rootPath + "console.css"),
            script().withSrc(rootPath + "console.js").attr("defer"),
            noscript(
                meta()
                    .attr("http-equiv", "refresh")
                    .withContent(Integer.toString(REFRESH_SECONDS))));
    var parents =
        each(breadcrumbs.entrySet(), parent -> a(parent.getKey()).withHref(parent.getValue()));
    var navigation =
        nav(parents, span(title).attr("aria-current", "page")).attr("aria-label", "Breadcrumb");
    var page = html(head, body(header(navigation), main(contents))).withLang("en");
    return TerminalSanitizer.sanitize(document(page));
  }

  /**
   * Renders a table of a screen. On a narrow display, each row becomes a list of its cells, with
   * the headers as labels.
   *
   * @param firstCellRenderer renders the first cell of a row
   */
  static DomContent of(Table source, Function<Cell, DomContent> firstCellRenderer) {
    List<List<Cell>> rows = source.rows();
    var header = rows.getFirst();
    var body = tbody();
    for (var row : rows.subList(1, rows.size())) {
      var line = tr(th(firstCellRenderer.apply(row.getFirst())).attr("scope", "row"));
      for (int i = 1; i < row.size(); i++) {
        line.with(td(of(row.get(i))).attr("data-label", header.get(i).text()));
      }
      body.with(line);
    }
    return table(thead(tr(each(header, cell -> th(cell.text()).attr("scope", "col")))), body);
  }

  static DomContent of(Cell cell) {
    return cell.tone() == Tone.PLAIN ? text(cell.text()) : withTone(cell.tone(), cell.text());
  }

  static DomContent withTone(Tone tone, String text) {
    return span(text).withClass(tone.name().toLowerCase(Locale.ROOT));
  }
}
