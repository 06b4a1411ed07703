package dev.quorate.scenario;

import dev.quorate.scenario.load.ConnectionFlood;
import dev.quorate.testing.MemberModes;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Uses up the connections of members, and keeps them until it is closed. */
public final class FullMembers implements AutoCloseable {
  public static final String CLIENTS = "127.77.0.1";

  /** Clients with the operator's address share its {@code maxClientCnxns}, as behind NAT. */
  public static final String OPERATOR = "127.0.0.1";

  private final RunningCluster cluster;
  private final String ensemble;
  private final List<ConnectionFlood> floods = new ArrayList<>();

  public FullMembers(RunningCluster cluster, String ensemble) {
    this.cluster = cluster;
    this.ensemble = ensemble;
  }

  /**
   * Returns when {@code status.blocked} names the limits for each pod, and no such pod is ready.
   */
  public void fill(List<String> pods, int limit, String sourceAddress) {
    var members = cluster.liveMembers(ensemble);
    for (String pod : pods) {
      var flood = new ConnectionFlood(members.addresses().get(pod));
      floods.add(flood);
      cluster.await(
          pod + " is full",
          () -> {
            // A probe may have had one of the connections during the previous attempt.
            flood.openLiveSessions(
                members.mode(pod).equals(MemberModes.NONE) ? 1 : limit, sourceAddress);
            return !isReady(pod) && isBlockedByLimit(pod);
          });
    }
  }

  private boolean isReady(String pod) {
    return cluster.local().client().pods().withName(pod).isReady();
  }

  private boolean isBlockedByLimit(String pod) {
    return cluster.user().status(ensemble).orElseThrow().blocked().stream()
        .filter(blocker -> pod.equals(blocker.member()))
        .anyMatch(blocker -> blocker.message().contains("maxCnxns or maxClientCnxns"));
  }

  @Override
  public void close() throws IOException {
    for (var flood : floods) {
      flood.close();
    }
  }
}
