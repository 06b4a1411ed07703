package dev.quorate.cli;

import static dev.quorate.cli.InstalledCli.chmod;
import static dev.quorate.cli.InstalledCli.writeScript;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.quorate.testing.RequiresLinux;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests when the launcher creates and uses the JVM's cache, with a fake Java that prints its
 * arguments.
 */
@RequiresLinux
class AotCacheScriptTest {
  private static final String FAKE_JAVA =
      """
      jdk=${0%/bin/java}
      case $* in
        *-version) echo probe >>"$jdk/calls"; printf '    java.home = %s\\nopenjdk version "25"\\n' "$jdk" ;;
        *AOTMode=record*)
          echo "training $* $(env | tr '\\n' ' ')" >>"$jdk/calls"
          while [ -e "$jdk/hold" ]; do sleep 0.1; done
          [ ! -e "$jdk/fail" ] ;;
        *AOTMode=create*) for option; do case $option in -XX:AOTCache=*) : >"${option#*=}" ;; esac; done ;;
        *"Main backup") while [ -e "$jdk/hold" ]; do /bin/sleep 0.1; done ;;
        *) echo "$@" ;;
      esac
      """;

  @TempDir private Path folder;
  private Path jdk;
  private InstalledCli cli;

  @BeforeEach
  void install() throws IOException {
    jdk = folder.resolve("jdk");
    cli = new InstalledCli(folder, jdk);
    Files.createDirectories(jdk.resolve("lib/server"));
    Files.createFile(jdk.resolve("calls"));
    Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25.0.1\"\n");
    for (var file :
        List.of(
            jdk.resolve("lib/modules"),
            jdk.resolve("lib/server/libjvm.so"),
            cli.lib.resolve("a.jar"))) {
      Files.writeString(file, "old");
    }
    writeScript(jdk.resolve("bin/java"), FAKE_JAVA);
    writeScript(jdk.resolve("bin/keytool"), "true");
  }

  @AfterEach
  void finishBackgroundJobs() throws IOException {
    Files.deleteIfExists(jdk.resolve("hold"));
    cli.awaitBackgroundJobs();
  }

  private List<String> calls() throws IOException {
    return Files.readAllLines(jdk.resolve("calls"));
  }

  private void assertRunsWithoutCache() throws IOException {
    assertThat(cli.run("status"))
        .hasLineCount(2)
        .endsWith("Main status\nexit 0\n")
        .doesNotContain("AOT");
  }

  private Path createCache() throws IOException {
    var before = cli.awaitCaches();
    assertRunsWithoutCache();
    var cache =
        cli.awaitCaches().stream().filter(file -> !before.contains(file)).findFirst().orElseThrow();
    assertThat(cli.run("status")).contains("-XX:AOTCache=" + cache.toRealPath());
    return cache;
  }

  @Test
  void onlyOtherJvmIsATrainingWithoutTheUsersArgumentsAndEnvironment() throws IOException {
    cli.environment.put("KUBECONFIG", "/production");
    cli.run("restart production");

    assertThat(cli.awaitCaches()).hasSize(1);
    assertThat(calls())
        .singleElement()
        .asString()
        .contains("TrainingRun")
        .doesNotContain("production", "HOME=");
  }

  @Test
  void simultaneousCommandsCloseTheirPipesWhileOneTrainingRuns() throws IOException {
    Files.createFile(jdk.resolve("hold"));
    for (var command : List.of(cli.start("status"), cli.start("status"), cli.start("status"))) {
      assertThat(command.onExit()).succeedsWithin(Duration.ofSeconds(20));
      assertThat(InstalledCli.outputOf(command)).hasLineCount(2).endsWith("status\nexit 0\n");
    }
    await().until(() -> !calls().isEmpty());
    assertRunsWithoutCache();
    Files.delete(jdk.resolve("hold"));

    assertThat(cli.awaitCaches()).hasSize(1);
    assertThat(calls()).hasSize(1);
  }

  @Test
  void trainingWaitsForTheEndOfALongCommand() throws IOException {
    var seconds = Files.createFile(folder.resolve("seconds"));
    writeScript(folder.resolve("path/sleep"), "echo >>'%s'; /bin/sleep 0.01".formatted(seconds));
    Files.createFile(jdk.resolve("hold"));
    var command = cli.start("backup");

    await().until(() -> Files.size(seconds) > 60 || !calls().isEmpty());
    assertThat(calls()).isEmpty();

    Files.delete(jdk.resolve("hold"));
    assertThat(InstalledCli.outputOf(command)).isEqualTo("exit 0\n");
    assertThat(cli.awaitCaches()).hasSize(1);
  }

  @Test
  void ciJobUsesACacheButCreatesNone() throws IOException {
    cli.environment.put("CI", "true");
    assertRunsWithoutCache();
    assertThat(cli.awaitCaches()).isEmpty();

    cli.environment.remove("CI");
    createCache();
    cli.environment.put("CI", "true");
    assertThat(cli.run("status")).contains("-XX:AOTCache=");
  }

  @Test
  void offSwitchPreventsCreationAndUse() throws IOException {
    cli.environment.put("QUORATE_CLI_CACHE", "off");
    assertRunsWithoutCache();
    assertThat(cli.userHome).isEmptyDirectory();

    cli.environment.remove("QUORATE_CLI_CACHE");
    createCache();
    cli.environment.put("QUORATE_CLI_CACHE", "off");
    assertRunsWithoutCache();
  }

  @Test
  void upgradeThatKeepsSizeAndModificationTimeGetsANewCache() throws IOException {
    var oldest = createCache();
    for (var file :
        List.of(
            cli.lib.resolve("a.jar"),
            jdk.resolve("lib/modules"),
            jdk.resolve("lib/server/libjvm.so"))) {
      var modified = Files.getLastModifiedTime(file);
      Files.setLastModifiedTime(Files.writeString(file, "new"), modified);
      createCache();
    }
    assertThat(cli.awaitCaches()).hasSize(3).doesNotContain(oldest);
  }

  @Test
  void upgradeDuringTheTrainingDiscardsItsResult() throws IOException {
    Files.createFile(jdk.resolve("hold"));
    assertRunsWithoutCache();
    Files.createFile(cli.lib.resolve("b.jar"));
    Files.delete(jdk.resolve("hold"));

    assertThat(cli.awaitCaches()).isEmpty();
  }

  @Test
  void upgradeOfTheJavaBehindAWrapperIsNoticed() throws IOException {
    writeScript(folder.resolve("path/java"), "exec '%s/bin/java' \"$@\"".formatted(jdk));
    cli.environment.remove("JAVA_HOME");
    createCache();
    Files.writeString(jdk.resolve("lib/modules"), "new");

    assertRunsWithoutCache();
  }

  @ParameterizedTest
  @ValueSource(strings = {"rwxrwx---", "rwx---rwx"})
  void cacheIsIgnoredIfOthersCanWriteToAnyPartOfItsPath(String permissions) throws IOException {
    for (var path = createCache(); path.startsWith(folder); path = path.getParent()) {
      chmod(path, permissions);
      assertRunsWithoutCache();
      chmod(path, "rwx------");
    }
  }

  @Test
  void cacheIsIgnoredIfAnotherUserOwnsAnyPartOfItsPath() throws IOException {
    assumeTrue(Files.getAttribute(folder, "unix:uid").equals(0), "only root can change owners");
    for (var path = createCache(); path.startsWith(folder); path = path.getParent()) {
      Files.setAttribute(path, "unix:uid", 12345);
      assertRunsWithoutCache();
      Files.setAttribute(path, "unix:uid", 0);
    }
  }

  @Test
  void cacheIsIgnoredIfALinkLeadsToASharedFolder() throws IOException {
    var shared = Files.createDirectory(folder.resolve("shared"));
    chmod(shared, "rwxrwxrwx");
    for (var path = createCache(); path.startsWith(cli.userHome); path = path.getParent()) {
      var moved = Files.move(path, shared.resolve("moved"));
      Files.createSymbolicLink(path, moved);
      assertRunsWithoutCache();
      Files.delete(path);
      Files.move(moved, path);
    }
  }

  @Test
  void commandWorksWithoutAUsableHomeDirectory() throws IOException {
    // Unlike permissions, a file in the way also stops root.
    Files.createFile(cli.userHome.resolve(".cache"));
    assertRunsWithoutCache();
    cli.environment.put("HOME", folder.resolve("missing").toString());
    assertRunsWithoutCache();
    cli.environment.remove("HOME");
    assertRunsWithoutCache();

    cli.awaitBackgroundJobs();
    assertThat(calls()).isEmpty();
    assertThat(folder.resolve("missing")).doesNotExist();
  }

  @Test
  void failedTrainingIsRepeatedOnlyAfterAnHour() throws IOException {
    Files.createFile(jdk.resolve("fail"));
    assertRunsWithoutCache();
    assertThat(cli.awaitCaches()).isEmpty();
    Files.delete(jdk.resolve("fail"));
    assertRunsWithoutCache();
    assertThat(cli.awaitCaches()).isEmpty();

    try (var attempts = Files.list(cli.userHome.resolve(".cache/quorate-cli"))) {
      Files.setLastModifiedTime(attempts.findFirst().orElseThrow(), FileTime.fromMillis(0));
    }
    createCache();
  }
}
