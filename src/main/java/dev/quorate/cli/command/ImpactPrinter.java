package dev.quorate.cli.command;

import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterFacts;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.LiveMemberReader;
import dev.quorate.cli.screen.ExpectedImpact;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.Lines;
import dev.quorate.cli.text.TextPage;
import java.util.Map;

/** Prints the expected duration and write pause of a change, and warns about sessions at risk. */
public record ImpactPrinter(
    CommandContext context, ApiConnection apiConnection, ClusterFacts facts) {
  /** Clients need longer than this to reconnect, so a shorter pause puts no session at risk. */
  private static final long HARMLESS_PAUSE_MILLIS = 1000;

  public void print(String subject, ExpectedImpact impact) {
    var page = new TextPage(ColorMode.PLAIN).paragraph(impact.describe(subject));
    if (impact.writePauseMillis() > HARMLESS_PAUSE_MILLIS) {
      var clients =
          new LiveMemberReader(context.routes(), apiConnection)
              .readClients(facts.pods().ifKnown().orElse(Map.of()).values());
      impact.checkSessionTimeouts(clients).ifPresent(page::paragraph);
    }
    Lines.print(context.out(), page.toLines());
  }
}
