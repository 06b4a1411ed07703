package dev.quorate.ensemble.reconcile;

import dev.quorate.ensemble.validation.context.SpecWarning;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.FieldSets;
import dev.quorate.model.kubernetes.Labels;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.Map;
import java.util.Optional;

/**
 * Warns if admission has changed the limit that the operator applied to the voters' PDB. This
 * blocks nothing, because some platforms always make that change.
 */
final class MutatedPdbWarning {
  private MutatedPdbWarning() {}

  static Optional<SpecWarning> find(PodDisruptionBudget pdb) {
    String stored =
        Optional.ofNullable(pdb.getSpec().getMaxUnavailable())
            .map(limit -> String.valueOf(limit.getValue()))
            .orElse("unset");
    return Optional.ofNullable(pdb.getMetadata().getAnnotations())
        .map(annotations -> annotations.get(Labels.MAX_UNAVAILABLE))
        .filter(applied -> !applied.equals(stored) && isLimitOwnedByOperator(pdb))
        .map(applied ->
            new SpecWarning(
                Reason.SPEC_WARNING,
                "spec",
                ("an admission webhook or policy has changed maxUnavailable of PodDisruptionBudget %s from %s to %s, so %s."
                        + " Ask the administrator of the Kubernetes cluster to exempt this PDB")
                    .formatted(
                        pdb.getMetadata().getName(), applied, stored, describeRisk(stored))));
  }

  /** An edit takes the field over, and the operator reverts it. A mutation keeps the owner. */
  private static boolean isLimitOwnedByOperator(PodDisruptionBudget pdb) {
    return pdb.getMetadata().getManagedFields().stream()
        .filter(FieldSets::isOperatorApply)
        .anyMatch(entry ->
            FieldSets.of(entry).get("f:spec") instanceof Map<?, ?> spec
                && spec.containsKey("f:maxUnavailable"));
  }

  private static String describeRisk(String stored) {
    return stored.equals("0")
        ? "it blocks node drains and rolling restarts"
        : "a node drain can evict a voter that the quorum needs; drain no node while this warning lasts";
  }
}
