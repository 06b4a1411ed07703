package dev.quorate.ensemble.plan;

import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.quorum.Role;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Describes a rollout whose template a StatefulSet already has. Stopping such a rollout does not
 * keep the change from a recreated pod, because switching the template back would violate invariant
 * I13.
 */
public final class BegunRollout {
  private BegunRollout() {}

  /**
   * Returns a clause for a message; empty if every pod would be recreated with its own revision.
   */
  public static Optional<String> describe(ObservedState state) {
    return Stream.of(Role.values())
        .flatMap(role -> findRevision(state, role).stream())
        .findFirst()
        .map("the rollout has begun, so recreated pods get revision %s"::formatted);
  }

  private static Optional<String> findRevision(ObservedState state, Role role) {
    return state
        .statefulSet(role)
        .flatMap(StatefulSetFacts::template)
        // The template of a single voter skips TLS stages without a rollout.
        .filter(template ->
            state.pods().allMatch(pod -> pod.tls().isCompatibleWith(template.tlsStage())))
        .flatMap(ObservedPodTemplate::revision)
        .filter(revision ->
            state.members().values().stream()
                .filter(member -> member.id().role() == role)
                .flatMap(member -> member.pod().stream())
                .anyMatch(pod -> pod.revision().filter(own -> own.isFrom(revision)).isEmpty()));
  }
}
