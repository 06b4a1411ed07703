package dev.quorate.ensemble.desired.pod;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraint;
import io.fabric8.kubernetes.api.model.TopologySpreadConstraintBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The scheduling rules of member pods. By default, members prefer different nodes and zones,
 * because voters that share one fail together. The defaults are only preferences, so that a small
 * Kubernetes cluster can run the ensemble, and a user's value replaces the default of that field.
 */
final class PodPlacement {
  private PodPlacement() {}

  static Affinity affinity(Ensemble ensemble, Role role) {
    return Optional.ofNullable(ensemble.pod().spec().affinity())
        .orElseGet(() -> defaultAntiAffinity(ensemble, role));
  }

  static List<TopologySpreadConstraint> topologySpread(Ensemble ensemble, Role role) {
    var configured = ensemble.pod().spec().topologySpreadConstraints();
    return configured.isEmpty() ? List.of(defaultZoneSpread(ensemble, role)) : configured;
  }

  /**
   * Adds the members' label selector to anti-affinity and topology spread rules that have none.
   * Without a selector, Kubernetes matches no pod and the rule has no effect.
   *
   * @param template the pod template, which is modified in place
   */
  static void fillMissingSelectors(JsonNode template, Ensemble ensemble, Role role) {
    var spreadConstraints = template.at("/spec/topologySpreadConstraints");
    var antiAffinity = template.at("/spec/affinity/podAntiAffinity");
    var required = antiAffinity.path("requiredDuringSchedulingIgnoredDuringExecution");
    var preferred = antiAffinity.path("preferredDuringSchedulingIgnoredDuringExecution");
    Stream.of(spreadConstraints, required, preferred)
        .flatMap(list -> list.valueStream())
        .map(rule -> rule.has("podAffinityTerm") ? rule.get("podAffinityTerm") : rule)
        .filter(rule -> !rule.hasNonNull("labelSelector"))
        .forEach(rule -> {
          var labels = ((ObjectNode) rule).withObject("/labelSelector/matchLabels");
          Labels.roleSelector(ensemble.names().cluster(), role).forEach(labels::put);
        });
  }

  private static Affinity defaultAntiAffinity(Ensemble ensemble, Role role) {
    var peers =
        BackupPvcAffinity.weightedByNode(Labels.roleSelector(ensemble.names().cluster(), role));
    return new AffinityBuilder()
        .withNewPodAntiAffinity()
        .withPreferredDuringSchedulingIgnoredDuringExecution(peers)
        .endPodAntiAffinity()
        .build();
  }

  private static TopologySpreadConstraint defaultZoneSpread(Ensemble ensemble, Role role) {
    return new TopologySpreadConstraintBuilder()
        .withMaxSkew(1)
        .withTopologyKey("topology.kubernetes.io/zone")
        .withWhenUnsatisfiable("ScheduleAnyway")
        .withNewLabelSelector()
        .withMatchLabels(Labels.roleSelector(ensemble.names().cluster(), role))
        .endLabelSelector()
        .build();
  }
}
