package dev.quorate.testing;

import dev.quorate.diagnosis.sample.Figure;
import dev.quorate.diagnosis.sample.ServerReport;
import dev.quorate.model.ServerLine;
import dev.quorate.zookeeper.FourLetterWords;
import dev.quorate.zookeeper.MemberProbe;
import java.time.Duration;

/** Counters of a real server, read as the diagnosis reads them. */
public final class MemberFigures {
  private static final Duration PATIENCE = Duration.ofSeconds(5);
  private static final MemberProbe PROBE = new MemberProbe(new FourLetterWords(PATIENCE));

  private MemberFigures() {}

  /** Waits until the server at an address reports the counter. */
  public static long at(String address, Figure figure) {
    return Eventually.isThere(
        "%s of %s".formatted(figure, address),
        () ->
            ServerReport.of(PROBE.ask(address, ServerLine.CLIENT_PORT, PATIENCE))
                .figures()
                .get(figure)
                .stream()
                .mapToObj(Math::round)
                .findFirst());
  }
}
