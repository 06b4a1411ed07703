package dev.quorate.cli.text;

import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import java.util.List;

/**
 * Builds the commands that the CLI suggests to the user as the next step for one ZookeeperCluster.
 */
public record CommandHints(String namespace, String cluster) {
  public static String explain(String rule) {
    return ShellLine.format("kubectl zk explain %s", rule);
  }

  public String status() {
    return command("status");
  }

  public String watch() {
    return command("status", "--watch");
  }

  /** Returns the message to print after a request was sent to the operator. */
  public String requestedMessage() {
    return "Requested. To watch the progress: " + watch();
  }

  public String doctor() {
    return command("doctor");
  }

  public String plan() {
    return command("plan");
  }

  /** Returns a command of this CLI for the cluster, with each argument quoted. */
  public String command(String verb, Object... arguments) {
    return ShellLine.format(
        "kubectl zk %s %s -n %s %s",
        List.of(verb.split(" ", -1)), cluster, namespace, List.of(arguments));
  }

  /** Returns the kubectl command that sets an annotation on the cluster. */
  public String annotate(String key, String value) {
    return ShellLine.format(
        "kubectl annotate zkc %s -n %s --overwrite %s=%s %s",
        cluster, namespace, key, value, Labels.FLUX_FIELD_MANAGER_OPTION);
  }
}
