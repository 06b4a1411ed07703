package dev.quorate.model.spec;

import java.util.List;
import java.util.Optional;

/**
 * Describes an adopted ensemble: one that already ran under the same name, and whose pods and
 * volumes the operator takes over.
 *
 * @param fromPravega whether the Pravega ZooKeeper operator managed it; otherwise it was a plain
 *     StatefulSet
 * @param subPath the directory on each data volume that contains the data; empty for the root of
 *     the volume
 * @param services the Services that its clients use, in addition to those that the operator always
 *     creates
 * @param createsIfMissing whether the operator creates an ensemble with the same names if none
 *     exists
 */
public record Adoption(
    boolean fromPravega,
    Optional<String> subPath,
    List<String> services,
    boolean createsIfMissing) {
  public static final Adoption FROM_PRAVEGA =
      new Adoption(true, Optional.empty(), List.of(), false);

  public Adoption {
    services = List.copyOf(services);
  }
}
