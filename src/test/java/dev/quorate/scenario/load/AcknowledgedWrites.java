package dev.quorate.scenario.load;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The paths of the writes that the ensemble has acknowledged, in the order of acknowledgement. */
final class AcknowledgedWrites {
  private final List<String> paths = new ArrayList<>();
  private final List<Instant> times = new ArrayList<>();
  private final WriteGaps gaps = new WriteGaps();

  synchronized void add(String path) {
    paths.add(path);
    times.add(Instant.now());
    gaps.recordWrite();
  }

  synchronized List<String> paths() {
    return List.copyOf(paths);
  }

  /** Returns one line for each write, with its time. */
  synchronized Stream<String> history() {
    return IntStream.range(0, paths.size())
        .mapToObj(i -> times.get(i) + " " + paths.get(i))
        .toList()
        .stream();
  }

  synchronized Optional<String> last() {
    return paths.isEmpty() ? Optional.empty() : Optional.of(paths.getLast());
  }

  WriteGaps gaps() {
    return gaps;
  }
}
