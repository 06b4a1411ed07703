package dev.quorate.model.kubernetes;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.Comparator;
import java.util.Objects;
import java.util.Optional;

/**
 * Where a directory of a container is stored.
 *
 * @param path relative to the root of the volume
 */
public record VolumePath(String volume, String path) {

  /** Finds the innermost mount that contains a directory; empty if it is on no volume. */
  public static Optional<VolumePath> locate(Container container, String directory) {
    return container.getVolumeMounts().stream()
        .filter(mount -> (directory + "/").startsWith(mountPoint(mount) + "/"))
        .max(Comparator.comparingInt(mount -> mountPoint(mount).length()))
        .map(mount ->
            new VolumePath(
                mount.getName(),
                (Objects.requireNonNullElse(mount.getSubPath(), "")
                        + directory.substring(mountPoint(mount).length()))
                    .replaceAll("^/+|/+$", "")));
  }

  private static String mountPoint(VolumeMount mount) {
    return mount.getMountPath().replaceFirst("/+$", "");
  }
}
