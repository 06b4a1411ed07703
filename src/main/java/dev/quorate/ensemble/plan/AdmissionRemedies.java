package dev.quorate.ensemble.plan;

import dev.quorate.model.ShellLine;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.Optional;

/**
 * Suggests what an administrator can do about a write that Kubernetes admission control has
 * rejected.
 */
public final class AdmissionRemedies {
  private AdmissionRemedies() {}

  /**
   * Returns the remedy for the cause in the API server's message. Only the message distinguishes
   * the causes, because quotas, RBAC and many policy engines all respond with 403.
   */
  public static Optional<String> find(String response) {
    if (response.contains("exceeded quota")) {
      return Optional.of("raise that ResourceQuota");
    }
    if (response.contains("usage per PersistentVolumeClaim")) {
      return Optional.of("raise the PVC limit in the LimitRange of the namespace");
    }
    if (response.contains("failed calling webhook")) {
      return Optional.of("fix that admission webhook");
    }
    if (response.contains("more than one PodDisruptionBudget")) {
      return Optional.of(
          "delete every PDB that selects the members, except the one with the name of the ZookeeperCluster");
    }
    if (!isPolicyDenial(response)) {
      return Optional.empty();
    }
    String exemption = "exempt this object from that admission policy";
    return Optional.of(
        response.contains("label") || response.contains("annotation")
            ? "add required labels and annotations to spec.commonMetadata, or " + exemption
            : exemption);
  }

  /** Whether a ValidatingAdmissionPolicy or an admission webhook has denied the request. */
  public static boolean isPolicyDenial(String response) {
    return response.contains("denied request") || response.contains("denied the request");
  }

  /**
   * Returns the remedy and the consequence of not applying it, to append to a message; empty if the
   * cause is unknown.
   */
  public static String messageSuffix(Action action, String response) {
    String consequence = action instanceof Action.Apply apply ? describeConsequence(apply) : "";
    return find(response).map(remedy -> "; " + remedy + consequence).orElse("");
  }

  private static String describeConsequence(Action.Apply apply) {
    return switch (apply.desired()) {
      case PodDisruptionBudget _ when apply.blocksEvictions() ->
          ": the operator sets maxUnavailable: 0 while an eviction would endanger the quorum,"
              + " and until this write succeeds, the PDB does not block node drains";
      case PodDisruptionBudget pdb ->
          ("; until then the PDB is missing or keeps its previous value, and if that is"
                  + " maxUnavailable: 0, node drains and rolling restarts wait (%s releases them)")
              .formatted(
                  ShellLine.format(
                      "kubectl delete pdb %s -n %s",
                      pdb.getMetadata().getName(), pdb.getMetadata().getNamespace()));
      case NetworkPolicy _ ->
          "; until then the members run without the restrictions of spec.networkPolicy, or with the"
              + " previous ones";
      default -> "";
    };
  }
}
