package dev.quorate.model;

import dev.quorate.model.kubernetes.Labels;

/** Builds the kubectl commands that cancel a request, for the status and for the CLI. */
public final class CancelCommands {
  private CancelCommands() {}

  /**
   * Returns the command that cancels a restore or a recovery.
   *
   * @param annotation the key of the annotation that requests it
   */
  public static String removeAnnotation(String namespace, String cluster, String annotation) {
    return ShellLine.format("kubectl annotate zkc %s -n %s %s-", cluster, namespace, annotation);
  }

  /** Returns the command that cancels the replacement of a member. */
  public static String keepMember(String namespace, String pod) {
    return ShellLine.format(
        "kubectl annotate pod %s -n %s --overwrite %s=false", pod, namespace, Labels.REPLACE);
  }
}
