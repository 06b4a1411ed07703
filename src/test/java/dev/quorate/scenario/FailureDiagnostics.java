package dev.quorate.scenario;

import dev.quorate.api.ZookeeperCluster;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Collects the information to read first when an integration test times out: the status of each
 * cluster and the last log lines of the operator and the members.
 */
public final class FailureDiagnostics {
  private static final int TAIL_LINES = 25;

  private FailureDiagnostics() {}

  public static String of(RunningCluster cluster) {
    var text = new StringBuilder("operator:\n").append(tail(cluster.operator().outputLines()));
    for (var resource :
        cluster.local().client().resources(ZookeeperCluster.class).list().getItems()) {
      var name = resource.getMetadata().getName();
      text.append("\nstatus of ")
          .append(name)
          .append(": ")
          .append(resource.getStatus())
          .append('\n');
      var liveMembers = cluster.liveMembers(name);
      for (var pod : liveMembers.pods()) {
        text.append('\n').append(pod).append(' ').append(liveMembers.mode(pod)).append(":\n");
        text.append(tail(liveMembers.log(pod)));
      }
    }
    return text.toString();
  }

  private static String tail(List<String> lines) {
    return lines.stream()
        .skip(Math.max(0, lines.size() - TAIL_LINES))
        .map(line -> "  " + line + "\n")
        .collect(Collectors.joining());
  }
}
