package dev.quorate.ensemble.desired.pod;

import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.quorum.JoinQueue;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.PodTemplateSpecBuilder;

/**
 * Adds the init container in which a pod of the {@link JoinQueue} waits. Until it exits, the pod is
 * not probed, gets no clients, and leaves its volumes as they are. The container is not part of the
 * revision, so adding or removing it restarts no member.
 */
public final class JoinQueueTemplate {
  /** This is not a file, because a template that is held back mounts the scripts of its release. */
  private static final String SCRIPT =
      """
      trap 'exit 143' TERM INT
      echo "quorate: $POD_NAME waits for its turn to join the ensemble"
      while grep -qsx "[0-9]*=$POD_NAME" "$QUORATE_MEMBERSHIP_DIR/%s"; do sleep 0.2; done
      """
          .formatted(RecordKeys.JOIN_WAITING);

  private JoinQueueTemplate() {}

  /** Adds the container as the last one, so that the others run before the member's turn. */
  public static PodTemplateSpec applyTo(PodTemplateSpec template) {
    var container =
        ServerContainer.copyAsInitContainer(template, JoinQueue.CONTAINER)
            .withCommand("/bin/bash", "-c", SCRIPT)
            .withArgs()
            .build();
    return new PodTemplateSpecBuilder(template)
        .editSpec()
        .removeMatchingFromInitContainers(other -> JoinQueue.CONTAINER.equals(other.getName()))
        .addToInitContainers(container)
        .endSpec()
        .build();
  }
}
