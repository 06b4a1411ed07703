package dev.quorate.ensemble.observe;

import dev.quorate.testing.ObservedStates;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.List;

/** Builds observations for the tests of other packages. */
public final class Observations {
  private Observations() {}

  public static Observation of(ObservedStates states, List<? extends HasMetadata> cached) {
    return new Observation(states.build(), new LiveObjects("zk", cached));
  }
}
