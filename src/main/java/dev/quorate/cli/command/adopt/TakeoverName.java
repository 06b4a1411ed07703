package dev.quorate.cli.command.adopt;

import picocli.CommandLine.Parameters;

/** The argument that selects an adoption or a migration that has started. */
final class TakeoverName {
  @Parameters(
      paramLabel = "NAME",
      description =
          "Name of the ZookeeperCluster, or of the source StatefulSet if both are in one namespace.")
  private String name;

  String get() {
    return name;
  }
}
