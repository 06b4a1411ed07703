package dev.quorate.ensemble.state;

import dev.quorate.model.quorum.RevisionInputs;
import java.util.Map;

/**
 * What earlier reconciliations have recorded in the ConfigMaps of the requests and of the accepted
 * spec.
 *
 * @param isRecovering whether a requested restore or recovery still waits for its other members
 * @param revisionInputs the inputs of each revision, which explain why its pods restart
 */
public record RecordedFacts(boolean isRecovering, Map<String, RevisionInputs> revisionInputs) {
  public static final RecordedFacts NONE = new RecordedFacts(false, Map.of());

  public RecordedFacts {
    revisionInputs = Map.copyOf(revisionInputs);
  }
}
