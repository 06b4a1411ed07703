package dev.quorate.image;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The locations of the Java runtime, the jars and the other files in the operator's container
 * image.
 *
 * @param root the directory that becomes the root of the image's file system
 */
public record ImageLayout(Path root) {
  /** The libraries for Azure and Google Cloud, which only backup pods have on their class path. */
  private static final Pattern CLOUD_LIBRARY =
      Pattern.compile("(azure|msal4j|reactor|google|api-common|gson|grpc|opencensus)-.*");

  public Path runtimeDirectory() {
    return root.resolve("opt/quorate");
  }

  public Path javaExecutable() {
    return runtimeDirectory().resolve("bin/java");
  }

  public Path appDirectory() {
    return root.resolve("app");
  }

  /**
   * Returns the AOT cache, which holds classes that are already loaded and linked when the JVM
   * starts.
   */
  public Path aotCache() {
    return appDirectory().resolve("quorate.aot");
  }

  /** Returns whether the AOT cache exists. Without it, the JVM only starts more slowly. */
  boolean hasAotCache() {
    return Files.exists(aotCache());
  }

  /** Returns the argument file that the entrypoint passes to the JVM. */
  public Path argumentFile() {
    return appDirectory().resolve("quorate.args");
  }

  /** Returns the operator's jar followed by the dependencies of its process, in a stable order. */
  public List<Path> jars() {
    return Stream.of("classpath", "libs")
        .flatMap(this::jarsIn)
        .filter(jar -> !CLOUD_LIBRARY.matcher(jar.getFileName().toString()).matches())
        .toList();
  }

  private Stream<Path> jarsIn(String directory) {
    try (var files = Files.list(appDirectory().resolve(directory))) {
      return files.filter(f -> f.toString().endsWith(".jar")).sorted().toList().stream();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the absolute path of a file inside the image. */
  public String pathInImage(Path file) {
    return "/" + root.relativize(file);
  }
}
