package dev.quorate.bench;

import dev.quorate.scenario.load.ClientLoad;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Where the time of a rolling restart goes, under clients, with the operator that is installed in
 * the cluster of the present {@code KUBECONFIG}: by a watch of the pods, and by the members' logs.
 * Node and benchmark need the same clock. Several namespaces take turns.
 */
final class TimelineBench implements Benchmark {
  private static final int RUNS = 5;
  private static final List<String> NAMESPACES =
      List.of(
          System.getProperty("quorate.bench.namespaces", InstalledNode.USUAL_NAMESPACE)
              .split(",", -1));
  private static final String ENSEMBLE = "zk";

  /** Lines of a member's log, and the step that ends with each. */
  private static final List<Map.Entry<String, String>> START =
      List.of(
          Map.entry("quorate: ", "pod exists → the script has decided"),
          Map.entry("quorate: starting ZooKeeper", "→ it starts the server"),
          Map.entry("Reading configuration from", "→ first line of the JVM"),
          Map.entry("Snapshot loaded", "→ metrics are served, data are loaded"),
          Map.entry("QuorumPeer - LOOKING", "→ looks for the leader"),
          Map.entry("following - broadcast", "→ follows"));

  private static final List<Map.Entry<String, String>> ELECTION =
      List.of(
          Map.entry(
              "Exception when following the leader",
              "the leader is evicted → its successor notices"),
          Map.entry("QuorumPeer - LOOKING", "→ looks for a leader"),
          Map.entry("QuorumPeer - LEADING", "→ is elected"),
          Map.entry("leading - broadcast", "→ serves"));

  /** When a watch first told that of a pod. */
  private enum News {
    EXISTS,
    READY,
    EVICTED
  }

  private final Map<String, Instant> told = new ConcurrentHashMap<>();
  private final Map<String, Map<String, List<Duration>>> steps = new LinkedHashMap<>();
  private int writes;

  @Override
  public void measure(Table table) {
    InstalledNode.measure(table, NAMESPACES, this::rolls);
    steps.forEach((step, namespaces) ->
        namespaces.forEach(
            (namespace, times) -> table.add(step + " (" + namespace + ")", Samples.millis(times))));
    table.note("Of %d acknowledged writes none was lost, nor was a session.".formatted(writes));
  }

  private void rolls(List<InstalledNode> nodes) {
    for (var node : nodes) {
      node.apply(ENSEMBLE);
      node.awaitReady(ENSEMBLE, members -> members.size() == 3);
    }
    // The first one waits for clients that may remember addresses from before names lasted.
    nodes.forEach(this::underLoad);
    steps.clear();
    for (int i = 0; i < RUNS; i++) {
      nodes.forEach(this::underLoad);
    }
    nodes.forEach(node -> node.delete(ENSEMBLE));
  }

  private void underLoad(InstalledNode node) {
    var addresses = node.addresses(ENSEMBLE);
    try (var _ = node.pods(ENSEMBLE).inform(InstalledNode.onChange(this::note));
        var load = ClientLoad.on(() -> addresses);
        var eager = new EagerWriter(List.copyOf(addresses.values()));
        var byMembers = new Sequencers(List.copyOf(addresses.values()));
        var byService = new Sequencers(List.of(node.clientAddress(ENSEMBLE)))) {
      Until.holds("clients are at work", () -> load.acknowledged() > 50);
      var begin = Instant.now();
      new Roll(node).measure();
      add(node, "longest time without a write, Java clients", load.longestWriteGap(begin));
      add(node, "the same, a client that never pauses", eager.longestGap(begin));
      add(node, "longest pause of a Java client that lists members", byMembers.longestPause(begin));
      add(node, "the same, with the Service for clients alone", byService.longestPause(begin));
      byMembers.settle();
      byService.settle();
      var account = load.settle();
      account.assertKept();
      writes += account.acknowledged();
    } catch (Exception e) {
      throw new IllegalStateException(e);
    }
  }

  private void note(Pod pod) {
    var now = Instant.now();
    told.putIfAbsent(key(News.EXISTS, pod), now);
    if (Readiness.isPodReady(pod)) {
      told.putIfAbsent(key(News.READY, pod), now);
    }
    if (pod.isMarkedForDeletion()) {
      told.putIfAbsent(key(News.EVICTED, pod), now);
    }
  }

  private static String key(News news, Pod pod) {
    return news + " " + pod.getMetadata().getUid();
  }

  private Instant time(News news, Pod pod) {
    Until.holds("the watch tells it", () -> told.containsKey(key(news, pod)));
    return told.get(key(news, pod));
  }

  private static String name(Pod pod) {
    return pod.getMetadata().getName();
  }

  private void add(InstalledNode node, String step, Duration time) {
    steps
        .computeIfAbsent(step, _ -> new LinkedHashMap<>())
        .computeIfAbsent(node.namespace(), _ -> new ArrayList<>())
        .add(time);
  }

  /** One rolling restart. */
  private final class Roll {
    private final InstalledNode node;

    Roll(InstalledNode node) {
      this.node = node;
    }

    void measure() {
      var before = node.pods(ENSEMBLE).list().getItems();
      var begin = Instant.now();
      var whole = node.restart(ENSEMBLE);
      var inOrder =
          before.stream().sorted(Comparator.comparing(pod -> time(News.EVICTED, pod))).toList();
      add("the command → a follower is evicted", begin, time(News.EVICTED, inOrder.getFirst()));
      Instant ready = null;
      for (Pod former : inOrder) {
        var pod =
            node.pods(ENSEMBLE).list().getItems().stream()
                .filter(p -> name(p).equals(name(former)))
                .findFirst()
                .orElseThrow();
        add("evicted → the next pod exists", time(News.EVICTED, former), time(News.EXISTS, pod));
        var follows = follow(START, node.log(name(pod)), time(News.EXISTS, pod));
        add("→ the pod is ready", follows, time(News.READY, pod));
        if (ready != null) {
          add(
              former.equals(inOrder.getLast())
                  ? "→ the leader is evicted"
                  : "→ the second follower is evicted",
              ready,
              time(News.EVICTED, former));
        }
        ready = time(News.READY, pod);
      }
      add("the last pod is ready → the ensemble is", ready, begin.plus(whole));
      follow(ELECTION, node.log(node.leader(ENSEMBLE)), time(News.EVICTED, inOrder.getLast()));
      add("the whole roll", begin, begin.plus(whole));
    }

    /** Returns the end of the last step. */
    private Instant follow(List<Map.Entry<String, String>> marks, List<String> log, Instant begin) {
      var last = begin;
      for (var mark : marks) {
        var from = last;
        last =
            log.stream()
                .filter(line -> line.contains(mark.getKey()))
                .map(line -> Instant.parse(line.substring(0, line.indexOf(' '))))
                .filter(time -> !time.isBefore(from))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no line with " + mark.getKey()));
        add(mark.getValue(), from, last);
      }
      return last;
    }

    private void add(String step, Instant from, Instant to) {
      TimelineBench.this.add(node, step, Duration.between(from, to));
    }
  }
}
