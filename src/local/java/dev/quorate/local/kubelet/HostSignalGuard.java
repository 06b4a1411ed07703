package dev.quorate.local.kubelet;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Prevents commands in local pods from sending signals to other processes on this machine. In a
 * real container, PID 1 is the container's command, but local pods share the machine's PIDs, so PID
 * 1 is the machine's init process.
 *
 * <p>Every shell in a pod therefore gets a {@code kill} function that reaches only that shell and
 * the processes it started, and the programs that signal by PID or name are replaced by scripts
 * that fail. If the machine allows it, probes and exec commands also run in a separate PID
 * namespace.
 */
final class HostSignalGuard {
  private static final List<String> BLOCKED_PROGRAMS = List.of("kill", "pkill", "killall", "skill");
  private static final String REJECTION_MESSAGE =
      "refused: pods of the local Kubernetes share the process numbers of this machine, so a command"
          + " can only signal what it has started itself. To restart a pod: kubectl delete pod";
  private static final String REJECT_SCRIPT =
      """
      #!/bin/bash
      echo "${0##*/}: REFUSAL $HOSTNAME" >&2
      exit 1
      """
          .replace("REFUSAL", REJECTION_MESSAGE);

  /**
   * Makes {@code sh} run bash, because other shells do not import functions from the environment.
   */
  private static final String SH_WRAPPER_SCRIPT =
      """
      #!/bin/bash
      exec bash "$@"
      """;

  private static final String KILL_FUNCTION =
      """
      () {
        local word own targets=("$@")
        own=$(jobs -p)
        own=" $$ ${own//$'\\n'/ } "
        case ${1:-} in
          -[lL]*) targets=() ;;
          -[sn]) targets=("${@:3}") ;;
          -*) targets=("${@:2}") ;;
        esac
        for word in "${targets[@]}"; do
          # A subshell does not list the jobs of its shell.
          if [[ $word != -- && $word != %* && $own != *" $word "* ]] &&
            ! grep -qsx "PPid:.$$" "/proc/$word/status"; then
            echo "kill: REFUSAL $HOSTNAME" >&2
            return 1
          fi
        done
        builtin kill "$@"
      }\
      """
          .replace("REFUSAL", REJECTION_MESSAGE);

  private static final List<String> UNSHARE_AS_ROOT =
      List.of("unshare", "--pid", "--fork", "--kill-child", "--mount-proc");
  private static final List<String> UNSHARE_AS_USER =
      concat(UNSHARE_AS_ROOT, List.of("--user", "--map-current-user"));

  /** PID 1 ignores most signals, so it only waits for the command. */
  private static final List<String> INIT_PROCESS = List.of("bash", "-c", "\"$@\"; exit $?", "pod");

  private static final List<String> PID_NAMESPACE_PREFIX =
      Stream.of(UNSHARE_AS_ROOT, UNSHARE_AS_USER)
          .map(unshare -> concat(unshare, INIT_PROCESS))
          .filter(HostSignalGuard::isSupported)
          .findFirst()
          .orElse(List.of());

  private HostSignalGuard() {}

  private static boolean isSupported(List<String> prefix) {
    try {
      return new ProcessBuilder(concat(prefix, List.of("true")))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start()
              .waitFor()
          == 0;
    } catch (IOException _) {
      return false; // macOS has no unshare.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static List<String> concat(List<String> first, List<String> command) {
    List<String> all = new ArrayList<>(first);
    all.addAll(command);
    return all;
  }

  /** Returns whether the current user can create PID namespaces on this machine. */
  static boolean supportsPidNamespaces() {
    return !PID_NAMESPACE_PREFIX.isEmpty();
  }

  /**
   * Wraps the command to run in a new PID namespace, or returns it unchanged if that is not
   * supported.
   */
  static List<String> inPidNamespace(List<String> command) {
    return concat(PID_NAMESPACE_PREFIX, command);
  }

  /** Returns the scripts that take precedence over the machine's programs, by name. */
  static Map<String, String> replacementPrograms() {
    Map<String, String> programs =
        new HashMap<>(
            BLOCKED_PROGRAMS.stream().collect(Collectors.toMap(name -> name, _ -> REJECT_SCRIPT)));
    programs.put("sh", SH_WRAPPER_SCRIPT);
    return programs;
  }

  /**
   * Maps the absolute paths of those programs to the same scripts, for commands that use an
   * absolute path.
   */
  static Map<String, Path> replacementPaths(Path directory) {
    return replacementPrograms().keySet().stream()
        .flatMap(name -> Stream.of("/bin/" + name, "/usr/bin/" + name))
        .collect(
            Collectors.toMap(
                path -> path, path -> directory.resolve(Path.of(path).getFileName().toString())));
  }

  /**
   * Returns the environment variables that define the {@code kill} function in every shell of a
   * pod.
   */
  static Map<String, String> environment() {
    return Map.of("BASH_FUNC_kill%%", KILL_FUNCTION);
  }
}
