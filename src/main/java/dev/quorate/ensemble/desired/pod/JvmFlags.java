package dev.quorate.ensemble.desired.pod;

import dev.quorate.ensemble.desired.config.ConfigFiles;
import dev.quorate.ensemble.desired.config.SystemProperties;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.JvmSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * Builds the server's JVM options for {@code SERVER_JVMFLAGS}. The maximum heap size is not
 * included, because {@code zkEnv.sh} always derives it from {@code ZK_SERVER_HEAP}. The user's
 * options come last and take precedence.
 */
public final class JvmFlags {
  private static final Pattern GC_OPTION = Pattern.compile("-XX:[+-]Use\\w+GC");

  private JvmFlags() {}

  public static String of(Ensemble ensemble) {
    var flags = new ArrayList<String>();
    flags.add("-Xms" + ensemble.jvm().heapMebibytes() + "m");
    if (!choosesCollector(ensemble.jvm())) {
      // In a small container, the JVM defaults to the serial collector, which has long pauses.
      flags.add("-XX:+UseG1GC");
    }
    flags.addAll(FIXED_FLAGS);
    SystemProperties.of(ensemble).forEach((key, value) -> flags.add("-D" + key + "=" + value));
    flags.addAll(ensemble.jvm().options());
    return String.join(" ", flags);
  }

  private static final List<String> FIXED_FLAGS =
      List.of(
          // The exit code then shows the cause, unlike the SIGKILL that zkServer.sh uses.
          "-XX:+ExitOnOutOfMemoryError",
          // zkServer.sh enables heap dumps, and the working directory is read-only.
          "-XX:HeapDumpPath=" + MemberMount.LOGS.path(),
          // Writing performance counters to a file under /tmp stalls the whole JVM when that disk
          // is slow.
          "-XX:+PerfDisableSharedMem",
          // Members with different charsets misread one another's election messages.
          "-Dfile.encoding=UTF-8",
          "-Djava.security.properties="
              + MemberMount.CONFIG.path()
              + "/"
              + ConfigFiles.JAVA_SECURITY);

  // The JVM does not start if two garbage collectors are selected.
  private static boolean choosesCollector(JvmSettings jvmSettings) {
    return jvmSettings.options().stream().anyMatch(option -> GC_OPTION.matcher(option).matches());
  }
}
