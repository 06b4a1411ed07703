package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.command.ExitCode;
import io.netty.util.internal.logging.InternalLoggerFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs the CLI as a separate process whose output goes to a pipe. */
@Tag("slow")
class CliProcessTest {
  private record ProcessResult(int exitCode, String output) {}

  /** Logs as Netty does when a TLS connection fails. */
  static final class NettyWarning {
    private NettyWarning() {}

    public static void main(String[] args) {
      Main.configureLibraries();
      InternalLoggerFactory.getInstance("channel").warn("Failed to initialize a channel");
    }
  }

  private static ProcessResult run(String... arguments) throws IOException, InterruptedException {
    return run(Main.class, arguments);
  }

  private static ProcessResult run(Class<?> mainClass, String... arguments)
      throws IOException, InterruptedException {
    List<String> command =
        new ArrayList<>(
            List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                System.getProperty("java.class.path"),
                mainClass.getName()));
    command.addAll(List.of(arguments));
    var builder = new ProcessBuilder(command).redirectErrorStream(true);
    builder.environment().put("KUBECONFIG", "/nowhere/kubeconfig");
    var process = builder.start();
    process.getOutputStream().close();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new ProcessResult(process.waitFor(), output);
  }

  @Test
  void helpListsCommandsWithoutColorCodes() throws Exception {
    var help = run("--help");
    assertThat(help.output())
        .contains("Usage: quorate", "status", "doctor")
        .doesNotContain("\u001b");
    assertThat(help.exitCode()).isZero();
  }

  @Test
  void versionOptionPrintsAVersion() throws Exception {
    var version = run("--version");
    assertThat(version.output()).isNotBlank();
    assertThat(version.exitCode()).isZero();
    assertThat(run("status", "--version")).isEqualTo(version);
  }

  @Test
  void missingKubeconfigIsReportedAsAnError() throws Exception {
    var result = run("status");
    assertThat(result.output())
        .contains("KUBECONFIG is /nowhere/kubeconfig, but no such file exists", "--kubeconfig");
    assertThat(result.exitCode()).isEqualTo(ExitCode.ERROR);
  }

  @Test
  void librariesPrintNoWarnings() throws Exception {
    assertThat(run(NettyWarning.class)).isEqualTo(new ProcessResult(0, ""));
  }
}
