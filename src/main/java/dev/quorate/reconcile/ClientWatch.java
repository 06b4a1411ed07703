package dev.quorate.reconcile;

import dev.quorate.diagnosis.client.MissingClient;
import dev.quorate.diagnosis.client.UsualClients;
import dev.quorate.diagnosis.sample.EnsembleSample;
import dev.quorate.diagnosis.sample.Figure;
import dev.quorate.diagnosis.sample.MemberSample;
import dev.quorate.facts.ClientPod;
import dev.quorate.facts.PodFacts;
import dev.quorate.facts.ServerFacts.Load;
import dev.quorate.model.HostName;
import dev.quorate.model.MemberId;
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
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Follows who is connected to one ensemble. Members are asked only when sessions have come or gone,
 * and Kubernetes only about addresses that are missing; so at rest nobody is.
 */
final class ClientWatch {
  /** More of them name nothing that the first ones do not. */
  private static final int MOST_NAMED = 20;

  /** A member's log is up to ten seconds behind, so it is read once more after a change. */
  private static final int READS = 2;

  private static final Duration POD_HOLDS = Duration.ofMinutes(1);
  private static final double USUAL_TIMEOUT_MILLIS = 40_000;

  private final Sampler.Questions questions;
  private final Map<MemberId, Told> told = new HashMap<>();
  private final Map<String, Found> pods = new HashMap<>();
  private Optional<EnsembleSample> previous = Optional.empty();
  private UsualClients usual = UsualClients.NOBODY;
  private List<MissingClient> missing = List.of();

  /**
   * What a member has told last.
   *
   * @param marks change whenever its clients may have
   * @param reads how often it was asked since they did
   */
  private record Told(List<Object> marks, int reads, Optional<Map<String, Integer>> sessions) {}

  private record Found(Instant at, Optional<ClientPod> pod) {}

  ClientWatch(Sampler.Questions questions) {
    this.questions = questions;
  }

  /** Who is missing after one more sample; the same as before while that cannot be known. */
  List<MissingClient> next(EnsembleSample sample) {
    if (previous.filter(before -> Interruption.isBetween(before, sample)).isPresent()) {
      usual = usual.interruptedAt(sample.at());
    }
    previous = Optional.of(sample);
    look(sample)
        .ifPresent(look -> {
          usual = usual.next(look);
          missing = named(sample, look);
        });
    return missing;
  }

  private Optional<UsualClients.Look> look(EnsembleSample sample) {
    var serving =
        sample.members().values().stream().filter(member -> load(member).isPresent()).toList();
    var sessions =
        Load.allSessions(serving.stream().map(member -> load(member).orElseThrow()).toList());
    if (!sample.quorum().commits() || sessions.isEmpty()) {
      return Optional.empty();
    }
    told.keySet().retainAll(serving.stream().map(MemberSample::id).toList());
    var lists =
        serving.stream().map(member -> sessions(sample, member, sessions.getAsLong())).toList();
    long connections =
        serving.stream().mapToLong(member -> load(member).orElseThrow().connections()).sum();
    double longest = serving.getFirst().setting("maxSessionTimeout").orElse(USUAL_TIMEOUT_MILLIS);
    return lists.stream().anyMatch(Optional::isEmpty)
        ? Optional.empty()
        : Optional.of(
            new UsualClients.Look(
                sample.at(),
                together(lists),
                sessions.getAsLong(),
                connections >= sessions.getAsLong(),
                Duration.ofMillis((long) longest)));
  }

  private static Optional<Load> load(MemberSample member) {
    return member.serving().flatMap(serving -> serving.load().ifKnown());
  }

  /** Those of a member's own pod are people who have come through a tunnel. */
  private static Map<String, Integer> together(List<Optional<Map<String, Integer>>> lists) {
    return lists.stream()
        .flatMap(list -> list.orElseThrow().entrySet().stream())
        .filter(entry ->
            HostName.isAddress(entry.getKey())
                && !InetAddress.ofLiteral(entry.getKey()).isLoopbackAddress())
        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue, Integer::sum));
  }

  private Optional<Map<String, Integer>> sessions(
      EnsembleSample sample, MemberSample member, long sessions) {
    if (sessions == 0 || load(member).orElseThrow().connections() == 0) {
      told.remove(member.id());
      return Optional.of(Map.of());
    }
    var pod = member.seen().pod().orElseThrow();
    List<Object> marks =
        List.of(pod.uid(), pod.restarts(), member.figure(Figure.CONNECTION_REQUESTS), sessions);
    var before =
        Optional.ofNullable(told.get(member.id())).filter(last -> last.marks().equals(marks));
    int reads = before.map(Told::reads).orElse(0);
    if (reads < READS) {
      var answer = questions.clients().apply(sample.setup().names().namespace(), pod);
      told.put(member.id(), new Told(marks, reads + 1, answer));
    }
    return told.get(member.id()).sessions();
  }

  private List<MissingClient> named(EnsembleSample sample, UsualClients.Look look) {
    var all = usual.missing();
    pods.keySet().retainAll(all.keySet());
    List<MissingClient> named = new ArrayList<>();
    Set<String> ended = new HashSet<>();
    for (var address : all.keySet().stream().limit(MOST_NAMED).toList()) {
      var client = all.get(address);
      var found = pod(address, look.at());
      var pod = found.filter(one -> !one.hostNetwork());
      // The client's pod is gone if its address is unused, or belongs to a pod that started later.
      boolean gone =
          found.isEmpty()
              ? isOfPods(address, sample)
              : pod.filter(one -> one.started().isAfter(client.complete())).isPresent();
      boolean moved = pod.isEmpty() && look.sessions() >= client.sessions();
      if (gone || moved) {
        ended.add(address);
      } else {
        named.add(new MissingClient(address, client.usual(), client.now(), pod));
      }
    }
    usual = usual.without(ended);
    return List.copyOf(named);
  }

  private Optional<ClientPod> pod(String address, Instant now) {
    var known = pods.get(address);
    if (known == null || known.at().plus(POD_HOLDS).isBefore(now)) {
      var last = known == null ? Optional.<ClientPod>empty() : known.pod();
      pods.put(address, new Found(now, questions.pods().apply(address).ifKnown().orElse(last)));
    }
    return pods.get(address).pod();
  }

  /**
   * Nobody tells the operator the pods' network: an address is taken for one that begins as a
   * member's.
   */
  private static boolean isOfPods(String address, EnsembleSample sample) {
    byte[] own = InetAddress.ofLiteral(address).getAddress();
    int prefix = own.length == Integer.BYTES ? 2 : 6;
    return sample.members().values().stream()
        .flatMap(member -> member.seen().pod().flatMap(PodFacts::ip).stream())
        .map(ip -> InetAddress.ofLiteral(ip).getAddress())
        .anyMatch(
            other -> other.length == own.length && Arrays.equals(own, 0, prefix, other, 0, prefix));
  }
}
