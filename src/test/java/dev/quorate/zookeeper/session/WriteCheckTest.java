package dev.quorate.zookeeper.session;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.quorum.MembershipChange;
import dev.quorate.model.quorum.QuorumConfig;
import dev.quorate.model.quorum.ServerLine.ClientPort;
import dev.quorate.zookeeper.fourletter.FourLetterClient;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import dev.quorate.zookeeper.fourletter.RecordedAnswers;
import dev.quorate.zookeeper.fourletter.ScriptedServer;
import java.io.IOException;
import java.time.Duration;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the write check waits for a server to flush its transaction log. */
class WriteCheckTest implements AdminSession {
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  @ParameterizedTest
  @ValueSource(ints = {0, 3})
  void onlyRepeatedPollsAreDelayed(int stalledPolls) throws IOException {
    var delays = new AtomicInteger();
    Executor nextPoll =
        poll -> {
          delays.incrementAndGet();
          poll.run();
        };

    assertPasses(
        new WriteCheck((_, _) -> this, new FourLetterClient(TIMEOUT), TIMEOUT, nextPoll),
        stalledPolls);

    assertThat(delays).hasValue(stalledPolls);
  }

  @Test
  void lateFlushPasses() throws IOException {
    assertPasses(new WriteCheck((_, _) -> this, new FourLetterClient(TIMEOUT), TIMEOUT), 1);
  }

  private static void assertPasses(WriteCheck check, int stalledPolls) throws IOException {
    String mntr =
        RecordedAnswers.text(
            RecordedAnswers.versions().getFirst(), "leader", FourLetterCommand.MNTR);
    var requests = new AtomicInteger();
    try (var server =
        ScriptedServer.running(connection -> {
          connection.getInputStream().readNBytes(4);
          int flushes = requests.getAndIncrement() > stalledPolls ? 2 : 1;
          String response =
              mntr.replaceAll(
                  "(zk_cnt_sync_processor_queue_flush_time_ms\\s+)\\d+", "$1" + flushes);
          connection.getOutputStream().write(response.getBytes(UTF_8));
          connection.close();
        })) {
      var port = new ClientPort(ScriptedServer.HOST, server.port());
      assertThat(check.findFailure(port, new Login.Anonymous())).isEmpty();
      assertThat(requests).hasValue(stalledPolls + 2);
    }
  }

  @Override
  public AdminResult<Duration> barrier() {
    return new AdminResult.Done<>(Duration.ZERO);
  }

  @Override
  public AdminResult<QuorumConfig> committedConfig() {
    throw new UnsupportedOperationException();
  }

  @Override
  public AdminResult<QuorumConfig> reconfigure(MembershipChange change, QuorumConfig expected) {
    throw new UnsupportedOperationException();
  }

  @Override
  public void close() {}
}
