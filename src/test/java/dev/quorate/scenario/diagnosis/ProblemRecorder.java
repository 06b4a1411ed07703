package dev.quorate.scenario.diagnosis;

import dev.quorate.api.ProblemStatus;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.scenario.ClusterUser;
import io.fabric8.kubernetes.client.Watch;
import io.fabric8.kubernetes.client.Watcher;
import io.fabric8.kubernetes.client.WatcherException;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentSkipListMap;

/** Records every problem that appears in the status of a cluster, however briefly. */
final class ProblemRecorder implements AutoCloseable {
  private final SortedMap<String, ProblemStatus> byRule = new ConcurrentSkipListMap<>();
  private final Watch watch;

  ProblemRecorder(ClusterUser user, String cluster) {
    watch = user.resource(cluster).watch(new StatusWatcher());
  }

  /** Returns the names of the rules that have reported a problem. */
  SortedSet<String> rules() {
    return new TreeSet<>(byRule.keySet());
  }

  /** Returns the problem of the given rule as it was first reported. */
  Optional<ProblemStatus> firstReport(String rule) {
    return Optional.ofNullable(byRule.get(rule));
  }

  @Override
  public void close() {
    watch.close();
  }

  private final class StatusWatcher implements Watcher<ZookeeperCluster> {
    @Override
    public void eventReceived(Action action, ZookeeperCluster resource) {
      if (resource.getStatus() != null && resource.getStatus().problems() != null) {
        resource.getStatus().problems().forEach(p -> byRule.putIfAbsent(p.rule(), p));
      }
    }

    @Override
    public void onClose(WatcherException cause) {
      throw new IllegalStateException(cause);
    }
  }
}
