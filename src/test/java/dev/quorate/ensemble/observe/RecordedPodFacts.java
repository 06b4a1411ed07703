package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.testing.RecordedPodStatuses;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Gives tests in other packages the facts that {@link PodReader} derives from a recording. */
public final class RecordedPodFacts {
  private RecordedPodFacts() {}

  /** Returns the facts of each recorded version of the pod. */
  public static List<PodFacts> of(RecordedPodStatuses recording) {
    return recording.pods().stream()
        .map(pod ->
            PodReader.read(pod, Optional.empty(), new VoterHostAliases(Map.of()), Optional.empty()))
        .toList();
  }
}
