package dev.quorate.ensemble.plan;

import dev.quorate.model.quorum.MemberId;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;

/**
 * What the API server has answered to the dry runs of the current reconciliation. The first plan is
 * made without them, and shows which dry runs are needed.
 *
 * @param podRejection why the API server would not admit the pod that the next step asks for
 * @param endedDenials the members whose pod the API server no longer denies, despite their event
 */
public record AdmissionResults(Optional<Blocker> podRejection, Set<MemberId> endedDenials) {
  public static final AdmissionResults NONE = new AdmissionResults(Optional.empty(), Set.of());

  public AdmissionResults {
    endedDenials = Set.copyOf(endedDenials);
  }

  /** Returns a copy that holds back a {@link PodReplacement}. */
  public AdmissionResults withPodRejection(Blocker rejection) {
    return new AdmissionResults(Optional.of(rejection), endedDenials);
  }

  /** Returns a copy in which the events of these members, too, release no held change. */
  public AdmissionResults withEndedDenials(Set<MemberId> members) {
    var all = new HashSet<>(endedDenials);
    all.addAll(members);
    return new AdmissionResults(podRejection, all);
  }
}
