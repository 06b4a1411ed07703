package dev.quorate.local.controllers;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.LabelSelectorRequirement;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.NodeSelectorTerm;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinityTerm;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The requirements of a pod for its node: the node selector, required node affinity, required pod
 * anti-affinity, and the topology keys of required spread constraints. Every local node is its own
 * topology domain.
 */
record PlacementConstraints(Pod pod, KubernetesClient client) {

  boolean allow(Node node) {
    return LabelMatcher.matches(pod.getSpec().getNodeSelector(), node)
        && matchesNodeAffinity(node)
        && hasTopologyKeys(node)
        && antiAffinityTerms().stream().noneMatch(term -> runsMatchingPod(node, term));
  }

  private boolean matchesNodeAffinity(Node node) {
    return Optional.ofNullable(pod.getSpec().getAffinity())
        .map(Affinity::getNodeAffinity)
        .map(NodeAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
        .map(required -> required.getNodeSelectorTerms().stream().anyMatch(t -> matches(t, node)))
        .orElse(true);
  }

  private static boolean matches(NodeSelectorTerm term, Node node) {
    var requirements =
        term.getMatchExpressions().stream()
            .map(e -> new LabelSelectorRequirement(e.getKey(), e.getOperator(), e.getValues()))
            .toList();
    return LabelMatcher.matches(new LabelSelector(requirements, Map.of()), node);
  }

  private boolean hasTopologyKeys(Node node) {
    return pod.getSpec().getTopologySpreadConstraints().stream()
        .filter(constraint -> "DoNotSchedule".equals(constraint.getWhenUnsatisfiable()))
        .allMatch(c -> node.getMetadata().getLabels().containsKey(c.getTopologyKey()));
  }

  private List<PodAffinityTerm> antiAffinityTerms() {
    return Optional.ofNullable(pod.getSpec().getAffinity())
        .map(Affinity::getPodAntiAffinity)
        .map(PodAntiAffinity::getRequiredDuringSchedulingIgnoredDuringExecution)
        .orElse(List.of());
  }

  /** Asks the API server, because the informers may not have seen the latest binding. */
  private boolean runsMatchingPod(Node node, PodAffinityTerm term) {
    return client.pods().inNamespace(pod.getMetadata().getNamespace()).list().getItems().stream()
        .filter(other -> node.getMetadata().getName().equals(other.getSpec().getNodeName()))
        .anyMatch(other -> LabelMatcher.matches(term.getLabelSelector(), other));
  }
}
