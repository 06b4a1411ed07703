package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.RequiresPosix;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests the launcher scripts of the CLI, with a fake {@code java} that only prints its arguments.
 */
@RequiresPosix
class LauncherTest {
  private static final Path SCRIPTS = Path.of("src/main/cli/bin");

  @TempDir private Path folder;
  private Path home;
  private Path jdk;

  @BeforeEach
  void installCliAndFakeJava() throws IOException {
    home = Files.createDirectory(folder.resolve("quorate cli")).toRealPath();
    var bin = Files.createDirectory(home.resolve("bin"));
    for (String script : List.of("quorate", "kubectl-zk")) {
      writeExecutable(bin.resolve(script), Files.readString(SCRIPTS.resolve(script)));
    }
    Files.createSymbolicLink(
        home.resolve("libexec"), SCRIPTS.resolveSibling("libexec").toAbsolutePath());
    jdk = folder.resolve("jdk");
    Files.createDirectories(jdk.resolve("bin"));
    installFakeJava("25.0.1");
  }

  private void installFakeJava(String version) throws IOException {
    writeExecutable(
        jdk.resolve("bin/java"),
        """
        #!/bin/sh
        case $* in
          *-version) echo 'openjdk version "%s" 2025-10-21' >&2 ;;
          *) printf '%%s\\n' "$@" ;;
        esac
        """
            .formatted(version));
  }

  private static void writeExecutable(Path file, String text) throws IOException {
    Files.writeString(file, text);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
  }

  /** Runs a launcher script, and returns the arguments that java receives. */
  private List<String> launch(Path script, String... arguments) throws Exception {
    return launchExpectingExitCode(0, script, arguments);
  }

  private List<String> launchExpectingExitCode(int exitCode, Path script, String... arguments)
      throws Exception {
    List<String> command = new ArrayList<>(List.of(script.toString()));
    command.addAll(List.of(arguments));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("JAVA_HOME", jdk.toString());
    builder.environment().put("LC_ALL", "C");
    builder.environment().put("QUORATE_CLI_CACHE", "off");
    var process = builder.start();
    var outputLines =
        new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)
            .lines()
            .toList();
    assertThat(process.waitFor()).as("%s", outputLines).isEqualTo(exitCode);
    return outputLines;
  }

  @Test
  void launcherSetsTheClassPathAndPreservesArguments() throws Exception {
    assertThat(launch(home.resolve("bin/quorate"), "status", "a b"))
        .contains("-Dquorate.program=quorate", "-Dquorate.runbooks=" + home.resolve("runbooks"))
        .contains(home.resolve("lib") + "/*", "-Dquorate.screen=false")
        .contains("--enable-native-access=ALL-UNNAMED")
        .endsWith("dev.quorate.cli.Main", "status", "a b");
  }

  @Test
  void importIsTheOnlyAdoptCommandWithALargeHeap() throws Exception {
    var launcher = home.resolve("bin/quorate");

    assertThat(launch(launcher, "adopt", "import", "data")).contains("-XX:MaxRAMPercentage=60");
    assertThat(launch(launcher, "adopt", "check", "zk")).contains("-Xmx192m");
  }

  @Test
  void kubectlPluginLauncherSetsTheProgramName() throws Exception {
    assertThat(launch(home.resolve("bin/kubectl-zk"), "doctor", "zk"))
        .contains("-Dquorate.program=kubectl zk", home.resolve("lib") + "/*")
        .endsWith("doctor", "zk");
  }

  @Test
  void launcherRejectsAnOldJavaAndNamesItsVersion() throws Exception {
    installFakeJava("17.0.12");
    assertThat(launchExpectingExitCode(2, home.resolve("bin/quorate"), "status"))
        .singleElement()
        .asString()
        .contains("needs Java 25", "bin/java is 17", "JAVA_HOME");
  }

  @Test
  void launcherReadsTheVersionFromTheReleaseFile() throws Exception {
    Files.createFile(Files.createDirectory(jdk.resolve("lib")).resolve("modules"));
    Files.writeString(
        jdk.resolve("release"), "JAVA_VERSION=\"21.0.4\"\nJAVA_VERSION_DATE=\"2024-07-16\"\n");
    assertThat(launchExpectingExitCode(2, home.resolve("bin/quorate"), "status"))
        .singleElement()
        .asString()
        .contains("bin/java is 21.");
  }

  @Test
  void windowsLauncherHasTheSameJvmOptions() throws Exception {
    var options =
        launch(home.resolve("bin/quorate")).stream()
            .filter(option -> option.startsWith("-") && !option.startsWith("-Dquorate."))
            .toList();
    assertThat(Files.readString(SCRIPTS.resolve("quorate.cmd"))).contains(options);
  }

  @Test
  void windowsLauncherGivesTheLargeHeapToTheSameCommands() throws Exception {
    assertThat(commandsIn("quorate.cmd", "for %%c in \\((.*)\\) do .*MaxRAMPercentage"))
        .contains("backup")
        .isEqualTo(commandsIn("quorate", " +(.*)\\) memory=-XX:MaxRAMPercentage"));
  }

  private static List<String> commandsIn(String script, String pattern) throws IOException {
    var line = Pattern.compile(pattern).matcher(Files.readString(SCRIPTS.resolve(script)));
    assertThat(line.find()).as("%s has a list of commands", script).isTrue();
    return List.of(line.group(1).split("[ |]+", -1));
  }

  /** Java prints such lines for JAVA_TOOL_OPTIONS, JDK_JAVA_OPTIONS and deprecated options. */
  @Test
  void launcherIgnoresLinesBeforeTheJavaVersion() throws Exception {
    writeExecutable(
        jdk.resolve("bin/java"),
        """
        #!/bin/sh
        echo 'NOTE: Picked up JDK_JAVA_OPTIONS: -Dapp="version "17""' >&2
        echo 'Picked up JAVA_TOOL_OPTIONS: -Dother="version "11""' >&2
        echo 'OpenJDK 64-Bit Server VM warning: Option UseThat was deprecated in version "9"' >&2
        case $* in
          *-version) echo 'openjdk version "25.0.1" 2025-10-21' >&2 ;;
          *) printf '%s\\n' "$@" ;;
        esac
        """);
    assertThat(launch(home.resolve("bin/quorate"), "status")).endsWith("status");
  }

  /** A real JVM reports the encoding in which it would read the arguments. */
  @Test
  void argumentsAreReadAsUtf8InTheDefaultLocale() throws Exception {
    writeExecutable(
        jdk.resolve("bin/java"),
        "#!/bin/sh\nexec '%s/bin/java' -XshowSettings:properties -version\n"
            .formatted(System.getProperty("java.home")));
    assertThat(launch(home.resolve("bin/quorate"), "shell"))
        .contains("    sun.jnu.encoding = UTF-8");
  }

  @Test
  void bundledRuntimeIsPreferredToJavaHome() throws Exception {
    Files.createSymbolicLink(home.resolve("runtime"), Files.move(jdk, folder.resolve("other")));
    assertThat(launch(home.resolve("bin/quorate"), "status")).endsWith("status");
  }

  @Test
  void launcherResolvesSymbolicLinksToItself() throws Exception {
    var path = Files.createDirectory(folder.resolve("path"));
    var link = Files.createSymbolicLink(path.resolve("kubectl-zk"), home.resolve("bin/kubectl-zk"));
    var relative = Files.createSymbolicLink(path.resolve("other"), Path.of("kubectl-zk"));
    assertThat(launch(link)).contains(home.resolve("lib") + "/*");
    assertThat(launch(relative)).contains(home.resolve("lib") + "/*");
  }

  @Test
  void launcherScriptsAreExecutableInTheRepository() {
    assertThat(SCRIPTS.resolve("quorate")).isExecutable();
    assertThat(SCRIPTS.resolve("kubectl-zk")).isExecutable();
    assertThat(SCRIPTS.resolve("kubectl_complete-zk")).isExecutable();
  }

  @Test
  void heapSizeDoesNotDependOnThePositionOfTheCommand() throws Exception {
    assertThat(launch(home.resolve("bin/quorate"), "--context", "a", "recover", "zk"))
        .contains("-XX:MaxRAMPercentage=60");
  }
}
