package dev.quorate.cli.bench;

import dev.quorate.cli.cluster.StopSignal;
import dev.quorate.zookeeper.session.MeasuringSession;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The znodes of one benchmark run, below a dedicated parent znode. They are ephemeral and their
 * parents are container znodes, so ZooKeeper removes them all even if the CLI is killed.
 */
public final class BenchZnodes {
  static final String ROOT = "/quorate-bench";

  private final String runPath;
  private final List<String> paths;

  /**
   * Computes the paths.
   *
   * @param id the ID of the run
   */
  public BenchZnodes(String id, int count) {
    this.runPath = ROOT + "/" + id;
    this.paths = IntStream.range(0, count).mapToObj(i -> runPath + "/" + i).toList();
  }

  public String runPath() {
    return runPath;
  }

  List<String> paths() {
    return paths;
  }

  /** Creates the znodes one by one. Returns the failure, or empty if all were created. */
  Optional<String> create(MeasuringSession ownerSession, byte[] data, StopSignal stop) {
    for (var path : paths) {
      var failure =
          stop.isRaised()
              ? Optional.of(String.join("; ", stop.reasons()))
              : ownerSession.createEphemeral(path, data);
      if (failure.isPresent()) {
        return failure;
      }
    }
    return Optional.empty();
  }

  /**
   * Removes the run's znodes, trying one member after another until one succeeds.
   *
   * @param clients clients that are not connected yet; each one that is tried is closed
   * @return a message about what could not be removed; empty on success
   */
  public List<String> remove(Stream<BenchSessions.Client> clients) {
    String lastFailure = "no member is running";
    for (var client : (Iterable<BenchSessions.Client>) clients::iterator) {
      try (var session = client.session()) {
        var failure =
            client
                .connect()
                .or(() -> session.deleteRecursively(runPath).map(client::withPodName))
                .or(() -> session.deleteIfEmpty(ROOT).map(client::withPodName));
        if (failure.isEmpty()) {
          return List.of();
        }
        lastFailure = failure.get();
      }
    }
    return List.of(
        ("Could not delete %s (%s). ZooKeeper deletes the benchmark znodes when their session expires,"
                + " 10 s after this command exits, and their parent znodes about a minute later.")
            .formatted(runPath, lastFailure));
  }
}
