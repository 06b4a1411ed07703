package dev.quorate.local.kubelet;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.jar.Attributes.Name;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;

/**
 * Provides the operator's image in the local cluster, for the pods that create and restore backups.
 * The image runs the Java runtime and the class path of this JVM.
 *
 * @param directory the directory for the image's files
 */
public record LocalOperatorImage(Path directory) implements ImageRegistry {
  /** The image reference to use in pod specs. */
  public static final String NAME = "quorate:local";

  @Override
  public Optional<Image> find(String reference) {
    return reference.equals(NAME) ? Optional.of(buildImage()) : Optional.empty();
  }

  private Image buildImage() {
    var java = Path.of(System.getProperty("java.home"));
    return new Image(
        List.of(),
        Map.of(),
        List.of(java.resolve("bin/java").toString()),
        Map.of("/opt/quorate", java, "/app", writeClasspathJar()));
  }

  /**
   * Writes a jar whose manifest refers to this JVM's whole class path, and returns the image's
   * directory.
   */
  private Path writeClasspathJar() {
    var manifest = new Manifest();
    manifest.getMainAttributes().put(Name.MANIFEST_VERSION, "1.0");
    manifest
        .getMainAttributes()
        .put(
            Name.CLASS_PATH,
            Arrays.stream(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(part -> Path.of(part).toAbsolutePath().toUri().toString())
                .collect(Collectors.joining(" ")));
    var jar = directory.toAbsolutePath().resolve("classpath").resolve("quorate.jar");
    try {
      Files.createDirectories(jar.getParent());
      // Another pod may be starting from the jar right now.
      var unfinished = Files.createTempFile(directory, "quorate", ".tmp");
      new JarOutputStream(Files.newOutputStream(unfinished), manifest).close();
      Files.move(unfinished, jar, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return directory.toAbsolutePath();
  }
}
