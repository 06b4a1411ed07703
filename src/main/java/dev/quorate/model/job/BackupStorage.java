package dev.quorate.model.job;

import dev.quorate.model.spec.CommonMetadata;
import io.fabric8.kubernetes.api.model.NodeAffinity;
import io.fabric8.kubernetes.api.model.Toleration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The validated location of backups: a directory on a PVC or in object storage.
 *
 * @param path the directory within the PVC or bucket, without leading or trailing slashes
 * @param type the PVC or bucket
 * @param keySecret the name of the Secret with the encryption key
 * @param identity the identity of the pods that access the storage
 */
public record BackupStorage(
    String path, BackupStorageType type, Optional<String> keySecret, PodIdentity identity) {
  /** The entry of the key Secret that holds the encryption key. */
  public static final String ENCRYPTION_KEY_ENTRY = "key";

  /** Ignores the credentials and the endpoint, because several can lead to the same files. */
  public boolean hasSameFilesAs(BackupStorage other) {
    return path.equals(other.path) && type.id().name().equals(other.type.id().name());
  }

  /** Returns the name of the PVC that holds the backups, if it is one. */
  public Optional<String> pvcName() {
    return type instanceof BackupStorageType.Pvc pvc ? Optional.of(pvc.name()) : Optional.empty();
  }

  /** The ServiceAccount, the additional metadata and the placement of a pod. */
  public record PodIdentity(
      Optional<String> serviceAccount,
      SortedMap<String, String> labels,
      SortedMap<String, String> annotations,
      Placement placement) {
    /** Adds nothing to a pod. */
    public static final PodIdentity DEFAULT =
        new PodIdentity(
            Optional.empty(),
            Collections.emptySortedMap(),
            Collections.emptySortedMap(),
            Placement.INHERITED);

    /** Returns a copy with a different ServiceAccount. */
    public PodIdentity withServiceAccount(String name) {
      return new PodIdentity(Optional.of(name), labels, annotations, placement);
    }

    /** Returns a copy with one more label. */
    public PodIdentity withLabel(String key, String value) {
      var all = new TreeMap<>(labels);
      all.put(key, value);
      return new PodIdentity(serviceAccount, all, annotations, placement);
    }

    /** Returns a copy that also has the ensemble's labels and annotations. Its own values win. */
    public PodIdentity withDefaults(CommonMetadata common) {
      return new PodIdentity(
          serviceAccount,
          common.labelsWith(labels),
          common.annotationsWith(annotations),
          placement);
    }

    /** Returns only the labels and the annotations. */
    public PodIdentity onlyMetadata() {
      return new PodIdentity(Optional.empty(), labels, annotations, Placement.INHERITED);
    }
  }

  /** The nodes that a pod may run on. Each value that is present replaces that of the members. */
  public record Placement(
      Optional<Map<String, String>> nodeSelector,
      Optional<NodeAffinity> nodeAffinity,
      Optional<List<Toleration>> tolerations) {
    /** Replaces nothing. */
    public static final Placement INHERITED =
        new Placement(Optional.empty(), Optional.empty(), Optional.empty());
  }
}
