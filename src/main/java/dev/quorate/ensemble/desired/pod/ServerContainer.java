package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.config.FrozenRevisionInputs;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.ContainerPort;
import io.fabric8.kubernetes.api.model.ContainerPortBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;

/**
 * Builds the ZooKeeper container of a member, which runs the unmodified image through the
 * operator's start script.
 */
final class ServerContainer {

  private ServerContainer() {}

  static Container of(Ensemble ensemble, Role role, boolean bootstrap) {
    return new ContainerBuilder()
        .withName(ResourceKeys.SERVER_CONTAINER)
        .withImage(ensemble.image())
        .withCommand("/bin/bash", MemberMount.CONFIG.path() + "/" + MemberScripts.START)
        .withEnv(ServerEnvironment.of(ensemble, role, bootstrap))
        .withPorts(ServerPort.ALL.stream().map(ServerContainer::port).toList())
        .withResources(ensemble.pod().resources())
        .withSecurityContext(restrictedSecurityContext())
        // KubeletProbes replaces these after the revision has been computed.
        .withStartupProbe(FrozenRevisionInputs.startupProbe())
        .withLivenessProbe(FrozenRevisionInputs.livenessProbe())
        .withReadinessProbe(FrozenRevisionInputs.readinessProbe())
        // The last log lines explain why the start script or ZooKeeper failed, and this policy
        // copies them to the pod's status.
        .withTerminationMessagePolicy("FallbackToLogsOnError")
        .withVolumeMounts(MemberVolumes.volumeMounts(ensemble))
        .build();
  }

  /**
   * Returns whether the builder is for the ZooKeeper container; for use with {@code
   * editMatchingContainer}.
   */
  static boolean isServer(ContainerBuilder container) {
    return ResourceKeys.SERVER_CONTAINER.equals(container.getName());
  }

  static ContainerPort port(ServerPort port) {
    return new ContainerPortBuilder()
        .withName(port.name())
        .withContainerPort(port.number())
        .withProtocol(ServerPort.PROTOCOL)
        .build();
  }

  static SecurityContext restrictedSecurityContext() {
    return new SecurityContextBuilder()
        .withAllowPrivilegeEscalation(false)
        .withReadOnlyRootFilesystem(true)
        .withNewCapabilities()
        .withDrop("ALL")
        .endCapabilities()
        .build();
  }

  /**
   * Copies the server container, so that an init container has its image, volumes and security
   * context, including what an overlay added.
   */
  static ContainerBuilder copyAsInitContainer(PodTemplateSpec template, String name) {
    var server =
        template.getSpec().getContainers().stream()
            .filter(container -> ResourceKeys.SERVER_CONTAINER.equals(container.getName()))
            .findFirst()
            .orElseThrow();
    return new ContainerBuilder(server)
        .withName(name)
        .withPorts()
        .withLifecycle(null)
        .withStartupProbe(null)
        .withLivenessProbe(null)
        .withReadinessProbe(null);
  }
}
