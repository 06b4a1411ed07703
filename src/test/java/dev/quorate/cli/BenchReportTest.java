package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.bench.Workload;
import org.junit.jupiter.api.Test;

/** Tests which benchmark runs count as successful. This decides the exit code of the command. */
class BenchReportTest {
  private final BenchReportFixture run =
      BenchReportFixture.of(new Workload(5, 1, 400, 80, 128, 32));

  @Test
  void runBelowTheRequestedRateSucceeds() {
    assertThat(run.withSlowResponses().report().isWhole()).isTrue();
  }

  @Test
  void runThatMeasuredNoRequestFailsWithARemedy() {
    var stuck = run.withUnfinishedWarmUp();

    assertThat(stuck.report().isWhole()).isFalse();
    assertThat(String.join(" ", stuck.screen()))
        .containsIgnoringWhitespaces("increase --clients or reduce --rate");
  }
}
