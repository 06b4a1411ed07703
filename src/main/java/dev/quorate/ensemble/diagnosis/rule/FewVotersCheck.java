package dev.quorate.ensemble.diagnosis.rule;

import dev.quorate.ensemble.diagnosis.rule.Evaluation.Match;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * The check of the diagnostic rule FewVoters. It matches if the number of voters is one or even, or
 * if a majority of them runs on one node or in one zone, whose failure would stop all writes.
 */
final class FewVotersCheck {
  private static final int MIN_SAFE_VOTERS = 3;

  private FewVotersCheck() {}

  static Evaluation evaluate(RecentSamples samples) {
    if (!(samples.latest().quorum().config() instanceof Probed.Known(var config))) {
      return Evaluation.unknown();
    }
    int voters = config.voters().size();
    if (voters == 1) {
      return new Match(Severity.INFO, "1 voter")
          .withAdvice(
              "has only one voter, so every restart or failure causes an outage",
              "Run three voters: kubectl scale zkc/{cluster} -n {namespace} --replicas=3");
    }
    if (voters < MIN_SAFE_VOTERS || voters % 2 == 0) {
      var evidence = "%d voters tolerate no more failures than %d".formatted(voters, voters - 1);
      return new Match(Severity.INFO, evidence)
          .withAdvice("has an even number of voters", "Run three or five voters");
    }
    var nodes = placesOfVoters(samples.latest(), PodFacts.Placement::node);
    var zones = placesOfVoters(samples.latest(), PodFacts.Placement::zone);
    return findMajority(nodes, voters)
        .map(majority -> majority.toMatch("on", "node", "Run each voter on a separate node"))
        .or(() ->
            findMajority(zones, voters)
                .map(majority ->
                    majority.toMatch(
                        "in", "zone", "Spread the voters over three zones if possible")))
        .orElse(nodes.isEmpty() ? Evaluation.unknown() : Evaluation.noMatch());
  }

  /** The check of VotersNotSpread, which matches only if the ensemble was spread before. */
  static Evaluation evaluateAfterSpread(RecentSamples samples) {
    var now = samples.latest();
    var majority = findMajority(placesOfVoters(now, PodFacts.Placement::node), now.voters().size());
    return now.wasSpread() && majority.isPresent() && majority.get().count() > 1
        ? Evaluation.match(Severity.WARNING, majority.get().evidence("on", "node"))
        : Evaluation.noMatch();
  }

  /** Returns the node or zone of each voter for which it is known. */
  private static List<String> placesOfVoters(
      EnsembleSample now, Function<PodFacts.Placement, Optional<String>> place) {
    return now.members().values().stream()
        .filter(member -> now.voters().contains(member.id()))
        .flatMap(member -> member.observed().pod().map(PodFacts::placement).flatMap(place).stream())
        .toList();
  }

  private static Optional<Majority> findMajority(List<String> places, int voters) {
    return places.stream()
        .map(place -> new Majority(place, Collections.frequency(places, place), voters))
        .filter(candidate -> 2 * candidate.count() > voters)
        .findFirst();
  }

  /** A node or zone that has a majority of the voters. */
  private record Majority(String place, int count, int voters) {
    String evidence(String preposition, String kind) {
      return "%d of %d voters are %s %s %s".formatted(count, voters, preposition, kind, place);
    }

    Evaluation toMatch(String preposition, String kind, String remedy) {
      var share = count == voters ? "all" : "most of its";
      return new Match(Severity.INFO, evidence(preposition, kind))
          .withAdvice("has %s voters %s one %s".formatted(share, preposition, kind), remedy);
    }
  }
}
