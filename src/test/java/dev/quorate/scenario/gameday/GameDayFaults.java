package dev.quorate.scenario.gameday;

import dev.quorate.cli.CliRunner;
import dev.quorate.scenario.ClusterUser;
import dev.quorate.scenario.LiveMembers;
import dev.quorate.scenario.MemberFaultInjector;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.SlowDisk;
import dev.quorate.scenario.gameday.GameDay.Fault;
import dev.quorate.scenario.gameday.GameDay.Injection;
import dev.quorate.scenario.load.ConnectionFlood;
import dev.quorate.scenario.load.HeavyClient;
import dev.quorate.scenario.load.PipelinedLoad;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;

/** The faults that a game day injects into a running ensemble of three voters. */
final class GameDayFaults {
  static final String MAX_CONNECTIONS = "60";

  /** A member that is restarted after a fault is reported as missing during the restart. */
  private static final Set<String> RESTART_SIDE_EFFECTS =
      Set.of("OneFailureFromOutage", "MemberMissing");

  private static final int SLOW_MILLIS = 150;

  /**
   * Thresholds for the injected slowness: half of the disk delay, and far less than the pause of a
   * frozen member.
   */
  static final Map<String, Integer> SLOWNESS_THRESHOLDS =
      Map.of("SlowLogDisk", SLOW_MILLIS / 2, "LongPauses", 20_000);

  private static final int LARGE_ZNODE_BYTES = 800_000;

  private final RunningCluster cluster;
  private final String ensemble;
  private final LiveMembers liveMembers;
  private final MemberFaultInjector memberFaultInjector;
  private final ClusterUser user;

  GameDayFaults(RunningCluster cluster, String ensemble) {
    this.cluster = cluster;
    this.ensemble = ensemble;
    this.liveMembers = cluster.liveMembers(ensemble);
    this.memberFaultInjector = new MemberFaultInjector(cluster, ensemble);
    this.user = cluster.user();
  }

  /** Returns the faults that are over quickly. */
  List<Fault> quick() {
    return List.of(frozenFollower(), fullDisk(), corruptData());
  }

  /**
   * Returns all faults. The one that causes elections comes last, because elections are reported
   * for ten minutes.
   */
  List<Fault> all() {
    return List.of(
        frozenFollower(),
        fullDisk(),
        corruptData(),
        unresolvedName(),
        unreachableLeader(),
        slowDisk(),
        tooManyConnections(),
        dyingClients(),
        largeZnode(),
        dyingLeaders());
  }

  /** Replaces the pod, so that the member has no counters or log lines from the fault. */
  private void restart(String pod) {
    user.awaitReady(ensemble);
    var before = liveMembers.uids();
    CliRunner.using(cluster.local().kubeconfig()).run("restart", ensemble, "--member", pod);
    cluster.await("another pod " + pod, () -> !liveMembers.uids().equals(before));
    user.awaitReady(ensemble);
  }

  private String follower() {
    return liveMembers.followers().getFirst();
  }

  private String address(String pod) {
    return liveMembers.addresses().get(pod);
  }

  /** A fault that affects one follower. The follower is restarted after the fault. */
  private abstract class FollowerInjection implements Injection {
    private String pod;

    @Override
    public final Set<String> inject() {
      pod = follower();
      injectInto(pod);
      return Set.of(pod);
    }

    @Override
    public final void heal() {
      removeFrom(pod);
      restart(pod);
    }

    abstract void injectInto(String follower);

    abstract void removeFrom(String follower);
  }

  private Fault frozenFollower() {
    return new Fault(
        "a follower's process stands still",
        "MemberMissing",
        Set.of("LongPauses"),
        new FollowerInjection() {
          @Override
          void injectInto(String follower) {
            memberFaultInjector.freeze(follower);
          }

          @Override
          void removeFrom(String follower) {
            memberFaultInjector.thaw(follower);
          }
        });
  }

  private Fault fullDisk() {
    return new Fault(
        "a follower's volume is full",
        "DiskFull",
        Set.of(),
        new FollowerInjection() {
          @Override
          void injectInto(String follower) {
            memberFaultInjector.replaceOnFullDisk(follower);
          }

          @Override
          void removeFrom(String follower) {
            memberFaultInjector.freeDiskSpace(follower);
          }
        });
  }

  private Fault corruptData() {
    return new Fault(
        "a follower's data cannot be read",
        "CorruptData",
        Set.of(),
        new FollowerInjection() {
          @Override
          void injectInto(String follower) {
            memberFaultInjector.replaceOnCorruptData(follower);
          }

          @Override
          void removeFrom(String follower) {
            // The operator repairs this: it sets the data aside, and the member copies the leader's
            // data.
          }
        });
  }

  private Fault unresolvedName() {
    return new Fault(
        "DNS has lost a follower's name, and the follower starts",
        "NameUnresolved",
        Set.of(),
        new FollowerInjection() {
          @Override
          void injectInto(String follower) {
            memberFaultInjector.suspendDns(follower);
            memberFaultInjector.deletePod(follower);
          }

          @Override
          void removeFrom(String follower) {
            memberFaultInjector.resumeDns(follower);
          }
        });
  }

  private Fault unreachableLeader() {
    return new Fault(
        "a follower starts, and does not reach the leader",
        "PeerUnreachable",
        Set.of(),
        new FollowerInjection() {
          private String leader;

          @Override
          void injectInto(String follower) {
            leader = liveMembers.awaitLeader();
            memberFaultInjector.suspendDns(leader);
            memberFaultInjector.deletePod(follower);
          }

          @Override
          void removeFrom(String follower) {
            memberFaultInjector.resumeDns(leader);
          }
        });
  }

  private Fault slowDisk() {
    return new Fault(
        "the leader's disk is slow",
        "SlowLogDisk",
        RESTART_SIDE_EFFECTS,
        new Injection() {
          private final SlowDisk disk = cluster.slowDisk();
          private String leader;
          private PipelinedLoad clients;

          @Override
          public Set<String> inject() throws Exception {
            leader = liveMembers.awaitLeader();
            disk.delay(memberFaultInjector.serverPid(leader), SLOW_MILLIS);
            clients = new PipelinedLoad(() -> liveMembers.addresses().values(), 3);
            return Set.of(leader);
          }

          @Override
          public void heal() {
            disk.delay(memberFaultInjector.serverPid(leader), 0);
            clients.close();
            restart(leader);
          }
        });
  }

  private Fault tooManyConnections() {
    return new Fault(
        "one client opens more connections than it may",
        "ConnectionLimit",
        Set.of("SessionsExpiring"),
        new Injection() {
          private ConnectionFlood connectionFlood;

          @Override
          public Set<String> inject() throws Exception {
            var pod = follower();
            connectionFlood = new ConnectionFlood(address(pod));
            connectionFlood.openLiveSessions(Integer.parseInt(MAX_CONNECTIONS), "127.77.0.1");
            connectionFlood.keepOpeningAbandonedSessions(5, 30_000, () -> "127.77.0.1");
            return Set.of(pod);
          }

          @Override
          public void heal() throws IOException {
            connectionFlood.close();
          }
        });
  }

  private Fault dyingClients() {
    return new Fault(
        "clients die and come back, one after the other",
        "SessionsExpiring",
        Set.of(),
        new Injection() {
          private final AtomicInteger host = new AtomicInteger();
          private ConnectionFlood connectionFlood;

          @Override
          public Set<String> inject() {
            var leader = liveMembers.awaitLeader();
            connectionFlood = new ConnectionFlood(address(leader));
            connectionFlood.keepOpeningAbandonedSessions(
                15, 4000, () -> "127.78.0." + (1 + host.incrementAndGet() % 250));
            return Set.of(leader);
          }

          @Override
          public void heal() throws IOException {
            connectionFlood.close();
          }
        });
  }

  private Fault largeZnode() {
    return new Fault(
        "a client writes and reads a node of 800 KB",
        "OversizeData",
        Set.of(),
        new Injection() {
          private String leader;

          @Override
          public Set<String> inject() throws Exception {
            leader = liveMembers.awaitLeader();
            try (var client = new HeavyClient(() -> List.of(address(leader)))) {
              client.createAndReadLargeZnode(LARGE_ZNODE_BYTES);
            }
            return Set.of(leader);
          }

          // The problem clears automatically some minutes after the last large packet.
          @Override
          public void heal() {}
        });
  }

  private Fault dyingLeaders() {
    return new Fault(
        "leaders die, one after the other",
        "ContainerRestarted",
        Set.of("LeaderFlapping"),
        new Injection() {
          @Override
          public Set<String> inject() {
            var first = liveMembers.awaitLeader();
            killLeader(first);
            var second = liveMembers.awaitLeader();
            killLeader(second);
            return Set.of(first, second);
          }

          private void killLeader(String leader) {
            liveMembers.kill(List.of(leader));
            cluster.await(
                "another leader",
                () ->
                    liveMembers.leader().filter(l -> !l.equals(leader)).isPresent()
                        && liveMembers.areAllVotersSynced());
          }

          @Override
          public void heal() {
            user.awaitReady(ensemble);
          }

          @Override
          public boolean clearsQuickly() {
            return false;
          }
        });
  }
}
