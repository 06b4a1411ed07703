package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.process.ProcessWaiter;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * A shell in which {@code kubectl} and {@code kubectl zk} are available and point to one cluster.
 *
 * @param programs a folder that is added to the PATH
 */
public record UserShell(Path kubeconfig, Path programs) {

  /** Creates a shell whose {@code kubectl zk} runs the CLI from this JVM's class path. */
  public static UserShell create(Path folder, Path kubeconfig) throws IOException {
    var java = Path.of(System.getProperty("java.home"), "bin", "java");
    var program =
        """
        #!/bin/sh
        exec %s -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx192m "-Dquorate.program=kubectl zk" \\
          -cp "%s" dev.quorate.cli.Main "$@"
        """
            .formatted(java, System.getProperty("java.class.path"));
    var file = Files.writeString(folder.resolve("kubectl-zk"), program);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    return new UserShell(kubeconfig.toAbsolutePath(), folder.toAbsolutePath());
  }

  /** The exit code and output of a command. */
  public record Output(int exitCode, String text) {}

  public Process start(String command) throws IOException {
    var builder = new ProcessBuilder("bash", "-c", command).redirectErrorStream(true);
    builder.environment().put("KUBECONFIG", kubeconfig.toString());
    builder
        .environment()
        .merge("PATH", programs.toString(), (path, programsPath) -> programsPath + ":" + path);
    var process = builder.start();
    process.getOutputStream().close();
    return process;
  }

  public Output run(String command) throws IOException {
    var process = start(command);
    var text = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return new Output(ProcessWaiter.awaitExit(process), text.strip());
  }

  /** Runs the command and returns its output. Fails if the exit code is not 0. */
  public String runOrFail(String command) throws IOException {
    var output = run(command);
    assertThat(output.exitCode()).as("%s: %s", command, output.text()).isZero();
    return output.text();
  }

  /** Writes the YAML to a file and applies it. */
  public void apply(String yaml) throws IOException {
    var file = Files.writeString(Files.createTempFile(programs, "applied", ".yaml"), yaml);
    runOrFail("kubectl apply -f " + file);
  }
}
