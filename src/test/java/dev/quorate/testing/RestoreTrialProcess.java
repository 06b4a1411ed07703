package dev.quorate.testing;

import dev.quorate.local.process.ProcessWaiter;
import dev.quorate.model.job.RestoreParameters;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/**
 * A finished trial restore that ran in a separate JVM with a small heap, as it does in a pod.
 *
 * @param output the file with everything that the process printed
 */
public record RestoreTrialProcess(int exitCode, Path output, Path terminationLog) {
  /**
   * Runs the trial.
   *
   * @param folder receives the files of the process
   * @param environment replaces the environment of this process
   */
  public static RestoreTrialProcess run(
      RestoreParameters request, Path folder, Map<String, String> environment) throws IOException {
    var program = new BackupProgram(folder);
    int exitCode = ProcessWaiter.awaitExit(program.start("try", request, environment));
    return new RestoreTrialProcess(exitCode, program.output(), program.terminationLog());
  }
}
