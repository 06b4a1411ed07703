package dev.quorate.ensemble.diagnosis.rule;

import dev.quorate.ensemble.diagnosis.rule.Evaluation.AdviceOverride;
import dev.quorate.ensemble.diagnosis.rule.Evaluation.Match;
import dev.quorate.ensemble.diagnosis.sample.EnsembleSample;
import dev.quorate.ensemble.diagnosis.sample.RecentSamples;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.QuorumConfig;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The check of the diagnostic rule FewVoters. It matches if the number of voters is one or even, or
 * if a majority of them runs on one node or in one zone, whose failure would stop all writes.
 */
final class FewVotersCheck {
  private static final int MIN_SAFE_VOTERS = 3;

  private static final AdviceOverride SINGLE_VOTER_ADVICE =
      new AdviceOverride(
          "has only one voter, so every restart or failure causes an outage",
          "Run three voters: kubectl scale zkc/{cluster} -n {namespace} --replicas=3");

  private static final AdviceOverride EVEN_VOTERS_ADVICE =
      new AdviceOverride("has an even number of voters", "Run three or five voters");

  private FewVotersCheck() {}

  static Evaluation evaluate(RecentSamples samples) {
    return samples
        .latest()
        .quorum()
        .config()
        .ifKnown()
        .map(config -> evaluate(samples.latest(), config))
        .orElse(Evaluation.unknown());
  }

  /** The check of VotersNotSpread, which matches only if the ensemble was spread before. */
  static Evaluation evaluateAfterSpread(RecentSamples samples) {
    var now = samples.latest();
    if (!now.wasSpread()) {
      return Evaluation.noMatch();
    }
    var nodes =
        now.members().values().stream()
            .filter(member -> now.voters().contains(member.id()))
            .flatMap(
                member -> member.observed().pod().flatMap(pod -> pod.placement().node()).stream())
            .toList();
    for (String node : nodes) {
      int count = Collections.frequency(nodes, node);
      if (count > 1 && 2 * count > now.voters().size()) {
        String evidence =
            "%d of %d voters are on node %s".formatted(count, now.voters().size(), node);
        return new Match(Severity.WARNING, evidence, evidence, Optional.empty());
      }
    }
    return Evaluation.noMatch();
  }

  private static Evaluation evaluate(EnsembleSample now, QuorumConfig config) {
    int voters = config.voters().size();
    if (voters == 1) {
      return informationalMatch("1 voter", SINGLE_VOTER_ADVICE);
    }
    if (voters < MIN_SAFE_VOTERS || voters % 2 == 0) {
      return informationalMatch(
          "%d voters tolerate no more failures than %d".formatted(voters, voters - 1),
          EVEN_VOTERS_ADVICE);
    }
    var places =
        config.voters().stream()
            .flatMap(id -> Optional.ofNullable(now.members().get(id)).stream())
            .flatMap(m -> m.observed().pod().stream())
            .map(PodFacts::placement)
            .toList();
    return findMajorityOnOneNode(places, config)
        .or(() -> findMajorityInOneZone(places, config))
        .orElse(
            places.stream().anyMatch(placement -> placement.node().isPresent())
                ? Evaluation.noMatch()
                : Evaluation.unknown());
  }

  private static Optional<Evaluation> findMajorityOnOneNode(
      List<PodFacts.Placement> places, QuorumConfig config) {
    return findMajorityInOnePlace(
        places.stream().flatMap(placement -> placement.node().stream()),
        config,
        "on node",
        new AdviceOverride("has %s voters on one node", "Run each voter on a separate node"));
  }

  private static Optional<Evaluation> findMajorityInOneZone(
      List<PodFacts.Placement> places, QuorumConfig config) {
    return findMajorityInOnePlace(
        places.stream().flatMap(placement -> placement.zone().stream()),
        config,
        "in zone",
        new AdviceOverride(
            "has %s voters in one zone", "Spread the voters over three zones if possible"));
  }

  /**
   * Matches if one node or zone has a majority of the voters.
   *
   * @param places the node or zone of each voter for which it is known
   * @param advice advice whose symptom has a {@code %s} for how many voters are affected
   */
  private static Optional<Evaluation> findMajorityInOnePlace(
      Stream<String> places, QuorumConfig config, String placeLabel, AdviceOverride advice) {
    int voters = config.voters().size();
    return places
        .collect(Collectors.groupingBy(place -> place, Collectors.counting()))
        .entrySet()
        .stream()
        .filter(place -> place.getValue() >= config.majority())
        .findFirst()
        .map(place ->
            informationalMatch(
                "%d of %d voters are %s %s"
                    .formatted(place.getValue(), voters, placeLabel, place.getKey()),
                new AdviceOverride(
                    advice.symptom().formatted(place.getValue() == voters ? "all" : "most of its"),
                    advice.remedy())));
  }

  private static Evaluation informationalMatch(String evidence, AdviceOverride advice) {
    return new Match(Severity.INFO, evidence, evidence, Optional.of(advice));
  }
}
