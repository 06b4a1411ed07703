package dev.quorate.cli;

import dev.quorate.cli.bench.BenchScreen;
import dev.quorate.cli.bench.ClusterStatusGate;
import dev.quorate.cli.bench.Workload;
import dev.quorate.cli.cluster.MemberLoad;
import dev.quorate.cli.cluster.ObservedLease;
import dev.quorate.cli.cluster.OperatorHealth;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.cli.cluster.RequestCount;
import dev.quorate.cli.screen.ClusterCheckup;
import dev.quorate.cli.screen.ClusterList;
import dev.quorate.cli.screen.ClusterScreen;
import dev.quorate.cli.screen.DisruptionPreview;
import dev.quorate.cli.screen.DoctorScreen;
import dev.quorate.cli.screen.PlanScreen;
import dev.quorate.cli.screen.RequestRates;
import dev.quorate.cli.screen.TopReport;
import dev.quorate.cli.screen.TopScreen;
import dev.quorate.cli.screen.TreeScreen;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.cli.tree.Subtree;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.zookeeper.fourletter.ClientConnection;
import dev.quorate.zookeeper.znode.ZnodeLookup;
import dev.quorate.zookeeper.znode.ZnodeMetadata;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;

/** Renders every screen that has a golden file, keyed by the file's name. */
final class SampleScreens {
  private static final String ADVISORIES =
      """
      - {id: CVE-1, about: a client can read too much, fixedIn: 3.9.7}
      - {id: CVE-2, about: "a client that may create nodes can stop all members, and no restart helps", fixedIn: 3.9.7}
      """;

  private static final String FORBIDDEN =
      "exec failed: pods is forbidden: User \"eve\" cannot create resource"
          + " \"pods/exec\" in API group \"\" in the namespace \"ns\"";

  private SampleScreens() {}

  static Map<String, List<String>> all() {
    Map<String, List<String>> screens = new TreeMap<>();
    addStatusScreens(screens);
    doctor(screens);
    plan(screens);
    addDisruptionPreviews(screens);
    addTopScreen(screens);
    addTreeScreen(screens);
    addBenchScreens(screens);
    return screens;
  }

  private static void addStatusScreens(Map<String, List<String>> screens) {
    putStatusScreen(screens, "status-ready", ClusterFactsFixture.of("ready").healthy());
    putStatusScreen(
        screens,
        "status-known-defects",
        ClusterFactsFixture.of("ready").healthy().withStatusField("advisories", ADVISORIES));
    putStatusScreen(
        screens,
        "status-applications",
        ClusterFactsFixture.of("ready").healthy().withApplications());
    putStatusScreen(
        screens,
        "status-member-away",
        ClusterFactsFixture.of("one-pod-missing").healthy().withZk2Missing());
    putStatusScreen(
        screens,
        "status-ready-before-a-problem-clears",
        ClusterFactsFixture.of("ready").withZk2Missing().healthy());
    putStatusScreen(
        screens,
        "status-waiting-for-approval",
        ClusterFactsFixture.of("waiting-for-approval").healthy());
    putStatusScreen(
        screens,
        "status-voter-is-added",
        ClusterFactsFixture.of("a-voter-is-added").healthy().withPod("zk-3", 0));
    putStatusScreen(
        screens,
        "status-without-exec",
        ClusterFactsFixture.of("ready")
            .healthy()
            .withUnreachableMember("zk-0", FORBIDDEN)
            .withUnreachableMember("zk-1", FORBIDDEN)
            .withUnreachableMember("zk-2", FORBIDDEN));
    putStatusScreen(
        screens,
        "status-pods-unknown",
        ClusterFactsFixture.of("ready")
            .healthy()
            .withPodsUnknown(
                "Permission denied: pods is forbidden. See"
                    + " docs/reference/cli.md for the required RBAC permissions."));
    putStatusScreen(screens, "status-no-operator", ClusterFactsFixture.withoutStatus());
    putStatusScreen(
        screens,
        "status-other-epoch",
        ClusterFactsFixture.of("ready")
            .healthy()
            .withLiveMember("zk-0", ServerMode.FOLLOWER, 0x200000fffL, 3));
    putStatusScreen(
        screens,
        "status-crash-loop",
        ClusterFactsFixture.of("crash-loop")
            .healthy()
            .withoutPod("zk-2")
            .withPod(
                new PodSummary(
                    "zk-2",
                    Optional.empty(),
                    "CrashLoopBackOff",
                    false,
                    7,
                    "node-a",
                    Optional.empty(),
                    false,
                    false,
                    Optional.empty())));
    screens.put(
        "status-all",
        ClusterList.of(
            List.of(
                ClusterFactsFixture.of("one-pod-missing").withZk2Missing().facts().resource(),
                ClusterFactsFixture.withoutStatus().facts().resource()),
            Set.of(),
            Map.of(),
            true,
            ClusterFactsFixture.NOW,
            ColorMode.PLAIN));
  }

  private static void putStatusScreen(
      Map<String, List<String>> screens, String name, ClusterFactsFixture clusterFactsFixture) {
    screens.put(
        name,
        ClusterScreen.of(
            clusterFactsFixture.facts(), ClusterFactsFixture.ACTIVE_OPERATOR, ColorMode.PLAIN));
  }

  private static Optional<ObservedLease> lease(Duration unchanged) {
    return Optional.of(
        new ObservedLease(
            "quorate-system",
            Optional.of("quorate-6f7d"),
            unchanged,
            Duration.ofSeconds(15),
            Optional.of(ClusterFactsFixture.NOW)));
  }

  private static List<String> doctor(
      ClusterFactsFixture clusterFactsFixture, Probed<Optional<ObservedLease>> lease) {
    var facts = clusterFactsFixture.facts();
    return DoctorScreen.of(
        ClusterCheckup.of(facts, OperatorHealth.of(facts, lease)), ColorMode.PLAIN);
  }

  private static void doctor(Map<String, List<String>> screens) {
    var held = Probed.known(lease(Duration.ofSeconds(1)));
    screens.put("doctor-clear", doctor(ClusterFactsFixture.of("ready").healthy(), held));
    screens.put(
        "doctor-known-defects",
        doctor(
            ClusterFactsFixture.of("ready").healthy().withStatusField("advisories", ADVISORIES),
            held));
    screens.put(
        "doctor-member-away",
        doctor(ClusterFactsFixture.of("one-pod-missing").healthy().withZk2Missing(), held));
    screens.put(
        "doctor-operator-away",
        doctor(
            ClusterFactsFixture.of("ready")
                .healthy()
                .withGeneration(5)
                .withSpecWrittenAt("2026-07-01T12:03:00Z"),
            Probed.known(lease(Duration.ofSeconds(15)))));
    screens.put(
        "doctor-not-examined",
        doctor(ClusterFactsFixture.withoutDiagnosis("ready").healthy(), held));
    screens.put(
        "doctor-lease-unknown",
        doctor(
            ClusterFactsFixture.of("ready").healthy(),
            Probed.unknown(
                "Cannot check whether the operator is running: its Lease quorate in"
                    + " namespace quorate-system cannot be read (leases is forbidden).")));
    screens.put("doctor-never-looked-at", doctor(ClusterFactsFixture.withoutStatus(), held));
  }

  private static void plan(Map<String, List<String>> screens) {
    screens.put("plan-waiting", plan(ClusterFactsFixture.of("waiting-for-approval")));
    screens.put("plan-outdated", plan(ClusterFactsFixture.of("approved-for-another-plan")));
    screens.put("plan-under-way", plan(ClusterFactsFixture.of("approved-plan-under-way")));
    screens.put("plan-none", plan(ClusterFactsFixture.of("ready")));
    screens.put(
        "plan-nothing-ahead",
        plan(ClusterFactsFixture.of("ready").withAnnotation("zookeeper.quorate.dev/plan", "true")));
  }

  private static List<String> plan(ClusterFactsFixture clusterFactsFixture) {
    return PlanScreen.of(clusterFactsFixture.facts(), ColorMode.PLAIN);
  }

  private static void addDisruptionPreviews(Map<String, List<String>> screens) {
    screens.put(
        "restart-all",
        previewOf(ClusterFactsFixture.of("ready").healthy()).describeRollingRestart());
    screens.put(
        "restart-leader",
        previewOf(ClusterFactsFixture.of("ready").healthy()).describeRestart("zk-1"));
    screens.put(
        "restart-alone",
        previewOf(ClusterFactsFixture.of("ready-alone").withPod("zk-0", 0))
            .describeRollingRestart());
    screens.put(
        "replace-follower",
        previewOf(ClusterFactsFixture.of("ready").healthy()).describeReplacement("zk-2"));
  }

  private static DisruptionPreview previewOf(ClusterFactsFixture clusterFactsFixture) {
    return new DisruptionPreview(clusterFactsFixture.facts(), ColorMode.PLAIN);
  }

  private static void addTopScreen(Map<String, List<String>> screens) {
    screens.put(
        "top",
        TopScreen.of(
            TopReport.of(List.of(), new RequestRates(loads(0), loads(2)), 20), ColorMode.PLAIN));
  }

  /**
   * Returns a sample taken this many seconds later. The client with the highest total is not the
   * one with the highest rate.
   */
  private static Map<String, Probed<MemberLoad>> loads(int seconds) {
    Map<String, Probed<MemberLoad>> members = new TreeMap<>();
    members.put(
        "zk-0",
        load(
            seconds,
            Probed.known(
                List.of(
                    new ClientConnection(
                        "10.1.4.17:41234",
                        "0x1000a31c5d20003",
                        "GETD",
                        9_104_411 + 3L * seconds,
                        0,
                        0.31,
                        44,
                        30_000),
                    new ClientConnection(
                        "10.1.4.18:52100", "0x1000a31c5d20004", "PING", 312, 0, 0, 1, 30_000)))));
    members.put(
        "zk-1",
        load(
            seconds,
            Probed.known(
                List.of(
                    new ClientConnection(
                        "10.1.7.2:33010",
                        "0x2000a31c6110000",
                        "SETD",
                        120_553 + 840L * seconds,
                        7,
                        4.5,
                        610,
                        30_000)))));
    members.put("zk-2", load(seconds, Probed.unknown("its admin server does not answer")));
    return members;
  }

  private static void addTreeScreen(Map<String, List<String>> screens) {
    var root =
        subtree(
            "/",
            new ZnodeMetadata(0, 0, 4, 0),
            0,
            subtree(
                "brokers",
                new ZnodeMetadata(0, 0, 2, 0),
                0,
                subtree("ids", new ZnodeMetadata(0, 0, 3, 0), 0),
                subtree("topics", new ZnodeMetadata(0, 14, 1204, 0), 0)),
            subtree("controller", new ZnodeMetadata(0x1000a31c5d20003L, 54, 0, 0), 0),
            subtree(
                "locks",
                new ZnodeMetadata(0, 0, 31, 0),
                30,
                subtree("lock-0000000001", new ZnodeMetadata(0x2000a31c6110000L, 0, 0, 0), 0)),
            new Subtree("secrets", new ZnodeLookup.Denied(), List.of(), 0));
    screens.put("tree", TreeScreen.of(root, ColorMode.PLAIN));
  }

  private static void addBenchScreens(Map<String, List<String>> screens) {
    var defaultWorkload = new Workload(30, 4, 100, 80, 128, 32);
    screens.put(
        "bench-beginning",
        BenchScreen.formatStartMessage(defaultWorkload, "/quorate-bench/5f0c9a1e"));
    screens.put("bench", BenchReportFixture.of(defaultWorkload).screen());
    screens.put(
        "bench-stopped",
        BenchReportFixture.of(defaultWorkload)
            .stoppedAfter(
                11.6, "zk-2: KeeperErrorCode = ConnectionLoss for /quorate-bench/5f0c9a1e/7")
            .stoppedAfter(11.6, "zk-2: no response to mntr: refused")
            .screen());
    screens.put(
        "bench-queue",
        BenchReportFixture.of(new Workload(5, 1, 400, 80, 4096, 32)).withSlowResponses().screen());
    screens.put(
        "bench-left",
        BenchReportFixture.of(new Workload(2, 1, 10, 100, 128, 1))
            .stoppedAfter(0, "interrupted")
            .withLeftover(
                "Could not delete /quorate-bench/5f0c9a1e (zk-0: no session within 5000 ms).")
            .screen());
    screens.put(
        "bench-refused",
        BenchScreen.formatBlockers(
                new CommandHints("ns", "zk"),
                ClusterStatusGate.findBlockers(
                    ClusterFactsFixture.of("one-pod-missing").healthy().withZk2Missing().facts(),
                    new OperatorHealth(List.of(), List.of())))
            .lines()
            .toList());
  }

  private static Subtree subtree(
      String name, ZnodeMetadata metadata, int omittedChildren, Subtree... children) {
    return new Subtree(
        name, new ZnodeLookup.Found(metadata, List.of()), List.of(children), omittedChildren);
  }

  private static Probed<MemberLoad> load(int seconds, Probed<List<ClientConnection>> clients) {
    return Probed.known(
        new MemberLoad(
            OptionalLong.of(41),
            OptionalLong.of(118),
            OptionalLong.of(2300),
            OptionalLong.of(97),
            OptionalLong.of(10_412),
            OptionalLong.of(0),
            clients,
            Probed.known(
                new RequestCount(
                    clients.ifKnown().orElse(List.of()).stream()
                        .mapToLong(ClientConnection::received)
                        .sum(),
                    0,
                    Duration.ofSeconds(seconds).toNanos())),
            Duration.ofSeconds(seconds).toNanos()));
  }
}
