package dev.quorate.scenario;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.MemberModes;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import io.fabric8.kubernetes.api.model.ContainerStatus;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.admin.ZooKeeperAdmin;

/**
 * Queries the real state of the members of one ensemble in the client's namespace, independently of
 * the status. It works in any cluster whose pod addresses this machine can reach.
 */
public class MemberQueries {
  static final String NAMESPACE = "default";
  private static final int SESSION_MILLIS = 10_000;

  private final KubernetesClient client;
  private final String ensemble;

  public MemberQueries(KubernetesClient client, String ensemble) {
    this.client = client;
    this.ensemble = ensemble;
  }

  public List<Pod> listPods() {
    return client.pods().withLabel(Labels.CLUSTER, ensemble).list().getItems();
  }

  /** Returns the names of the existing pods. */
  public List<String> pods() {
    return listPods().stream().map(p -> p.getMetadata().getName()).sorted().toList();
  }

  /** Returns the IP addresses by pod name, for the pods that have one. */
  public SortedMap<String, String> addresses() {
    SortedMap<String, String> addresses = new TreeMap<>();
    for (var pod : listPods()) {
      if (pod.getStatus() != null && pod.getStatus().getPodIP() != null) {
        addresses.put(pod.getMetadata().getName(), pod.getStatus().getPodIP());
      }
    }
    return addresses;
  }

  /** Returns an unauthenticated session with one of the members. */
  public ZooKeeperAdmin connect() throws IOException {
    var servers =
        addresses().values().stream()
            .map(address -> address + ":" + ServerLine.CLIENT_PORT)
            .collect(Collectors.joining(","));
    var session = new ZooKeeperAdmin(servers, SESSION_MILLIS, _ -> {});
    Eventually.holds(
        "session with " + servers, () -> session.getState() == ZooKeeper.States.CONNECTED);
    return session;
  }

  /**
   * Returns the mode that the member reports, for example leader, follower, or {@value
   * MemberModes#NONE}.
   */
  public String mode(String pod) {
    return Optional.ofNullable(addresses().get(pod))
        .map(MemberModes::modeAt)
        .orElse(MemberModes.NONE);
  }

  /** Returns the modes of all members, sorted by pod name. */
  public List<String> modes() {
    return addresses().values().stream().map(MemberModes::modeAt).toList();
  }

  /** Whether every existing member serves clients. */
  public boolean allServe() {
    return !modes().contains(MemberModes.NONE);
  }

  /** Returns the current leader. Also empty if the leader does not respond in time. */
  public Optional<String> leader() {
    return pods().stream().filter(p -> mode(p).equals("leader")).findFirst();
  }

  /** Waits until there is a leader and returns it. */
  public String awaitLeader() {
    return Eventually.awaitPresent("a leader", this::leader);
  }

  /** Waits until every existing member is serving and returns the followers. */
  public List<String> followers() {
    return awaitModes().entrySet().stream()
        .filter(member -> member.getValue().equals("follower"))
        .map(Map.Entry::getKey)
        .toList();
  }

  private SortedMap<String, String> awaitModes() {
    return Eventually.awaitPresent(
        "what every member is",
        () -> {
          SortedMap<String, String> modes = new TreeMap<>();
          pods().forEach(pod -> modes.put(pod, mode(pod)));
          return Optional.of(modes).filter(m -> !m.containsValue(MemberModes.NONE));
        });
  }

  /** Returns the pods in the order of a rolling restart. */
  public List<String> followersThenLeader() {
    List<String> order = new ArrayList<>(followers());
    order.add(awaitLeader());
    return order;
  }

  /** Waits for a leader and returns its epoch. Every election starts a new epoch. */
  public long epoch() {
    return Eventually.awaitPresent(
        "a leader that tells its epoch",
        () ->
            leader()
                .map(pod -> MemberModes.epoch(addresses().get(pod)))
                .filter(epoch -> epoch > 0));
  }

  /**
   * Waits for a leader among members that do not have the operator's labels yet, and returns its
   * epoch.
   */
  public long epochOf(Map<String, String> addressesByPod) {
    return Eventually.awaitPresent(
        "a leader that tells its epoch",
        () ->
            addressesByPod.values().stream()
                .filter(address -> MemberModes.modeAt(address).equals("leader"))
                .map(MemberModes::epoch)
                .filter(epoch -> epoch > 0)
                .findFirst());
  }

  /**
   * Whether a member leads in a later epoch than the given one. It may be the previous leader, if
   * that returned quickly.
   */
  public boolean hasLeaderAfterEpoch(long epoch) {
    return leader().filter(pod -> MemberModes.epoch(addresses().get(pod)) > epoch).isPresent();
  }

  /**
   * Returns the IDs of the voters in the leader's committed configuration, or an empty list if
   * there is no leader.
   */
  public List<Integer> voters() {
    return leader()
        .map(pod -> MemberModes.query(addresses().get(pod), FourLetterCommand.CONF))
        .map(MemberQueries::parseVoters)
        .orElse(List.of());
  }

  private static List<Integer> parseVoters(String conf) {
    return conf.lines()
        .filter(line -> line.matches("server\\.\\d+=.*:participant(;.*)?"))
        .map(line -> Integer.valueOf(line.replaceAll("server\\.(\\d+)=.*", "$1")))
        .toList();
  }

  /**
   * Returns how many committed voters the leader does not count as synced, or 0 if there is no
   * leader.
   */
  public int unsyncedVoters() {
    return leader().map(pod -> addresses().get(pod)).map(MemberQueries::unsyncedVoters).orElse(0);
  }

  /** Returns the number of sessions in the whole ensemble, or -1 if there is no leader. */
  public int sessionCount() {
    return leaderCounter("zk_global_sessions");
  }

  /** Returns the number of ephemeral znodes, or -1 if there is no leader. */
  public int ephemeralCount() {
    return leaderCounter("zk_ephemerals_count");
  }

  private int leaderCounter(String name) {
    return leader().map(pod -> mntrValue(pod, name)).orElse(OptionalDouble.empty()).stream()
        .mapToInt(number -> (int) number)
        .findFirst()
        .orElse(-1);
  }

  /** Returns a value from the member's {@code mntr} response, or empty if it is missing. */
  public OptionalDouble mntrValue(String pod, String name) {
    return MemberModes.query(addresses().get(pod), FourLetterCommand.MNTR)
        .lines()
        .filter(line -> line.startsWith(name + "\t"))
        .mapToDouble(line -> Double.parseDouble(line.substring(line.indexOf('\t'))))
        .findFirst();
  }

  private static int unsyncedVoters(String leader) {
    // With this order of requests, a voter that joins between them counts as unsynced, and no
    // unsynced voter is overlooked.
    var synced =
        MemberModes.query(leader, FourLetterCommand.MNTR)
            .lines()
            .filter(line -> line.startsWith("zk_synced_followers\t"))
            .map(line -> (int) Double.parseDouble(line.substring(line.indexOf('\t'))))
            .findFirst();
    var voters = parseVoters(MemberModes.query(leader, FourLetterCommand.CONF)).size();
    return synced.filter(_ -> voters > 0).map(followers -> voters - 1 - followers).orElse(0);
  }

  /** Whether the kubelet reports every pod as ready. */
  public boolean podsAreReady() {
    return listPods().stream().allMatch(Readiness::isPodReady);
  }

  /** Whether there is a leader that counts every committed voter as synced. */
  public boolean areAllVotersSynced() {
    // The leader also counts a log pod as a follower.
    return leader().isPresent() && unsyncedVoters() <= 0;
  }

  /**
   * Returns the version of the leader's committed configuration, or empty if there is no leader.
   */
  public Optional<String> configVersion() {
    return leader()
        .map(pod -> MemberModes.query(addresses().get(pod), FourLetterCommand.CONF))
        .flatMap(conf -> conf.lines().filter(line -> line.startsWith("version=")).findFirst());
  }

  /** Waits for a leader and returns the version of its committed configuration. */
  public String awaitConfigVersion() {
    return Eventually.awaitPresent("a committed configuration", this::configVersion);
  }

  /** Returns the total number of container restarts of all members. */
  public int restarts() {
    return listPods().stream()
        .flatMap(p -> p.getStatus().getContainerStatuses().stream())
        .mapToInt(ContainerStatus::getRestartCount)
        .sum();
  }

  /** Returns the pod UIDs, which change when a pod is replaced. */
  public List<String> uids() {
    return listPods().stream().map(p -> p.getMetadata().getUid()).sorted().toList();
  }
}
