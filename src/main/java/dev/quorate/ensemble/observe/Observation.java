package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.RecordedFacts;

/**
 * The result of {@link StateCollector}: the facts of one reconciliation and the Kubernetes objects
 * that they were read from.
 */
public record Observation(ObservedState state, LiveObjects objects) {

  public Observation withRecorded(RecordedFacts facts) {
    return new Observation(state.withRecorded(facts), objects);
  }
}
