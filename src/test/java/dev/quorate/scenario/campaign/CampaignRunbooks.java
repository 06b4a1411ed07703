package dev.quorate.scenario.campaign;

import static dev.quorate.scenario.EnsembleTestBase.ZK;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ProblemStatus;
import dev.quorate.cli.CliRunner;
import dev.quorate.testing.Kubectl;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the commands of the runbooks, as {@code kubectl zk explain} prints them. */
final class CampaignRunbooks {
  private static final Logger LOG = LoggerFactory.getLogger(CampaignRunbooks.class);
  private static final Pattern SHELL_WORD = Pattern.compile("(?:'[^']*'|\\S)+");

  /** A command that changes nothing, and needs no shell and no further value. */
  private static final Pattern READ_ONLY =
      Pattern.compile(
          "kubectl (get|describe|logs|zk doctor|zk status) (?!.*--watch)[^<|]*[^<|\\\\]");

  /** The operator may replace a member's pod while the commands run. */
  private static final Pattern POD_IS_NEW =
      Pattern.compile("pods? \\S+ not found|previous terminated container|is waiting to start");

  /** The API server cannot reach the kubelet of a node that has failed. */
  private static final Pattern NODE_IS_DOWN = Pattern.compile("dial tcp \\S+:10250");

  private final String namespace;
  private final CliRunner cli;
  private final Kubectl kubectl;
  private final Set<String> followed = new HashSet<>();
  private final List<String> failures = new ArrayList<>();

  CampaignRunbooks(CampaignPlatform cluster) {
    namespace = cluster.client().getNamespace();
    cli = CliRunner.using(cluster.kubeconfig());
    kubectl = new Kubectl(cluster.kubeconfig());
  }

  /** Returns the commands in the runbook of a rule, with their placeholders filled in. */
  List<String> commands(String rule, String pod) {
    return cli.run("explain", rule)
        .out()
        .lines()
        .map(String::strip)
        .filter(line -> line.startsWith("kubectl ") && line.contains("<namespace>"))
        .map(line ->
            line.replace("<name>", ZK).replace("<namespace>", namespace).replace("<pod>", pod))
        .toList();
  }

  /** Runs the read-only commands of a problem's runbook, unless they have run before. */
  void investigate(ProblemStatus problem) {
    if (followed.add(problem.rule())) {
      var commands = commands(problem.rule(), Objects.requireNonNullElse(problem.member(), "zk-0"));
      var readOnly = commands.stream().filter(READ_ONLY.asMatchPredicate()).distinct().toList();
      if (readOnly.isEmpty()) {
        failures.add("the runbook %s has no command".formatted(problem.rule()));
      }
      LOG.info("following the runbook {}", problem.rule());
      readOnly.forEach(
          command -> run(command, POD_IS_NEW.asPredicate().or(NODE_IS_DOWN.asPredicate())));
    }
  }

  /** Runs a command, and remembers if it has failed. */
  void run(String command) {
    run(command, _ -> false);
  }

  private void run(String command, Predicate<String> isToleratedError) {
    var words =
        SHELL_WORD.matcher(command).results().map(word -> word.group().replace("'", "")).toList();
    if (words.get(1).equals("zk")) {
      // The exit code 1 of doctor means that it has found a problem.
      var output = cli.run(words.stream().skip(2).toArray(String[]::new));
      if (output.exitCode() > 1 || output.out().isBlank()) {
        failures.add(command + ": " + output.err());
      }
    } else {
      var output = kubectl.run(words.stream().skip(1).toArray(String[]::new));
      if (output.exitCode() != 0 && !isToleratedError.test(output.text())) {
        failures.add(command + ": " + output.text());
      }
    }
  }

  void assertAllCommandsWorked() {
    assertThat(failures).as("commands of the runbooks that failed").isEmpty();
  }
}
