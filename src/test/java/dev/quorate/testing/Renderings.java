package dev.quorate.testing;

import dev.quorate.ensemble.desired.DesiredResources;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;

/** Renders an ensemble's objects with the same topology for the pods as for everything else. */
public final class Renderings {
  private Renderings() {}

  public static DesiredResources of(
      Ensemble ensemble, Topology topology, MemberScripts memberScripts) {
    return DesiredResources.of(ensemble, topology, topology, memberScripts);
  }
}
