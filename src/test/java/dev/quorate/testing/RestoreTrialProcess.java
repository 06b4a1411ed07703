package dev.quorate.testing;

import dev.quorate.BackupMain;
import dev.quorate.local.process.ProcessWaiter;
import dev.quorate.model.job.BackupEnvVar;
import dev.quorate.model.job.RestoreParameters;
import dev.quorate.model.job.TaskJson;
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
    var output = folder.resolve("output");
    var terminationLog = folder.resolve("termination-log");
    var program =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:+UseSerialGC",
                "-XX:TieredStopAtLevel=1",
                "-Xmx96m",
                "-Djute.maxbuffer=1073741823",
                "-Djava.io.tmpdir=" + folder,
                "-Dquorate.termination.log=" + terminationLog,
                "-cp",
                System.getProperty("java.class.path"),
                BackupMain.class.getName(),
                "try")
            .redirectErrorStream(true)
            .redirectOutput(output.toFile());
    program.environment().clear();
    program.environment().putAll(environment);
    program.environment().put("AWS_EC2_METADATA_DISABLED", "true");
    program.environment().put(BackupEnvVar.TASK.variableName(), TaskJson.write(request));
    return new RestoreTrialProcess(
        ProcessWaiter.awaitExit(program.start()), output, terminationLog);
  }
}
