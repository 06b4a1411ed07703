package dev.quorate.scenario.campaign;

import dev.quorate.scenario.campaign.CampaignSpec.Feature;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A new ensemble and what happens to it. As text, it looks like {@code 3+tls,scale-up,kill-leader}.
 * A step that may overlap begins while the operator still works on the previous one.
 */
record CampaignSequence(CampaignSpec spec, List<CampaignStep> steps) {
  private static final List<Integer> SIZES = List.of(1, 1, 3, 3, 3, 5);
  private static final int STEPS = 3;

  CampaignSequence {
    steps = List.copyOf(steps);
  }

  /** Returns a sequence without a node fault. */
  static CampaignSequence generate(long seed, Set<CampaignStep> unsupported) {
    return generate(randomOf(seed), unsupported);
  }

  /** Returns a sequence with one node fault. Consecutive seeds have the node faults in turn. */
  static CampaignSequence generateWithNodeFault(long seed, Set<CampaignStep> unsupported) {
    var random = randomOf(seed);
    var faults = CampaignStep.nodeFaults();
    var fault = faults.get(Math.floorMod(seed, faults.size()));
    return Stream.generate(
            () -> generate(random, unsupported).withStep(random.nextInt(STEPS), fault))
        .filter(CampaignSequence::isPossible)
        .findFirst()
        .orElseThrow();
  }

  /** Consecutive seeds of Random begin with nearly the same number. */
  private static Random randomOf(long seed) {
    return new Random(new Random(seed).nextLong());
  }

  private static CampaignSequence generate(RandomGenerator random, Set<CampaignStep> unsupported) {
    var first =
        new CampaignSpec(
            pick(SIZES, random),
            Stream.of(Feature.values())
                .filter(_ -> random.nextInt(3) == 0)
                .collect(Collectors.toSet()));
    List<CampaignStep> steps = new ArrayList<>();
    var spec = first;
    while (steps.size() < STEPS) {
      var step = pick(List.of(CampaignStep.values()), random);
      if (step.isPossible(spec) && !step.isNodeFault() && !unsupported.contains(step)) {
        steps.add(step);
        spec = step.applyTo(spec);
      }
    }
    return new CampaignSequence(first, steps);
  }

  private static <T> T pick(List<T> choices, RandomGenerator random) {
    return choices.get(random.nextInt(choices.size()));
  }

  static CampaignSequence parse(String text) {
    var parts = List.of(text.strip().split("\\s*,\\s*", -1));
    return new CampaignSequence(
        CampaignSpec.parse(parts.getFirst()),
        parts.stream().skip(1).map(CampaignStep::parse).toList());
  }

  boolean isPossible() {
    var current = spec;
    for (var step : steps) {
      if (!step.isPossible(current)) {
        return false;
      }
      current = step.applyTo(current);
    }
    return true;
  }

  boolean hasNodeFault() {
    return steps.stream().anyMatch(CampaignStep::isNodeFault);
  }

  /** Removes steps and features for as long as the sequence still fails. */
  CampaignSequence shrink(Predicate<CampaignSequence> fails) {
    return Stream.concat(
            IntStream.range(0, steps.size()).mapToObj(this::withoutStep),
            spec.features().stream()
                .sorted()
                .map(feature -> new CampaignSequence(spec.toggle(feature), steps)))
        .filter(CampaignSequence::isPossible)
        .filter(fails)
        .findFirst()
        .map(shorter -> shorter.shrink(fails))
        .orElse(this);
  }

  private CampaignSequence withStep(int index, CampaignStep step) {
    var changed = new ArrayList<>(steps);
    changed.set(index, step);
    return new CampaignSequence(spec, changed);
  }

  private CampaignSequence withoutStep(int index) {
    var remaining = new ArrayList<>(steps);
    remaining.remove(index);
    return new CampaignSequence(spec, remaining);
  }

  @Override
  public String toString() {
    return Stream.concat(Stream.of(spec), steps.stream())
        .map(Object::toString)
        .collect(Collectors.joining(","));
  }
}
