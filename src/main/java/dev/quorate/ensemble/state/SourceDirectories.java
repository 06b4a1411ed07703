package dev.quorate.ensemble.state;

import dev.quorate.model.kubernetes.VolumePath;
import java.util.Optional;

/**
 * What the spec of a pod that the operator has not started proves about its server's files.
 *
 * @param mountedSubPath the part of the data volume that the server sees; empty for all of it
 * @param data dataDir, if it is known
 * @param log dataLogDir, if it is known
 */
public record SourceDirectories(
    String mountedSubPath, Optional<Directory> data, Optional<Directory> log) {

  /**
   * One directory of the server.
   *
   * @param location empty if the directory is on no volume
   */
  public record Directory(String path, Optional<VolumePath> location) {}
}
