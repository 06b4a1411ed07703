package dev.quorate.scenario;

import dev.quorate.local.LocalCluster;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/**
 * Adds to the queries what only the local cluster offers: the members' processes, files and logs.
 */
public final class LiveMembers extends MemberQueries {
  private final LocalCluster cluster;

  LiveMembers(LocalCluster cluster, String ensemble) {
    super(cluster.client(), ensemble);
    this.cluster = cluster;
  }

  /**
   * Returns the configuration versions that a member has committed since its pod started, oldest
   * first.
   */
  public List<String> configVersions(String pod) {
    var conf = cluster.kubelet().volumeDirectory(NAMESPACE, "data-" + pod).resolve("conf");
    try (var files = Files.list(conf)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.matches("zoo\\.cfg\\.dynamic\\.[0-9a-f]+"))
          .map(name -> name.substring(name.lastIndexOf('.') + 1))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the process IDs of the members. */
  public List<Long> pids() {
    return pods().stream()
        .map(pod -> cluster.kubelet().pid(NAMESPACE, pod))
        .flatMap(pid -> pid.stream().boxed())
        .toList();
  }

  /** Kills the processes of the given members simultaneously. Their pods remain. */
  public void kill(List<String> pods) {
    pods.parallelStream().forEach(p -> cluster.kubelet().signal(NAMESPACE, p, "KILL"));
  }

  /** The values that change if any member is disturbed. */
  public record Fingerprint(List<String> pods, List<Long> pids, int restarts, long epoch) {}

  public Fingerprint takeFingerprint() {
    return new Fingerprint(uids(), pids(), restarts(), epoch());
  }

  /** Returns the log of all pods with this name, including earlier pods and container runs. */
  public List<String> log(String pod) {
    return cluster.kubelet().logFiles(NAMESPACE, pod).stream()
        .flatMap(LiveMembers::readLines)
        .toList();
  }

  /** Returns the decisions of the member's start script, oldest first. */
  public List<String> startDecisions(String pod) {
    return log(pod).stream()
        .filter(line -> line.matches("quorate: server\\.\\d+ (bootstraps|restarts|joins).*"))
        .map(line -> line.substring("quorate: ".length()))
        .toList();
  }

  private static Stream<String> readLines(Path file) {
    try {
      return Files.readAllLines(file).stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
