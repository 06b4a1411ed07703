package dev.quorate.simulation;

import dev.quorate.ensemble.desired.pod.MemberVolumes;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.NewHistoryRequest;
import dev.quorate.testing.RestoreTrials;
import dev.quorate.testing.TlsFactsBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The parts of the observed state that depend only on the spec, and that are expensive to build.
 *
 * @param passedTrial the trial pod of the requested restore; empty if no restore is requested
 */
record SpecFacts(
    Ensemble ensemble,
    Map<Role, List<PersistentVolumeClaim>> claimTemplates,
    TlsFacts certificates,
    Optional<LiveObject> passedTrial) {

  static SpecFacts of(Ensemble ensemble) {
    return new SpecFacts(
        ensemble,
        Map.of(
            Role.VOTER,
            MemberVolumes.pvcTemplates(ensemble, Role.VOTER),
            Role.OBSERVER,
            MemberVolumes.pvcTemplates(ensemble, Role.OBSERVER)),
        TlsFactsBuilder.of(ensemble).build(),
        ensemble
            .requests()
            .newHistory()
            .flatMap(NewHistoryRequest::backup)
            .map(_ -> RestoreTrials.passed(ensemble)));
  }
}
