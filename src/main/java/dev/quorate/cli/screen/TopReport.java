package dev.quorate.cli.screen;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.quorate.cli.cluster.ClientSurvey;
import dev.quorate.cli.cluster.MemberLoad;
import dev.quorate.cli.cluster.PodSummary;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.zookeeper.fourletter.ClientConnection;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalLong;

/**
 * The result of the {@code top} command, and its document for scripts. An unknown number is null.
 *
 * @param clients the busiest connections first
 * @param truncated whether the limit has left out connections
 * @param unknown what could not be read, and why
 */
public record TopReport(
    List<Member> members, List<Client> clients, boolean truncated, List<String> unknown) {
  /** Sorts the clients by their current request rate, then by their total number of requests. */
  private static final Comparator<Client> BUSIEST_FIRST =
      Comparator.comparingDouble(
              (Client c) -> c.requestsPerSecond() == null ? 0 : c.requestsPerSecond())
          .thenComparingLong(c -> c.connection().received())
          .reversed()
          .thenComparing(c -> c.connection().address());

  /** The totals of one member. */
  public record Member(
      String name,
      Double requestsPerSecond,
      Long connections,
      Long sessions,
      Long watches,
      Long ephemerals,
      Long znodes,
      Long outstanding) {
    static Member withUnknownLoad(String name) {
      return new Member(
          name,
          /* requestsPerSecond= */ null,
          /* connections= */ null,
          /* sessions= */ null,
          /* watches= */ null,
          /* ephemerals= */ null,
          /* znodes= */ null,
          /* outstanding= */ null);
    }
  }

  /** One client connection. */
  public record Client(
      String member, Double requestsPerSecond, @JsonUnwrapped ClientConnection connection) {}

  public static TopReport of(Collection<PodSummary> pods, RequestRates rates, int limit) {
    var members = new ArrayList<Member>();
    var unknown = new ArrayList<String>();
    Map<String, Probed<List<ClientConnection>>> answers = new HashMap<>();
    rates
        .after()
        .forEach((pod, probed) -> {
          switch (probed) {
            case Probed.Known<MemberLoad>(var load) -> {
              members.add(member(pod, rates.memberRate(pod), load));
              answers.put(pod, load.clients());
              if (load.requests() instanceof Probed.Unknown<?>(String reason)) {
                unknown.add("The load of %s is unknown: %s.".formatted(pod, reason));
              }
            }
            case Probed.Unknown<MemberLoad>(String reason) -> {
              members.add(Member.withUnknownLoad(pod));
              answers.put(pod, Probed.unknown(reason));
            }
          }
        });
    var clients = new ArrayList<Client>();
    answers.forEach((pod, answer) ->
        answer
            .ifKnown()
            .orElse(List.of())
            .forEach(c -> clients.add(new Client(pod, orNull(rates.clientRate(pod, c)), c))));
    unknown.addAll(ClientSurvey.of(pods, answers).unknown());
    if (clients.stream().anyMatch(client -> client.requestsPerSecond() == null)) {
      unknown.add("Some rates are unknown, because a member answered only one of two queries.");
    }
    return new TopReport(
        members,
        clients.stream().sorted(BUSIEST_FIRST).limit(limit).toList(),
        clients.size() > limit,
        unknown);
  }

  private static Member member(String pod, OptionalDouble rate, MemberLoad load) {
    return new Member(
        pod,
        orNull(rate),
        orNull(load.connections()),
        orNull(load.sessions()),
        orNull(load.watches()),
        orNull(load.ephemerals()),
        orNull(load.znodes()),
        orNull(load.outstanding()));
  }

  private static Double orNull(OptionalDouble number) {
    return number.isPresent() ? number.getAsDouble() : null;
  }

  private static Long orNull(OptionalLong number) {
    return number.isPresent() ? number.getAsLong() : null;
  }
}
