package dev.quorate.local.kubelet;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files that replace what a node and cluster DNS provide to every container: the hosts file,
 * and programs such as {@code getent} that answer for the cluster and not for this machine. It also
 * defines where pod files and logs are stored.
 */
public record NodeFiles(Path workDirectory) {
  private static final String GETENT_SCRIPT =
      """
      #!/bin/bash
      # getent hosts|ahosts|ahostsv4 NAME...: the names of the cluster, not those of the machine.
      database=$1
      shift
      status=2
      for wanted in "$@"; do
        while read -r address names; do
          for name in $names; do
            if [ "$name" = "$wanted" ] || [ "$address" = "$wanted" ]; then
              case $database in
                hosts) echo "$address $names" ;;
                *) echo "$address STREAM $wanted" ;;
              esac
              status=0
              break
            fi
          done
        done <"HOSTS_FILE"
      done
      exit $status
      """;
  private static final String HOSTNAME_SCRIPT =
      """
      #!/bin/bash
      echo "$HOSTNAME"
      """;

  /** Writes the replacement programs. */
  void install() throws IOException {
    Files.createDirectories(programDirectory());
    writeProgram("getent", GETENT_SCRIPT.replace("HOSTS_FILE", hostsFile().toString()));
    writeProgram("hostname", HOSTNAME_SCRIPT);
    for (var guarded : HostSignalGuard.replacementPrograms().entrySet()) {
      writeProgram(guarded.getKey(), guarded.getValue());
    }
  }

  private void writeProgram(String name, String text) throws IOException {
    var file = Files.writeString(programDirectory().resolve(name), text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  Path programDirectory() {
    return workDirectory.resolve("programs");
  }

  /**
   * Returns the hosts file with the names of all pods and Services, for {@code
   * -Djdk.net.hosts.file}.
   */
  public Path hostsFile() {
    return workDirectory.resolve("hosts");
  }

  /** Returns the directory for a pod's files, which exists as long as the pod does. */
  Path podDirectory(String uid) {
    return workDirectory.resolve("pods").resolve(uid);
  }

  /** Returns the log directory of a container, which is kept after the pod is deleted. */
  Path logs(String namespace, String pod, String uid, String container) {
    return workDirectory
        .resolve("logs")
        .resolve(namespace + "_" + pod + "_" + uid)
        .resolve(container);
  }

  /** Returns the log files of all pods with this name, oldest run first. */
  List<Path> logs(String namespace, String pod) throws IOException {
    var logRoot = workDirectory.resolve("logs");
    if (!Files.exists(logRoot)) {
      return List.of();
    }
    try (var pods = Files.newDirectoryStream(logRoot, namespace + "_" + pod + "_*")) {
      List<Path> logs = new ArrayList<>();
      for (var directory : pods) {
        try (var files = Files.walk(directory)) {
          files.filter(Files::isRegularFile).forEach(logs::add);
        }
      }
      logs.sort(Comparator.comparing(NodeFiles::creationTime));
      return List.copyOf(logs);
    }
  }

  private static FileTime creationTime(Path file) {
    try {
      return Files.readAttributes(file, BasicFileAttributes.class).creationTime();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the base environment of every container process. */
  Map<String, String> environment(List<Path> imagePath, String hostname, Path home) {
    var java = System.getProperty("java.home");
    var path =
        Stream.of(
                Stream.of(programDirectory().toString()),
                imagePath.stream().map(Path::toString),
                Stream.of(java + "/bin", "/usr/local/bin", "/usr/bin", "/bin"))
            .flatMap(s -> s)
            .collect(Collectors.joining(":"));
    Map<String, String> environment = new HashMap<>(HostSignalGuard.environment());
    environment.put("PATH", path);
    environment.put("JAVA_HOME", java);
    var extraOptions = Files.exists(extraJavaOptionsFile()) ? " @" + extraJavaOptionsFile() : "";
    environment.put("JDK_JAVA_OPTIONS", javaOptions() + extraOptions);
    environment.put("HOSTNAME", hostname);
    environment.put("HOME", home.toString());
    environment.put("LANG", "C.UTF-8");
    return environment;
  }

  /**
   * Returns a file that a test may create, with more JVM options for containers that start later.
   */
  public Path extraJavaOptionsFile() {
    return workDirectory.resolve("java-options");
  }

  /**
   * Returns JVM options that use the cluster's hosts file and let many small JVMs share one
   * machine. They select no garbage collector, because a container may select one, and a JVM does
   * not start with two.
   */
  public String javaOptions() {
    return "-Djdk.net.hosts.file=" + hostsFile() + " -XX:TieredStopAtLevel=1 -XX:-UsePerfData";
  }
}
