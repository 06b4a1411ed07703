package dev.quorate.testing;

import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.ServerReport;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.zookeeper.fourletter.FourLetterClient;
import dev.quorate.zookeeper.fourletter.MemberProbe;
import java.time.Duration;

/** Reads the counters of a real server in the same way as the diagnosis does. */
public final class MemberCounters {
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final MemberProbe PROBE = new MemberProbe(new FourLetterClient(TIMEOUT));

  private MemberCounters() {}

  /** Waits until the server at the address reports the counter, and returns its value. */
  public static long read(String address, DiagnosticMetric diagnosticMetric) {
    return Eventually.awaitPresent(
        "%s of %s".formatted(diagnosticMetric, address),
        () ->
            ServerReport.of(PROBE.probe(address, ServerLine.CLIENT_PORT, TIMEOUT))
                .metrics()
                .get(diagnosticMetric)
                .stream()
                .mapToObj(Math::round)
                .findFirst());
  }
}
