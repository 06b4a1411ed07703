package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.SourceDirectories;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.VolumePath;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.VolumeMount;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads the {@link SourceDirectories} of a pod that is to be adopted. A wrong result would block
 * the adoption permanently, so the directories are known only if the official image or Bitnami's
 * image writes zoo.cfg from variables that the pod shows.
 */
record SourceDirectoriesReader(Container server) {
  private static final String BITNAMI_VOLUME = "/bitnami/zookeeper";
  private static final String DATA_VARIABLE = "ZOO_DATA_DIR";
  private static final String LOG_VARIABLE = "ZOO_DATA_LOG_DIR";
  private static final String OFFICIAL_IMAGE = "((.*/)?library/|docker\\.io/)?zookeeper([:@].*)?";
  private static final Pattern OWN_CONFIGURATION =
      Pattern.compile("ZOO_DATA_\\w*DIR=|data(Log)?Dir|\\.cfg|ZOO_?C(ONF_|FG)DIR|/conf(/|$)");

  static Optional<SourceDirectories> read(Pod pod) {
    if (pod.getSpec() == null
        || NullSafe.annotations(pod.getMetadata()).containsKey(Labels.REVISION)) {
      return Optional.empty();
    }
    return pod.getSpec().getContainers().stream()
        .filter(container -> ResourceKeys.SERVER_CONTAINER.equals(container.getName()))
        .findFirst()
        .map(server -> new SourceDirectoriesReader(server).read());
  }

  private SourceDirectories read() {
    if (mountPaths().anyMatch(BITNAMI_VOLUME::equals) && showsAllSettings()) {
      String data = variable(DATA_VARIABLE).orElse(BITNAMI_VOLUME + "/data");
      return known(data, variable(LOG_VARIABLE).orElse(data));
    }
    if (runsOfficialEntrypoint() && showsAllSettings()) {
      return known(
          variable(DATA_VARIABLE).orElse("/data"), variable(LOG_VARIABLE).orElse("/datalog"));
    }
    return new SourceDirectories(mountedSubPath(), Optional.empty(), Optional.empty());
  }

  private SourceDirectories known(String data, String log) {
    return new SourceDirectories(mountedSubPath(), directory(data), directory(log));
  }

  /** A relative path or a reference to another variable is unknown. */
  private Optional<SourceDirectories.Directory> directory(String path) {
    return Optional.of(new SourceDirectories.Directory(path, VolumePath.locate(server, path)))
        .filter(_ -> path.matches("/[\\w/.-]*"));
  }

  /** With several mounts of the volume, it is unknown which one has the data. */
  private String mountedSubPath() {
    var mounts =
        server.getVolumeMounts().stream()
            .filter(mount -> mount.getName().equals(MemberMount.DATA.volume()))
            .toList();
    return mounts.size() == 1
        ? Objects.requireNonNullElse(mounts.getFirst().getSubPath(), "").replaceAll("/+$", "")
        : "";
  }

  private boolean runsOfficialEntrypoint() {
    return Objects.requireNonNullElse(server.getImage(), "").matches(OFFICIAL_IMAGE)
        && (server.getCommand().isEmpty()
            || commandLine().anyMatch(word -> word.contains("/docker-entrypoint.sh")));
  }

  private boolean showsAllSettings() {
    var otherVariables =
        server.getEnv().stream()
            .filter(variable -> !isDirectoryVariable(variable) || variable.getValueFrom() != null)
            .map(variable -> variable.getName() + "=" + variable.getValue());
    return server.getEnvFrom().isEmpty()
        && server.getVolumeMounts().stream().allMatch(mount -> mount.getSubPathExpr() == null)
        && Stream.of(commandLine(), mountPaths(), otherVariables)
            .flatMap(texts -> texts)
            .noneMatch(OWN_CONFIGURATION.asPredicate());
  }

  private static boolean isDirectoryVariable(EnvVar variable) {
    return variable.getName().equals(DATA_VARIABLE) || variable.getName().equals(LOG_VARIABLE);
  }

  private Optional<String> variable(String name) {
    return server.getEnv().reversed().stream()
        .filter(variable -> variable.getName().equals(name))
        .findFirst()
        .map(EnvVar::getValue)
        .filter(value -> !value.isEmpty());
  }

  private Stream<String> commandLine() {
    return Stream.concat(server.getCommand().stream(), server.getArgs().stream());
  }

  private Stream<String> mountPaths() {
    return server.getVolumeMounts().stream().map(VolumeMount::getMountPath);
  }
}
