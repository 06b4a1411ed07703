package dev.quorate.resource.backup;

import dev.quorate.api.ClusterReferenceSpec;
import dev.quorate.resource.EnsembleLookup;
import dev.quorate.resource.EnsembleLookup.Answer;
import dev.quorate.resource.Finding;
import dev.quorate.resource.KnownEnsemble;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/** Finds the ensemble whose data are copied. Nothing changes there, so a paused one will do. */
record BackupSource(EnsembleLookup ensembles) {

  Answer locate(HasMetadata resource, ClusterReferenceSpec reference) {
    var answer = ensembles.find(resource, reference);
    return answer instanceof Answer.Paused
        ? ensembles
            .known(resource, reference)
            .filter(known -> known.topology().formed() && !known.ensemble().stopped())
            .<Answer>map(Answer.Here::new)
            .orElse(answer)
        : answer;
  }

  Optional<Finding> denial(HasMetadata resource, ClusterReferenceSpec reference) {
    return ensembles.denial(resource, reference);
  }

  boolean isStopped(HasMetadata resource, ClusterReferenceSpec reference) {
    return ensembles.known(resource, reference).filter(one -> one.ensemble().stopped()).isPresent();
  }

  boolean isStopping(HasMetadata resource, ClusterReferenceSpec reference) {
    return ensembles.known(resource, reference).filter(KnownEnsemble::isStopping).isPresent();
  }
}
