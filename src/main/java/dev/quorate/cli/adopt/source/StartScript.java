package dev.quorate.cli.adopt.source;

import io.fabric8.kubernetes.api.model.Container;
import java.util.List;
import java.util.stream.Stream;

/**
 * What starts a source server: the command of its container, and the files of each ConfigMap from
 * which that command runs a script.
 *
 * @param lines all lines except comments
 * @param replacesEntrypoint whether the container has its own command
 */
record StartScript(List<String> lines, boolean replacesEntrypoint) {

  static StartScript of(StatefulSetSettings source) {
    Container server = StatefulSetSettings.serverContainer(source.statefulSet());
    String command = StatefulSetSettings.script(server);
    var volumes = source.statefulSet().getSpec().getTemplate().getSpec().getVolumes();
    var files =
        server.getVolumeMounts().stream()
            .filter(mount -> command.contains(mount.getMountPath()))
            .flatMap(mount -> volumes.stream().filter(v -> v.getName().equals(mount.getName())))
            .flatMap(volume -> Stream.ofNullable(volume.getConfigMap()))
            .flatMap(configMap -> source.configMaps().apply(configMap.getName()).values().stream());
    return new StartScript(
        Stream.concat(Stream.of(command), files)
            .flatMap(String::lines)
            .filter(line -> !line.strip().startsWith("#"))
            .toList(),
        !server.getCommand().isEmpty());
  }

  /** Returns whether the script assigns a variable without using its previous value. */
  boolean replaces(String variable) {
    return lines.stream()
        .anyMatch(
            line -> line.contains(variable + "=") && !line.matches(".*\\$\\{?" + variable + ".*"));
  }

  /** Only the entrypoint of the official image writes the variables to zoo.cfg. */
  boolean runsEntrypoint() {
    return !replacesEntrypoint || contains("docker-entrypoint.sh");
  }

  boolean contains(String text) {
    return lines.stream().anyMatch(line -> line.contains(text));
  }
}
