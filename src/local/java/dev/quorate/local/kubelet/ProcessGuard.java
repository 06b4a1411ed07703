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
 * Keeps the commands of pods from signalling processes of this machine. A container has process
 * numbers of its own, in which 1 is its command; here a pod shares those of the machine, in which 1
 * is the machine's first process. So every shell of a pod has a {@code kill} that only reaches what
 * that shell has started, and the programs that signal by number or name refuse. Where the machine
 * allows it, what runs beside a container's own command also gets process numbers of its own, in
 * which nothing else exists.
 */
final class ProcessGuard {
  private static final List<String> REFUSING = List.of("kill", "pkill", "killall", "skill");
  private static final String REFUSAL =
      "refused: pods of the local Kubernetes share the process numbers of this machine, so a command"
          + " can only signal what it has started itself. To restart a pod: kubectl delete pod";
  private static final String REFUSE =
      """
      #!/bin/bash
      echo "${0##*/}: REFUSAL $HOSTNAME" >&2
      exit 1
      """
          .replace("REFUSAL", REFUSAL);

  /** Another {@code sh} than bash does not take functions from the environment. */
  private static final String SHELL =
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
          if [[ $word != -- && $word != %* && $own != *" $word "* ]]; then
            echo "kill: REFUSAL $HOSTNAME" >&2
            return 1
          fi
        done
        builtin kill "$@"
      }\
      """
          .replace("REFUSAL", REFUSAL);

  private static final List<String> AS_ROOT =
      List.of("unshare", "--pid", "--fork", "--kill-child", "--mount-proc");
  private static final List<String> AS_ANYBODY =
      with(AS_ROOT, List.of("--user", "--map-current-user"));

  /** Process 1 ignores most signals, so it only waits for the command. */
  private static final List<String> FIRST_PROCESS = List.of("bash", "-c", "\"$@\"; exit $?", "pod");

  private static final List<String> OWN_NUMBERS =
      Stream.of(AS_ROOT, AS_ANYBODY)
          .map(unshare -> with(unshare, FIRST_PROCESS))
          .filter(ProcessGuard::works)
          .findFirst()
          .orElse(List.of());

  private ProcessGuard() {}

  private static boolean works(List<String> apart) {
    try {
      return new ProcessBuilder(with(apart, List.of("true")))
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start()
              .waitFor()
          == 0;
    } catch (IOException _) {
      return false; // macOS has no such program
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private static List<String> with(List<String> first, List<String> command) {
    List<String> all = new ArrayList<>(first);
    all.addAll(command);
    return all;
  }

  /** Whether this machine gives process numbers of their own to whom it runs for. */
  static boolean hasOwnNumbers() {
    return !OWN_NUMBERS.isEmpty();
  }

  /** The command with process numbers of its own, or as it is where that is not possible. */
  static List<String> apart(List<String> command) {
    return with(OWN_NUMBERS, command);
  }

  /** Programs that come before the machine's own, by name. */
  static Map<String, String> programs() {
    Map<String, String> programs =
        new HashMap<>(REFUSING.stream().collect(Collectors.toMap(name -> name, _ -> REFUSE)));
    programs.put("sh", SHELL);
    return programs;
  }

  /** The same programs for whoever names one by its path. */
  static Map<String, Path> paths(Path folder) {
    return programs().keySet().stream()
        .flatMap(name -> Stream.of("/bin/" + name, "/usr/bin/" + name))
        .collect(
            Collectors.toMap(
                path -> path, path -> folder.resolve(Path.of(path).getFileName().toString())));
  }

  /** What each shell of a pod finds in its environment. */
  static Map<String, String> environment() {
    return Map.of("BASH_FUNC_kill%%", KILL_FUNCTION);
  }
}
