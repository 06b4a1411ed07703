package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.rule.Severity;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests OversizeData with the lines that ZooKeeper's NIO and Netty servers log. */
class RejectedRequestTest {
  private static final String NIO =
      "WARN  [NIOWorkerThread-1] NIOServerCnxn - Close of session 0x1000a\njava.io.IOException: Len error."
          + " A message from /10.0.7.7:39440 with advertised length of LENGTH is either a malformed message";
  private static final String NETTY =
      "WARN  [nioEventLoopGroup-4-1] NettyServerCnxn - Closing connection to /10.0.7.7:39440\n"
          + "java.io.IOException: Len error LENGTH";
  private static final int HTTP = 0x47455420;
  private static final int TLS = 0x16030102;
  private static final int PROXY_PROTOCOL = 0x0d0a0d0a;

  static Stream<String> formats() {
    return Stream.of(NIO, NETTY)
        .flatMap(text -> Stream.of(text, text.replace("\n", "\",\"exception\":\"")));
  }

  private static DiagnosisDriver afterLogging(String format, Integer... lengths) {
    var lines =
        Stream.of(lengths)
            .map(length -> format.replace("LENGTH", length.toString()))
            .toArray(String[]::new);
    return new DiagnosisDriver()
        .addSamples(1, () -> EnsembleSampleBuilder.healthy().withLog(1, lines));
  }

  @ParameterizedTest
  @MethodSource("formats")
  void rejectedRequestIsReportedWithItsSizeAndClient(String format) {
    var problem = afterLogging(format, 1_300_049, HTTP).problem("OversizeData");

    assertThat(problem.level()).isEqualTo(Severity.CRITICAL);
    assertThat(problem.message()).endsWith("rejected a request of 1300049 bytes from 10.0.7.7)");
  }

  @ParameterizedTest
  @MethodSource("formats")
  void otherProtocolsAreIgnored(String format) {
    assertThat(afterLogging(format, HTTP, TLS, PROXY_PROTOCOL, -2_000_000).problems()).isEmpty();
  }

  @Test
  void connectionWithoutASessionIsIgnored() {
    assertThat(afterLogging(NIO.replace("0x1000a", "0x0"), 1_300_049).problems()).isEmpty();
  }

  @Test
  void logsOfAllMembersAreReadOnlyShortlyAfterAClientHasReconnected() {
    var sample = EnsembleSampleBuilder.healthy().withMetric(DiagnosticMetric.SESSIONS_RESUMED, 7);
    var driver = new DiagnosisDriver().addSamples(4, () -> sample);
    assertThat(driver.diagnosis().membersNeedingLogs()).isEmpty();

    sample.withMetric(3, DiagnosticMetric.SESSIONS_RESUMED, 8);

    assertThat(driver.addSamples(1, () -> sample).diagnosis().membersNeedingLogs()).hasSize(3);
    assertThat(driver.addSamples(10, () -> sample).diagnosis().membersNeedingLogs()).isEmpty();
  }
}
