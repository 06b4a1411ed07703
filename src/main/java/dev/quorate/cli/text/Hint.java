package dev.quorate.cli.text;

import dev.quorate.model.Labels;

/** Commands that a person is told to type next. */
public record Hint(String namespace, String cluster) {
  /** What the program is called when kubectl starts it. */
  public static final String PROGRAM = "kubectl zk";

  public String status() {
    return command("status");
  }

  public String watch() {
    return status() + " --watch";
  }

  /** After something was asked of the operator. */
  public String requested() {
    return "Requested. To follow it: " + watch();
  }

  public String doctor() {
    return command("doctor");
  }

  public String plan() {
    return command("plan");
  }

  public String command(String verb) {
    return "%s %s %s -n %s".formatted(PROGRAM, verb, cluster, namespace);
  }

  /** One of kubectl's own, for a key of the resource. */
  public String annotate(String key, String value) {
    return "kubectl annotate zkc %s -n %s --overwrite %s=%s %s"
        .formatted(cluster, namespace, key, value, Labels.KEPT_BY_FLUX);
  }
}
