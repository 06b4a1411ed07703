package dev.quorate.e2e.failure;

import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.RealCluster;
import dev.quorate.scenario.gameday.GameDay.Fault;
import dev.quorate.scenario.gameday.GameDay.Injection;
import dev.quorate.scenario.load.ConnectionFlood;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/**
 * The game day faults that can be injected with kubectl or as a client into an ensemble of three
 * voters on a real cluster.
 */
final class RealClusterFaults {
  static final int MAX_CONNECTIONS = 60;

  /** Lets the operating system choose a source address that reaches the member. */
  private static final String ANY_LOCAL_ADDRESS = "0.0.0.0";

  private final RealCluster cluster;
  private final EnsembleOnCluster zk;

  RealClusterFaults(RealCluster cluster, EnsembleOnCluster zk) {
    this.cluster = cluster;
    this.zk = zk;
  }

  /** A container restart is reported for ten minutes, so the fault that causes one comes last. */
  List<Fault> all() {
    return List.of(
        unschedulableFollower(),
        corruptData(),
        tooManyConnections(),
        dyingClients(),
        terminatedLeader());
  }

  private Fault unschedulableFollower() {
    return new Fault(
        "no node takes a follower that was deleted",
        "MemberMissing",
        Set.of(),
        new Injection() {
          private final List<String> nodes = zk.nodes();

          @Override
          public Set<String> inject() {
            var follower = zk.followers().getFirst();
            cluster.cordon(nodes);
            zk.deletePod(follower);
            return Set.of(follower);
          }

          @Override
          public void heal() {
            cluster.uncordon(nodes);
            zk.awaitReady();
          }
        });
  }

  private Fault corruptData() {
    return new Fault(
        "a follower's data cannot be read",
        "CorruptData",
        Set.of("MemberMissing", "ContainerRestarted"),
        new Injection() {
          @Override
          public Set<String> inject() {
            var follower = zk.followers().getFirst();
            zk.corruptDataOf(follower);
            return Set.of(follower);
          }

          @Override
          public void heal() {
            zk.awaitReady();
          }
        });
  }

  private Fault tooManyConnections() {
    return new Fault(
        "one client opens more connections than it may",
        "ConnectionLimit",
        Set.of("SessionsExpiring"),
        new ClientInjection() {
          @Override
          String startClients() throws IOException {
            var follower = zk.followers().getFirst();
            floodOf(follower)
                .openLiveSessions(MAX_CONNECTIONS, ANY_LOCAL_ADDRESS)
                .keepOpeningAbandonedSessions(5, 30_000, () -> ANY_LOCAL_ADDRESS);
            return follower;
          }
        });
  }

  private Fault dyingClients() {
    return new Fault(
        "clients die and come back, one after the other",
        "SessionsExpiring",
        Set.of(),
        new ClientInjection() {
          @Override
          String startClients() {
            var leader = zk.leader();
            floodOf(leader).keepOpeningAbandonedSessions(15, 4000, () -> ANY_LOCAL_ADDRESS);
            return leader;
          }
        });
  }

  /** A fault that clients cause on one member. */
  private abstract class ClientInjection implements Injection {
    private ConnectionFlood connectionFlood;

    @Override
    public final Set<String> inject() throws IOException {
      return Set.of(startClients());
    }

    /** Starts the clients and returns the affected member. */
    abstract String startClients() throws IOException;

    final ConnectionFlood floodOf(String member) {
      connectionFlood = new ConnectionFlood(zk.addresses().get(member));
      return connectionFlood;
    }

    @Override
    public final void heal() throws IOException {
      connectionFlood.close();
    }
  }

  private Fault terminatedLeader() {
    return new Fault(
        "the leader's process ends",
        "ContainerRestarted",
        Set.of(),
        new Injection() {
          @Override
          public Set<String> inject() {
            var leader = zk.leader();
            zk.exec(leader, "kill -TERM 1");
            return Set.of(leader);
          }

          @Override
          public void heal() {
            zk.awaitReady();
          }

          @Override
          public boolean clearsQuickly() {
            return false;
          }
        });
  }
}
