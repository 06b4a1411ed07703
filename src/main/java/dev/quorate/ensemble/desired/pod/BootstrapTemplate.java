package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.object.PodParts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;

/**
 * Extends the members' pod template until the ensemble has formed (had its first quorum). It adds
 * an init container that reports the contents of the volumes, and a file with the operator's
 * decision whether the member may start empty. A voter may vote with an empty disk only at this
 * first bootstrap (invariant I7). These additions are not part of the hash that shows whether a pod
 * is outdated (the revision), so removing them restarts no member.
 */
final class BootstrapTemplate {
  private static final String VOLUME = "quorate-bootstrap";
  private static final String PATH = "/quorate/bootstrap";
  private static final String TERMINATION_LOG = "/dev/termination-log";

  private BootstrapTemplate() {}

  static PodTemplateSpec applyTo(PodTemplateSpec template) {
    return new PodTemplateSpecBuilder(template)
        .editSpec()
        // Added last, because other init containers may have to make the volumes readable first.
        .addToInitContainers(volumeCheckContainer(template))
        .editMatchingContainer(ServerContainer::isServer)
        .addToEnv(PodParts.envVar("QUORATE_BOOTSTRAP_DIR", PATH))
        .addToVolumeMounts(PodParts.mount(VOLUME, PATH))
        .endContainer()
        .addNewVolume()
        .withName(VOLUME)
        .withNewDownwardAPI()
        .addNewItem()
        .withPath("allowed")
        .withFieldRef(PodParts.fieldRef("metadata.annotations['%s']".formatted(Labels.BOOTSTRAP)))
        .endItem()
        .endDownwardAPI()
        .endVolume()
        .endSpec()
        .build();
  }

  private static Container volumeCheckContainer(PodTemplateSpec template) {
    return ServerContainer.copyAsInitContainer(template, ResourceKeys.VOLUMES_CONTAINER)
        .addToCommand("tell-volumes", TERMINATION_LOG)
        .withTerminationMessagePath(TERMINATION_LOG)
        .build();
  }
}
