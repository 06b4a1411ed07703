package dev.quorate.facts;

import java.util.Optional;
import java.util.Set;

/**
 * An object that exists under a name which the cluster needs.
 *
 * @param managed whether it carries this cluster's labels
 * @param controllerUid uid of the controller owner, empty when nobody owns it
 * @param address of a Service that has one
 * @param trial of a pod that reads a backup
 * @param soughtBy a pod of another ensemble that looks for a member of its own at the address; only
 *     known before there are any members
 * @param flags what matters about the content of the object
 */
public record LiveObject(
    String kind,
    String name,
    String uid,
    String resourceVersion,
    boolean managed,
    Optional<String> controllerUid,
    Optional<String> controllerName,
    boolean terminating,
    Optional<String> address,
    Optional<RestoreTrial> trial,
    Optional<String> soughtBy,
    Set<Flag> flags) {

  /** A fact about the content of an object. */
  public enum Flag {
    /** A PVC is annotated as that of a member that has left. */
    LEFT,
    /** A PDB has {@code maxUnavailable: 0}. */
    BLOCKS_EVICTIONS,
    /** A StatefulSet has the PVC retention policy {@code whenScaled: Delete}. */
    DELETES_CLAIMS_WHEN_SCALED
  }

  /** An object without flags. */
  @SuppressWarnings("checkstyle:ParameterNumber")
  public LiveObject(
      String kind,
      String name,
      String uid,
      String resourceVersion,
      boolean managed,
      Optional<String> controllerUid,
      Optional<String> controllerName,
      boolean terminating,
      Optional<String> address,
      Optional<RestoreTrial> trial,
      Optional<String> soughtBy) {
    this(
        kind,
        name,
        uid,
        resourceVersion,
        managed,
        controllerUid,
        controllerName,
        terminating,
        address,
        trial,
        soughtBy,
        Set.of());
  }

  public boolean has(Flag flag) {
    return flags.contains(flag);
  }
}
