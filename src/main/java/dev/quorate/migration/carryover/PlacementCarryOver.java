package dev.quorate.migration.carryover;

import dev.quorate.ensemble.validation.context.LabelSelectors;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Carries over the affinity and the topology spread constraints of a source. A rule that selected
 * the source's pods selects the members afterwards.
 */
record PlacementCarryOver(
    Map<String, String> sourceLabels, Map<String, String> memberLabels, PodSpec source) {

  /** Adds the rules to {@code spec.pod}. */
  void addTo(Map<String, Object> pod) {
    if (source.getAffinity() != null && !source.getAffinity().equals(new Affinity())) {
      pod.put("affinity", affinity());
    }
    if (!source.getTopologySpreadConstraints().isEmpty()) {
      pod.put(
          "topologySpreadConstraints",
          source.getTopologySpreadConstraints().stream()
              .map(rule -> rule.edit().withLabelSelector(rewrite(rule.getLabelSelector())).build())
              .toList());
    }
  }

  private Affinity affinity() {
    var affinity = new AffinityBuilder(source.getAffinity()).build();
    var together = affinity.getPodAffinity();
    if (together != null) {
      rewrite(
          together.getRequiredDuringSchedulingIgnoredDuringExecution(),
          together.getPreferredDuringSchedulingIgnoredDuringExecution());
    }
    var apart = affinity.getPodAntiAffinity();
    if (apart == null || apart.equals(new PodAntiAffinity())) {
      // Any affinity in the spec replaces the operator's default, so the default is repeated.
      return affinity
          .edit()
          .withNewPodAntiAffinity()
          .addNewPreferredDuringSchedulingIgnoredDuringExecution()
          .withWeight(100)
          .withNewPodAffinityTerm()
          .withTopologyKey("kubernetes.io/hostname")
          .withLabelSelector(memberSelector())
          .endPodAffinityTerm()
          .endPreferredDuringSchedulingIgnoredDuringExecution()
          .endPodAntiAffinity()
          .build();
    }
    rewrite(
        apart.getRequiredDuringSchedulingIgnoredDuringExecution(),
        apart.getPreferredDuringSchedulingIgnoredDuringExecution());
    return affinity;
  }

  private void rewrite(List<PodAffinityTerm> required, List<WeightedPodAffinityTerm> preferred) {
    Stream.concat(
            required.stream(), preferred.stream().map(WeightedPodAffinityTerm::getPodAffinityTerm))
        .filter(term -> losesMembers(term.getLabelSelector()))
        .forEach(term -> {
          term.setLabelSelector(memberSelector());
          term.setNamespaces(List.of()); // the members may be in a different namespace
        });
  }

  private LabelSelector rewrite(LabelSelector selector) {
    return losesMembers(selector) ? memberSelector() : selector;
  }

  private boolean losesMembers(LabelSelector selector) {
    return LabelSelectors.matches(selector, sourceLabels)
        && !LabelSelectors.matches(selector, memberLabels);
  }

  private LabelSelector memberSelector() {
    return new LabelSelector(
        List.of(), Labels.roleSelector(memberLabels.get(Labels.CLUSTER), Role.VOTER));
  }
}
