package dev.quorate.local.process;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.module.ModuleDescriptor.Version;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;

/**
 * A ZooKeeper release laid out like the official image: {@code bin} with a launcher for server and
 * shell, {@code lib} with the jars that the build copied to {@code target/zookeeper/<version>} and,
 * for several releases, to {@code target/zookeeper/libraries*}.
 *
 * @param version such as 3.9.6
 * @param home absolute path of the release
 */
public record ZooKeeperDistribution(String version, Path home) {
  /**
   * What ensembles run that name no version, and with it most tests. A story runs on another one
   * with {@code -Dquorate.version=3.10.0}.
   */
  public static final String USUAL = System.getProperty("quorate.version", "3.9.6");

  /** What pravega's operator runs. It is there to be moved in from, and no member may run it. */
  public static final String OF_SOURCES = "3.7.2";

  private static final String LIBRARIES = "libraries";
  private static final List<String> SCRIPTS = List.of("zkServer.sh", "zkCli.sh");

  /** The release of most tests. */
  public static ZooKeeperDistribution usual() {
    return of(USUAL);
  }

  /** The newest release that the build provides. */
  public static ZooKeeperDistribution newest() {
    return of(versions().getLast());
  }

  /** The oldest release that the build provides. */
  public static ZooKeeperDistribution oldest() {
    return of(versions().getFirst());
  }

  /** The release of that version, with its scripts installed. */
  public static ZooKeeperDistribution of(String version) {
    var distribution = new ZooKeeperDistribution(version, homes().resolve(version));
    if (!Files.isDirectory(distribution.lib())) {
      throw new IllegalArgumentException(
          "no ZooKeeper %s in %s (there is %s); './mvnw process-test-resources' copies the jars"
              .formatted(version, homes(), versions()));
    }
    SCRIPTS.forEach(distribution::install);
    if (Files.isDirectory(homes().resolve(LIBRARIES))) {
      distribution.complete();
    }
    return distribution;
  }

  /** The versions that the build provides for members, oldest first. */
  public static List<String> versions() {
    try (var folders = Files.list(homes())) {
      return folders
          .filter(folder -> Files.isDirectory(folder.resolve("lib")))
          .map(folder -> folder.getFileName().toString())
          .filter(version -> !version.equals(OF_SOURCES))
          .sorted(Comparator.comparing(Version::parse))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException("no ZooKeeper releases; run ./mvnw process-test-resources", e);
    }
  }

  /** Goes first into the PATH of a member: {@code zkServer.sh} is here. */
  public Path bin() {
    return home.resolve("bin");
  }

  public Path lib() {
    return home.resolve("lib");
  }

  /**
   * An option with which a JVM starts this release's server in half of the time. Only the usual
   * release starts often enough to pay for it; the others have none. Neither has a release whose
   * path contains a space, because options are split there.
   */
  public String startOption() {
    return version.equals(USUAL) && !Spaces.areIn(home)
        ? "-XX:AOTCache=" + ServerStartCache.of(this)
        : "";
  }

  private static Path homes() {
    return Path.of(System.getProperty("quorate.zookeeper.homes", "target/zookeeper"))
        .toAbsolutePath();
  }

  /**
   * Adds what a release needs beside its own jars: libraries of all releases, and of those with the
   * same web server. A folder of whole distributions has them already.
   */
  private void complete() {
    for (var folder : List.of(LIBRARIES, LIBRARIES + (hasMetrics() ? "-3.9" : "-3.10"))) {
      try (var jars = Files.list(homes().resolve(folder))) {
        for (Path jar : jars.toList()) {
          linkOnce(lib().resolve(jar.getFileName()), jar);
        }
      } catch (IOException e) {
        throw new UncheckedIOException("cannot link the jars of " + folder, e);
      }
    }
    if (!hasMetrics()) {
      MetricsProviderJar.in(lib());
    }
  }

  /** From 3.10 on Apache publishes the provider of Prometheus' metrics only in its archive. */
  private boolean hasMetrics() {
    return Version.parse(version).compareTo(Version.parse("3.10")) < 0;
  }

  private static void linkOnce(Path link, Path jar) throws IOException {
    try {
      if (!Files.exists(link)) {
        Files.createLink(link, jar);
      }
    } catch (FileAlreadyExistsException e) {
      // another test JVM was faster
    }
  }

  // Moved into place in one step, because several test JVMs may install at once.
  private void install(String script) {
    var target = bin().resolve(script);
    if (Files.isExecutable(target)) {
      return;
    }
    try (InputStream source =
        ZooKeeperDistribution.class.getResourceAsStream("/zookeeper/launcher.sh")) {
      Files.createDirectories(bin());
      var temporary = Files.createTempFile(bin(), script, ".tmp");
      Files.copy(source, temporary, StandardCopyOption.REPLACE_EXISTING);
      Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
      Files.move(temporary, target, StandardCopyOption.ATOMIC_MOVE);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot install " + target, e);
    }
  }
}
