package dev.quorate.ensemble.state;

import dev.quorate.model.kubernetes.PvcOrigin;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.spec.PvcSettings;
import io.fabric8.kubernetes.api.model.Quantity;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/**
 * The size of one PVC of a member, and the progress of its volume expansion.
 *
 * @param template name of the volume claim template that the PVC was created from
 * @param storageClass empty if the PVC names none
 * @param requested the storage request of the PVC
 * @param capacity the actual capacity; empty while the PVC is not bound
 * @param settings the labels, annotations and VolumeAttributesClass that come from the spec
 * @param neverBoundOrigin where the PVC comes from, if it was never bound and names no volume,
 *     snapshot or other source of data; otherwise empty
 */
public record VolumeFacts(
    MemberId member,
    String template,
    String pvcName,
    String uid,
    String resourceVersion,
    Optional<String> storageClass,
    Quantity requested,
    Optional<Quantity> capacity,
    Expansion expansion,
    PvcSettings settings,
    Optional<PvcOrigin> neverBoundOrigin) {
  /** How long a new pod may wait for its PVCs without that being a problem. */
  public static final Duration NORMAL_BINDING_TIME = Duration.ofMinutes(1);

  /**
   * What Kubernetes reports about a volume expansion in progress.
   *
   * @param resizePendingSince since when the volume has been expanded but its file system has not;
   *     the node resizes the file system while the pod runs or when it starts
   * @param error why the last attempt failed
   * @param infeasible whether Kubernetes has stopped trying
   */
  public record Expansion(
      Optional<Instant> resizePendingSince, Optional<String> error, boolean infeasible) {

    /** No expansion is reported. */
    public static Expansion none() {
      return new Expansion(Optional.empty(), Optional.empty(), false);
    }
  }
}
