package dev.quorate.cli.screen;

import dev.quorate.cli.text.Cell;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.HumanFormat;
import dev.quorate.cli.text.Table;
import dev.quorate.cli.text.TextPage;
import java.util.List;

/**
 * Renders the output of the {@code top} command: the totals of each member, then the busiest client
 * connections.
 */
public final class TopScreen {
  private TopScreen() {}

  public static List<String> of(TopReport report, ColorMode colorMode) {
    var members =
        new Table(
            "MEMBER",
            "REQUESTS/S",
            "CONNECTIONS",
            "SESSIONS",
            "WATCHES",
            "EPHEMERALS",
            "ZNODES",
            "OUTSTANDING");
    report.members().forEach(member -> members.addRow(memberRow(member)));
    var textPage = new TextPage(colorMode).table(members);
    report.unknown().forEach(textPage::paragraph);
    if (!report.clients().isEmpty()) {
      var clients =
          new Table(
              "CLIENT",
              "MEMBER",
              "SESSION",
              "REQUESTS/S",
              "TOTAL",
              "OUTSTANDING",
              "LATENCY AVG/MAX",
              "LAST OP");
      report.clients().forEach(client -> clients.addRow(clientRow(client)));
      textPage.blankLine().table(clients);
    } else if (report.unknown().isEmpty() && !report.truncated()) {
      textPage.blankLine().line("No connected clients found.");
    }
    return textPage.toLines();
  }

  private static List<Cell> memberRow(TopReport.Member member) {
    return List.of(
        Cell.of(member.name()),
        cell(member.requestsPerSecond()),
        cell(member.connections()),
        cell(member.sessions()),
        cell(member.watches()),
        cell(member.ephemerals()),
        cell(member.znodes()),
        cell(member.outstanding()));
  }

  private static Cell cell(Number number) {
    return Cell.of(number == null ? "?" : HumanFormat.number(number.doubleValue()));
  }

  private static List<Cell> clientRow(TopReport.Client client) {
    var connection = client.connection();
    return List.of(
        Cell.of(connection.address()),
        Cell.of(client.member()),
        Cell.of(connection.session()),
        cell(client.requestsPerSecond()),
        cell(connection.received()),
        cell(connection.outstanding()),
        Cell.of(
            "%s/%s ms"
                .formatted(
                    HumanFormat.number(connection.averageLatency()),
                    HumanFormat.number(connection.maxLatency()))),
        Cell.of(connection.lastOperation()));
  }
}
