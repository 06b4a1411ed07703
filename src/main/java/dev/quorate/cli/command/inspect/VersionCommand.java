package dev.quorate.cli.command.inspect;

import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.KubernetesCommand;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.Optional;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code version} command. Prints the versions of the plugin and of the operator. */
@Command(
    name = "version",
    description = "Print the versions of the plugin and the operator.",
    footerHeading = "%nExample:%n",
    footer = "  kubectl zk version")
public final class VersionCommand extends KubernetesCommand {
  private static final Pattern IMAGE_TAG = Pattern.compile("[^@]+:([^:/@]+)(@.*)?");

  @Option(
      names = "--operator-namespace",
      paramLabel = "NAMESPACE",
      defaultValue = "quorate-system",
      description = "Namespace in which the operator runs (default: ${DEFAULT-VALUE}).")
  private String namespace;

  @Spec private CommandSpec spec;

  public VersionCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() {
    context.out().println("Plugin: " + spec.version()[0]);
    var deployments = api().client().apps().deployments().inNamespace(namespace);
    var operators =
        deployments.list().getItems().stream()
            .flatMap(deployment -> describe(deployment).stream())
            .toList();
    if (operators.isEmpty()) {
      throw new CommandException(
          "There is no Deployment of the operator in namespace %s. Select its namespace with --operator-namespace."
              .formatted(namespace));
    }
    operators.forEach(context.out()::println);
    context.out().flush();
    return ExitCode.OK;
  }

  /** Recognizes the operator by its settings, because a chart can change its names and labels. */
  private static Optional<String> describe(Deployment deployment) {
    var metadata = deployment.getMetadata();
    return deployment.getSpec().getTemplate().getSpec().getContainers().stream()
        .filter(container ->
            container.getEnv().stream()
                .anyMatch(variable -> variable.getName().startsWith("QUORATE_")))
        .findFirst()
        .map(container ->
            "Operator: %s (Deployment %s, image %s)"
                .formatted(
                    version(container.getImage(), metadata),
                    metadata.getName(),
                    container.getImage()));
  }

  /** An image that is pinned by its digest may have no tag. */
  private static String version(String image, ObjectMeta metadata) {
    var tag = IMAGE_TAG.matcher(image);
    return tag.matches()
        ? tag.group(1)
        : metadata.getLabels().getOrDefault("app.kubernetes.io/version", "unknown");
  }
}
