package dev.quorate.model.spec;

import dev.quorate.api.RetentionPolicy;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.quorum.Role;
import java.util.Optional;

/** The validated storage settings of the members: persistent volumes or ephemeral storage. */
public sealed interface StorageSettings {

  /**
   * Each member has a volume that survives restarts.
   *
   * @param log an optional separate volume for the transaction log
   */
  record Persistent(Volume data, Optional<Volume> log, Retention retention)
      implements StorageSettings {}

  /** The data is lost when the pod is deleted. The user has acknowledged this in the spec. */
  record Ephemeral() implements StorageSettings {}

  /**
   * One volume of a member.
   *
   * @param size a Kubernetes quantity, for example {@code 10Gi}
   * @param storageClassName absent for the default StorageClass; an empty string for no
   *     StorageClass
   * @param maxSize the limit for automatic expansion; empty if automatic expansion is disabled
   */
  record Volume(
      String size,
      Optional<String> storageClassName,
      Optional<String> maxSize,
      PvcSettings settings) {}

  /** Returns whether the transaction log has a separate volume. */
  default boolean hasLogVolume() {
    return this instanceof Persistent persistent && persistent.log().isPresent();
  }

  /** Returns the settings from which a PVC template is built. */
  default Optional<Volume> volume(String template) {
    return switch (this) {
      case Persistent(var data, var log, _) ->
          MemberMount.DATALOG.volume().equals(template) ? log : Optional.of(data);
      case Ephemeral _ -> Optional.empty();
    };
  }

  /** Returns the limit for automatic expansion of the PVCs of a PVC template. */
  default Optional<String> maxSize(String template) {
    return volume(template).flatMap(Volume::maxSize);
  }

  /** Returns the path of a role's storage in the spec. */
  static String specField(Role role) {
    return role == Role.VOTER ? "spec.storage" : "spec.observers.storage";
  }

  /** Returns the path of the spec field from which a PVC template is built. */
  static String specField(Role role, String template) {
    return specField(role) + (MemberMount.DATALOG.volume().equals(template) ? ".log" : ".data");
  }

  /** Specifies what happens to PVCs when the cluster is deleted and when a member is removed. */
  record Retention(RetentionPolicy whenDeleted, RetentionPolicy whenScaled) {}
}
