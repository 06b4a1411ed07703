package dev.quorate.cli.bench;

import dev.quorate.cli.cluster.PacingClock;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * One benchmark client. Sends the scheduled requests one at a time, until none are left or one
 * fails.
 */
public record LoadWorker(
    RequestSchedule requestSchedule,
    PacingClock clock,
    Requests requests,
    LatencyRecorder recorder) {

  /** The operations of a client. Each returns the failure, or empty on success. */
  public interface Requests {
    Optional<String> read(String path);

    Optional<String> write(String path);
  }

  /**
   * Sends requests until the schedule ends or the run is stopped.
   *
   * @return the failure of a request, after which nothing more is sent
   */
  public Optional<String> run(List<String> paths, RandomGenerator random)
      throws InterruptedException {
    var number = requestSchedule.claimNext();
    while (number.isPresent() && clock.waitUntil(requestSchedule.dueTime(number.getAsLong()))) {
      if (clock.nanos() >= requestSchedule.end()) {
        return Optional.empty();
      }
      var failure = send(number.getAsLong(), paths.get(random.nextInt(paths.size())));
      if (failure.isPresent()) {
        return failure;
      }
      number = requestSchedule.claimNext();
    }
    return Optional.empty();
  }

  private Optional<String> send(long number, String path) {
    long due = requestSchedule.dueTime(number);
    long sent = clock.nanos();
    boolean isWrite = requestSchedule.isWrite(number);
    var failure = isWrite ? requests.write(path) : requests.read(path);
    recorder.add(new LatencyRecorder.Request(isWrite, due, sent, clock.nanos(), failure.isEmpty()));
    return failure;
  }
}
