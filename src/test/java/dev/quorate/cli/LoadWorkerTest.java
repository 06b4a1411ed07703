package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.quorate.cli.bench.LatencyRecorder;
import dev.quorate.cli.bench.LoadWorker;
import dev.quorate.cli.bench.RequestSchedule;
import dev.quorate.cli.bench.Workload;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests one benchmark client with a fake clock that advances only during waits and requests. */
class LoadWorkerTest {
  private static final long NANOS_PER_MILLI = TimeUnit.MILLISECONDS.toNanos(1);

  private final FakePacingClock clock = new FakePacingClock();

  /** A fake member with a fixed latency, which records the requests that it receives. */
  private final class FakeMember implements LoadWorker.Requests {
    private final List<String> reads = new ArrayList<>();
    private final List<String> writes = new ArrayList<>();
    private final long millis;
    private int failsAfter = Integer.MAX_VALUE;

    FakeMember(long millis) {
      this.millis = millis;
    }

    @Override
    public Optional<String> read(String path) {
      reads.add(path);
      return respond();
    }

    @Override
    public Optional<String> write(String path) {
      writes.add(path);
      return respond();
    }

    private Optional<String> respond() {
      clock.nanos += millis * NANOS_PER_MILLI;
      return reads.size() + writes.size() > failsAfter
          ? Optional.of("connection lost")
          : Optional.empty();
    }
  }

  private LatencyRecorder recorder;
  private Optional<String> failure = Optional.empty();

  private void runWorker(FakeMember fakeMember, int seconds, int rate, int reads) throws Exception {
    var requestSchedule =
        new RequestSchedule(new Workload(seconds, 1, rate, reads, 0, 2), clock.nanos);
    recorder = new LatencyRecorder(requestSchedule.measurementStart(), seconds);
    failure =
        new LoadWorker(requestSchedule, clock, fakeMember, recorder)
            .run(List.of("/0", "/1"), new SplittableRandom(1));
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1, 50, 80, 99, 100})
  void readPercentageIsMetExactly(int reads) throws Exception {
    var fakeMember = new FakeMember(1);
    runWorker(fakeMember, 1, 100, reads);
    assertThat(recorder.readStats(1).done()).isEqualTo(reads);
    assertThat(recorder.writeStats(1).done()).isEqualTo(100 - reads);
    assertThat(Stream.concat(fakeMember.reads.stream(), fakeMember.writes.stream()))
        .contains("/0", "/1");
  }

  @Test
  void warmUpSecondIsSentButNotRecorded() throws Exception {
    var fakeMember = new FakeMember(1);
    runWorker(fakeMember, 2, 10, 100);
    assertThat(fakeMember.reads).hasSize(30);
    assertThat(recorder.readStats(2).done()).isEqualTo(20);
  }

  @Test
  void latencyHasNoQueueingTimeWhenTheWorkerKeepsUp() throws Exception {
    runWorker(new FakeMember(20), 1, 10, 100);
    assertThat(recorder.readStats(1).fromDue()).isEqualTo(recorder.readStats(1).fromSending());
    assertThat(recorder.readStats(1).fromDue().max()).isCloseTo(20, within(0.1));
  }

  /**
   * Only 5 of the 10 requests that are due each second are sent, so later ones wait for 1.5
   * seconds.
   */
  @Test
  void latencyIncludesQueueingTimeWhenTheWorkerFallsBehind() throws Exception {
    runWorker(new FakeMember(200), 2, 10, 100);
    var stats = recorder.readStats(2);
    assertThat(stats.fromSending().max()).isCloseTo(200, within(0.1));
    assertThat(stats.fromDue().max()).isCloseTo(1600, within(200.0));
    assertThat(stats.done()).isLessThan(20);
  }

  @Test
  void noRequestIsSentAfterTheEnd() throws Exception {
    runWorker(new FakeMember(900), 2, 10, 100);
    assertThat(clock.nanos).isLessThan(TimeUnit.SECONDS.toNanos(4));
    assertThat(failure).isEmpty();
  }

  @Test
  void stoppedWorkerSendsNoMoreRequests() throws Exception {
    clock.stopAt = 1_500 * NANOS_PER_MILLI;
    var fakeMember = new FakeMember(1);
    runWorker(fakeMember, 10, 10, 100);
    assertThat(fakeMember.reads).hasSize(15);
    assertThat(failure).isEmpty();
  }

  @Test
  void failedRequestIsCountedAndStopsTheWorker() throws Exception {
    var fakeMember = new FakeMember(1);
    fakeMember.failsAfter = 15;
    runWorker(fakeMember, 10, 10, 100);
    assertThat(fakeMember.reads).hasSize(16);
    assertThat(failure).contains("connection lost");
    assertThat(recorder.readStats(1).failed()).isEqualTo(1);
    assertThat(recorder.readStats(1).done()).isEqualTo(5);
  }

  @Test
  void scheduleHandsOutEachRequestOnce() {
    var requestSchedule = new RequestSchedule(new Workload(1, 2, 10, 100, 0, 1), 0);
    var claimed = LongStream.range(0, 30).mapToObj(_ -> requestSchedule.claimNext()).toList();
    assertThat(claimed.stream().flatMapToLong(t -> t.stream()).boxed())
        .containsExactlyElementsOf(LongStream.range(0, 20).boxed().toList());
  }
}
