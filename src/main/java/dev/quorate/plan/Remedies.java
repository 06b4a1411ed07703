package dev.quorate.plan;

import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.fabric8.kubernetes.api.model.policy.v1.PodDisruptionBudget;
import java.util.Optional;

/** What an administrator can do about a write that admission control has rejected. */
public final class Remedies {
  private Remedies() {}

  /**
   * The remedy for the cause that the API server names. Only its message tells the causes apart:
   * quotas, RBAC and many policy engines all answer with 403.
   */
  public static Optional<String> of(String answer) {
    if (answer.contains("exceeded quota")) {
      return Optional.of("raise that ResourceQuota");
    }
    if (answer.contains("usage per PersistentVolumeClaim")) {
      return Optional.of("raise the limit for PVCs in the namespace's LimitRange");
    }
    if (answer.contains("failed calling webhook")) {
      return Optional.of("repair that admission webhook");
    }
    return isFromPolicy(answer)
        ? Optional.of("exempt this object from that admission policy")
        : Optional.empty();
  }

  /** Whether a ValidatingAdmissionPolicy or an admission webhook has denied the request. */
  public static boolean isFromPolicy(String answer) {
    return answer.contains("denied request") || answer.contains("denied the request");
  }

  /** The remedy and what is at stake until then, as the end of a message; empty if unknown. */
  public static String suffix(Action action, String answer) {
    return of(answer).map(remedy -> "; " + remedy + consequence(action)).orElse("");
  }

  private static String consequence(Action action) {
    return switch (action) {
      case Action.Apply apply when apply.closesBudget() ->
          ": the operator sets maxUnavailable: 0 while an eviction would endanger the quorum, and"
              + " until it can, node drains are not held back";
      case Action.Apply(PodDisruptionBudget budget) ->
          ("; until then the PDB is missing or keeps its previous value, and if that is"
                  + " maxUnavailable: 0, node drains and rolling restarts wait (kubectl delete pdb"
                  + " %s -n %s releases them)")
              .formatted(budget.getMetadata().getName(), budget.getMetadata().getNamespace());
      case Action.Apply(NetworkPolicy _) ->
          "; until then the members run without the restrictions of spec.networkPolicy, or with the"
              + " previous ones";
      default -> "";
    };
  }
}
