package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.object.PodParts;
import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;

/**
 * Modifies a member's pod template so that the AdminServer binds to loopback. The ensemble's
 * default address is not part of the revision (the hash whose change restarts members), so no
 * member restarts if that default changes.
 */
final class AdminServerTemplate {
  private AdminServerTemplate() {}

  static PodTemplateSpec applyTo(PodTemplateSpec template, Ensemble ensemble, Topology topology) {
    return AdminServerAddress.isLoopback(ensemble, topology)
        ? withAddress(template, AdminServerAddress.LOOPBACK)
            .editSpec()
            .editMatchingContainer(ServerContainer::isServer)
            .removeMatchingFromPorts(port -> port.getContainerPort() == ServerPort.ADMIN)
            .endContainer()
            .endSpec()
            .build()
        : template;
  }

  /**
   * Returns the template for the revision hash. It has the address only if the spec overrides the
   * ensemble's default.
   */
  static PodTemplateSpec forRevision(
      PodTemplateSpec template, Ensemble ensemble, Topology topology) {
    return AdminServerAddress.findOverride(ensemble, topology)
        .map(address -> withAddress(template, address).build())
        .orElse(template);
  }

  private static PodTemplateSpecBuilder withAddress(PodTemplateSpec template, String address) {
    return new PodTemplateSpecBuilder(template)
        .editSpec()
        .editMatchingContainer(ServerContainer::isServer)
        .addToEnv(PodParts.envVar(AdminServerAddress.ENV_VAR, address))
        .endContainer()
        .endSpec();
  }
}
