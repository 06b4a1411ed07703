package dev.quorate.ensemble.monitor;

import dev.quorate.ensemble.diagnosis.client.ClientTracker;
import dev.quorate.ensemble.diagnosis.client.MissingClient;
import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.ensemble.diagnosis.sample.MemberSample;
import dev.quorate.ensemble.diagnosis.sample.PastSample;
import dev.quorate.ensemble.state.ClientPod;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.ServerFacts.Load;
import dev.quorate.model.quorum.HostName;
import dev.quorate.model.quorum.MemberId;
import java.net.InetAddress;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Tracks which clients are connected to one ensemble, in order to report clients that have not
 * reconnected after an interruption, such as an election or a member's restart. Members are queried
 * only when their sessions may have changed, and Kubernetes only for the addresses of missing
 * clients, so nothing is queried in steady state.
 */
final class MissingClientTracker {
  /** Reporting more clients would add no information. */
  private static final int MAX_REPORTED = 20;

  /** A member's log lags by up to ten seconds, so it is read a second time after a change. */
  private static final int READS_PER_CHANGE = 2;

  private static final Duration POD_CACHE_TTL = Duration.ofMinutes(1);
  private static final double DEFAULT_MAX_SESSION_TIMEOUT_MILLIS = 40_000;

  private final Sampler.DataSources sources;
  private final Map<MemberId, CachedSessions> sessionsByMember = new HashMap<>();
  private final Map<String, CachedPod> pods = new HashMap<>();
  private final Map<MemberId, MemberSample> lastServing = new HashMap<>();
  private OptionalLong lastEpoch = OptionalLong.empty();
  private ClientTracker baseline = ClientTracker.EMPTY;
  private List<MissingClient> missing = List.of();

  /**
   * The sessions that a member last reported.
   *
   * @param changeMarkers values that change whenever the member's clients may have changed
   * @param reads how often the member has been queried since these values changed
   */
  private record CachedSessions(
      List<Object> changeMarkers, int reads, Optional<Map<String, Integer>> sessions) {}

  private record CachedPod(Instant fetchedAt, Optional<ClientPod> pod) {}

  MissingClientTracker(Sampler.DataSources sources) {
    this.sources = sources;
  }

  /**
   * Processes a sample and returns the missing clients. Returns the previous result while they
   * cannot be determined.
   */
  List<MissingClient> update(EnsembleSample sample) {
    if (sample.members().values().stream().anyMatch(this::hasExpiredSessions)) {
      baseline = baseline.withExpiry(sample.at());
    }
    boolean areExpiriesCounted = hasSameCountingLeader(sample) && !hadLocalSessions();
    if (detectInterruption(sample)) {
      baseline =
          areExpiriesCounted
              ? baseline.withFollowerRestart(sample.at())
              : baseline.withInterruption(sample.at());
    }
    takeSnapshot(sample)
        .ifPresent(snapshot -> {
          baseline = baseline.next(snapshot);
          missing = identifyMissingClients(sample, snapshot);
        });
    return missing;
  }

  private Optional<ClientTracker.SessionSample> takeSnapshot(EnsembleSample sample) {
    var serving =
        sample.members().values().stream().filter(member -> load(member).isPresent()).toList();
    var sessions =
        Load.totalSessions(serving.stream().map(member -> load(member).orElseThrow()).toList());
    if (!sample.quorum().canCommitWrites() || sessions.isEmpty()) {
      return Optional.empty();
    }
    sessionsByMember.keySet().retainAll(serving.stream().map(MemberSample::id).toList());
    var sessionsPerMember =
        serving.stream()
            .map(member -> sessionsByAddress(sample, member, sessions.getAsLong()))
            .toList();
    long connections =
        serving.stream().mapToLong(member -> load(member).orElseThrow().connections()).sum();
    double maxSessionTimeout =
        serving.getFirst().setting("maxSessionTimeout").orElse(DEFAULT_MAX_SESSION_TIMEOUT_MILLIS);
    return sessionsPerMember.stream().anyMatch(Optional::isEmpty)
        ? Optional.empty()
        : Optional.of(
            new ClientTracker.SessionSample(
                sample.at(),
                mergeSessions(sessionsPerMember, memberIps(sample)),
                sessions.getAsLong(),
                connections >= sessions.getAsLong(),
                Duration.ofMillis((long) maxSessionTimeout)));
  }

  private static Optional<Load> load(MemberSample member) {
    return member.serving().flatMap(serving -> serving.load().ifKnown());
  }

  /** Ignores loopback addresses and those of members: people who use a port-forward or the CLI. */
  private static Map<String, Integer> mergeSessions(
      List<Optional<Map<String, Integer>>> sessionsPerMember, List<InetAddress> memberIps) {
    return sessionsPerMember.stream()
        .flatMap(list -> list.orElseThrow().entrySet().stream())
        .filter(entry ->
            HostName.isIpAddress(entry.getKey())
                && !InetAddress.ofLiteral(entry.getKey()).isLoopbackAddress())
        .filter(entry -> !memberIps.contains(InetAddress.ofLiteral(entry.getKey())))
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Integer::sum));
  }

  private static List<InetAddress> memberIps(EnsembleSample sample) {
    return sample.members().values().stream()
        .flatMap(member -> member.observed().pod().flatMap(PodFacts::ip).stream())
        .filter(HostName::isIpAddress)
        .map(InetAddress::ofLiteral)
        .toList();
  }

  private Optional<Map<String, Integer>> sessionsByAddress(
      EnsembleSample sample, MemberSample member, long sessions) {
    if (sessions == 0 || load(member).orElseThrow().connections() == 0) {
      sessionsByMember.remove(member.id());
      return Optional.of(Map.of());
    }
    var pod = member.observed().pod().orElseThrow();
    List<Object> changeMarkers =
        List.of(
            pod.uid(),
            pod.process().restarts(),
            member.metric(DiagnosticMetric.CONNECTION_REQUESTS),
            sessions);
    var last = sessionsByMember.get(member.id());
    int reads = last != null && last.changeMarkers().equals(changeMarkers) ? last.reads() : 0;
    if (reads < READS_PER_CHANGE) {
      var result =
          sources.clientSessions().apply(sample.context().resourceNames().namespace(), pod);
      sessionsByMember.put(member.id(), new CachedSessions(changeMarkers, reads + 1, result));
    }
    return sessionsByMember.get(member.id()).sessions();
  }

  private List<MissingClient> identifyMissingClients(
      EnsembleSample sample, ClientTracker.SessionSample snapshot) {
    var candidates = baseline.missingClients();
    pods.keySet().retainAll(candidates.keySet());
    List<MissingClient> missingClients = new ArrayList<>();
    Set<String> ended = new HashSet<>();
    for (var address : candidates.keySet().stream().limit(MAX_REPORTED).toList()) {
      var client = candidates.get(address);
      var found = findPod(address, snapshot.at());
      var pod = found.filter(candidate -> !candidate.hostNetwork());
      // The client's pod is gone if its address is unused, or belongs to a pod that started later.
      boolean gone =
          found.isEmpty()
              ? isInPodNetwork(address, sample)
              : pod.filter(candidate -> candidate.started().isAfter(client.lastCompleteAt()))
                  .isPresent();
      boolean moved = pod.isEmpty() && snapshot.sessions() >= client.ensembleSessions();
      if (gone || moved) {
        ended.add(address);
      } else {
        missingClients.add(
            new MissingClient(address, client.usualSessions(), client.currentSessions(), pod));
      }
    }
    baseline = baseline.without(ended);
    return List.copyOf(missingClients);
  }

  private Optional<ClientPod> findPod(String address, Instant now) {
    var cached = pods.get(address);
    if (cached == null || cached.fetchedAt().plus(POD_CACHE_TTL).isBefore(now)) {
      var last = cached == null ? Optional.<ClientPod>empty() : cached.pod();
      pods.put(
          address, new CachedPod(now, sources.clientPods().apply(address).ifKnown().orElse(last)));
    }
    return pods.get(address).pod();
  }

  /**
   * The operator does not know the pod CIDR. An address counts as a pod IP if it has the same
   * prefix as a member's IP. The first two addresses of a node's range are not pod IPs: they belong
   * to the node's tunnel and bridge, from which processes on the node connect.
   */
  private static boolean isInPodNetwork(String address, EnsembleSample sample) {
    byte[] bytes = InetAddress.ofLiteral(address).getAddress();
    int prefix = bytes.length == Integer.BYTES ? 2 : 6;
    boolean belongsToNode = Byte.toUnsignedInt(bytes[bytes.length - 1]) <= 1;
    return !belongsToNode
        && memberIps(sample).stream()
            .map(InetAddress::getAddress)
            .anyMatch(other ->
                other.length == bytes.length && Arrays.equals(bytes, 0, prefix, other, 0, prefix));
  }

  /**
   * Returns whether the sample shows that clients were disconnected involuntarily: there was an
   * election, or a member stopped serving. A query that times out shows neither of these, so the
   * sample is compared with each member's last answer, which this method records.
   */
  private boolean detectInterruption(EnsembleSample now) {
    boolean interrupted =
        lastServing
            .values()
            .removeIf(earlier -> hasLostClients(earlier, now.members().get(earlier.id())));
    now.members().values().stream()
        .filter(member -> member.serving().isPresent())
        .forEach(member -> lastServing.put(member.id(), member));
    var epoch = PastSample.leaderEpoch(now);
    if (epoch.isPresent()) {
      interrupted |= lastEpoch.isPresent() && !lastEpoch.equals(epoch);
      lastEpoch = epoch;
    }
    return interrupted;
  }

  private static boolean hasLostClients(MemberSample earlier, MemberSample now) {
    return now == null
        || !now.mayBeRunning()
        || now.observed().isElecting()
        || !earlier.podUid().equals(now.podUid())
        || earlier.restarts() != now.restarts();
  }

  private boolean hasSameCountingLeader(EnsembleSample now) {
    return lastEpoch.equals(PastSample.leaderEpoch(now))
        && now.leader()
            .filter(leader -> leader.metric(DiagnosticMetric.SESSIONS_EXPIRED).isPresent())
            .isPresent();
  }

  /** A local session ends with its member's process, and the leader counts no expiry for it. */
  private boolean hadLocalSessions() {
    return lastServing.values().stream()
        .flatMap(member -> load(member).stream())
        .anyMatch(load -> load.localSessions() > 0);
  }

  private boolean hasExpiredSessions(MemberSample now) {
    var earlier = lastServing.get(now.id());
    return earlier != null
        && now.metrics().increaseOf(DiagnosticMetric.SESSIONS_EXPIRED, earlier.metrics()).orElse(0)
            > 0;
  }
}
