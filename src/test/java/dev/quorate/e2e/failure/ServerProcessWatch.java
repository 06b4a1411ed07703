package dev.quorate.e2e.failure;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Counts the ZooKeeper processes of each member on this machine, which runs all test nodes. Unlike
 * Kubernetes, it also sees a server on a node that has lost its network.
 */
final class ServerProcessWatch implements AutoCloseable {
  private static final String HOSTNAME = "HOSTNAME=";

  private final String namespace;
  private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
  private final Map<String, Long> highestCounts = new ConcurrentHashMap<>();

  ServerProcessWatch(String namespace) {
    this.namespace = namespace;
    var _ =
        timer.scheduleWithFixedDelay(
            () -> count().forEach((pod, count) -> highestCounts.merge(pod, count, Math::max)),
            0,
            500,
            TimeUnit.MILLISECONDS);
  }

  /** Returns, by pod name, the most servers that have run at the same time. */
  Map<String, Long> highestCounts() {
    return Map.copyOf(highestCounts);
  }

  /** Returns the number of running servers by pod name. */
  Map<String, Long> count() {
    return ProcessHandle.allProcesses()
        .filter(process ->
            read(process, "cmdline").contains("org.apache.zookeeper.server.quorum.QuorumPeerMain"))
        .map(process -> read(process, "environ"))
        .filter(variables -> variables.toString().contains("." + namespace + ".svc"))
        .flatMap(variables -> variables.stream().filter(variable -> variable.startsWith(HOSTNAME)))
        .collect(
            Collectors.groupingBy(
                variable -> variable.substring(HOSTNAME.length()), Collectors.counting()));
  }

  private static List<String> read(ProcessHandle process, String file) {
    try {
      return Stream.of(
              Files.readString(Path.of("/proc", Long.toString(process.pid()), file), ISO_8859_1)
                  .split("\0"))
          .toList();
    } catch (IOException _) {
      return List.of(); // the process has exited
    }
  }

  @Override
  public void close() {
    timer.close();
  }
}
