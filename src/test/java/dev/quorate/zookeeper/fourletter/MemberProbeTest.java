package dev.quorate.zookeeper.fourletter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.zookeeper.fourletter.FourLetterResponse.Cause;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(20)
class MemberProbeTest {
  private final MemberProbe probe = new MemberProbe(new FourLetterClient(Duration.ofSeconds(5)));

  @Test
  void probeReadsAllThreeReports() throws Exception {
    try (var server = serverReplaying("leader")) {
      var reports = probe.probe(ScriptedServer.HOST, server.port(), Duration.ofSeconds(10));

      assertThat(reports.srvr()).isEqualTo(SrvrReport.read(leaderResponse(FourLetterCommand.SRVR)));
      assertThat(reports.mntr()).isInstanceOf(ParsedResponse.Report.class);
      assertThat(reports.conf()).isEqualTo(ConfReport.read(leaderResponse(FourLetterCommand.CONF)));
    }
  }

  @Test
  void probeReturnsSrvrWhenTheOtherCommandsHang() throws Exception {
    try (var server =
        ScriptedServer.running(connection -> {
          if (parseCommand(connection.getInputStream().readNBytes(4)) == FourLetterCommand.SRVR) {
            var answer = RecordedAnswers.text("3.9.5", "leader", FourLetterCommand.SRVR);
            connection.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
            connection.close();
          }
        })) {
      var reports = probe.probe(ScriptedServer.HOST, server.port(), Duration.ofMillis(500));

      assertThat(reports.srvr()).isInstanceOf(ParsedResponse.Report.class);
      assertThat(causes(reports.mntr(), reports.conf()))
          .containsExactly(Cause.READ_TIMEOUT, Cause.READ_TIMEOUT);
    }
  }

  /**
   * Otherwise the server's connection count would include one, two or three connections of the
   * probe.
   */
  @Test
  void probeHasOnlyOneConnectionOpenDuringSrvr() throws Exception {
    var open = new AtomicInteger();
    var openDuringSrvr = new AtomicInteger();
    try (var server =
        ScriptedServer.running(connection -> {
          int openNow = open.incrementAndGet();
          var fourLetterCommand = parseCommand(connection.getInputStream().readNBytes(4));
          if (fourLetterCommand == FourLetterCommand.SRVR) {
            openDuringSrvr.set(openNow);
          }
          var answer = RecordedAnswers.text("3.9.5", "leader", fourLetterCommand);
          connection.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
          open.decrementAndGet();
          connection.close();
        })) {
      for (int i = 0; i < 20; i++) {
        probe.probe(ScriptedServer.HOST, server.port(), Duration.ofSeconds(10));
        assertThat(openDuringSrvr).hasValue(1);
      }
    }
  }

  @Test
  void probeEndsWhenInterrupted() throws Exception {
    var accepted = new CountDownLatch(1);
    try (var server = ScriptedServer.running(_ -> accepted.countDown())) {
      var reports = new AtomicReference<MemberReports>();
      var caller =
          Thread.ofVirtual()
              .start(() ->
                  reports.set(
                      probe.probe(ScriptedServer.HOST, server.port(), Duration.ofMinutes(5))));
      accepted.await();
      caller.interrupt();
      caller.join();

      assertThat(causes(reports.get().srvr(), reports.get().mntr(), reports.get().conf()))
          .containsOnly(Cause.INTERRUPTED);
    }
  }

  private static ScriptedServer serverReplaying(String state) {
    return ScriptedServer.running(connection -> {
      var fourLetterCommand = parseCommand(connection.getInputStream().readNBytes(4));
      var answer = RecordedAnswers.text("3.9.5", state, fourLetterCommand);
      connection.getOutputStream().write(answer.getBytes(StandardCharsets.UTF_8));
      connection.close();
    });
  }

  private static FourLetterCommand parseCommand(byte[] bytes) {
    return FourLetterCommand.valueOf(
        new String(bytes, StandardCharsets.UTF_8).toUpperCase(Locale.ROOT));
  }

  @Test
  void srvrAloneReturnsTheServerReport() throws Exception {
    try (var server = serverReplaying("follower")) {
      assertThat(probe.srvr(ScriptedServer.HOST, server.port(), Duration.ofSeconds(10)))
          .isEqualTo(
              SrvrReport.read(RecordedAnswers.read("3.9.5", "follower", FourLetterCommand.SRVR)));
    }
  }

  private static FourLetterResponse leaderResponse(FourLetterCommand fourLetterCommand) {
    return RecordedAnswers.read("3.9.5", "leader", fourLetterCommand);
  }

  private static List<Cause> causes(ParsedResponse<?>... readings) {
    return List.of(readings).stream()
        .map(parsedResponse -> ((ParsedResponse.Unanswered<?>) parsedResponse).failure().cause())
        .toList();
  }
}
