package dev.quorate.ensemble.state;

import dev.quorate.model.kubernetes.StatefulSetEdit;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Optional;

/**
 * The observed state of the StatefulSet that runs the members of one role.
 *
 * @param claimTemplates the volume claim templates, which cannot be changed in place
 * @param volumes the existing PVCs of the members within its replicas
 * @param template the pod template; empty for a StatefulSet that is only simulated
 * @param edits what others have written to its spec
 * @param stoppedVolumes the PVCs of its members while it has no replicas
 */
public record StatefulSetFacts(
    ObjectVersion version,
    int replicas,
    List<PersistentVolumeClaim> claimTemplates,
    List<VolumeFacts> volumes,
    Optional<ObservedPodTemplate> template,
    List<StatefulSetEdit> edits,
    List<VolumeFacts> stoppedVolumes) {
  public StatefulSetFacts {
    claimTemplates = List.copyOf(claimTemplates);
    volumes = List.copyOf(volumes);
    stoppedVolumes = List.copyOf(stoppedVolumes);
  }

  /** Creates the facts without a pod template, for callers that do not need it. */
  public StatefulSetFacts(
      ObjectVersion objectVersion,
      int replicas,
      List<PersistentVolumeClaim> claimTemplates,
      List<VolumeFacts> volumes) {
    this(objectVersion, replicas, claimTemplates, volumes, Optional.empty(), List.of(), List.of());
  }

  /** Returns the PVCs of its members, whether they run or are stopped. */
  public List<VolumeFacts> allVolumes() {
    return replicas == 0 ? stoppedVolumes : volumes;
  }

  /**
   * Identifies the observed StatefulSet and its resource version.
   *
   * @param terminating whether the StatefulSet is being deleted, in which case its controller no
   *     longer manages the pods
   * @param observed whether its controller has seen the latest spec. Until then, it may still
   *     create pods from the previous template
   */
  public record ObjectVersion(
      String uid, String resourceVersion, boolean terminating, boolean observed) {
    /** Creates a version that the controller has seen. */
    public ObjectVersion(String uid, String resourceVersion, boolean terminating) {
      this(uid, resourceVersion, terminating, true);
    }
  }
}
