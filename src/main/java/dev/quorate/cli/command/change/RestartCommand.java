package dev.quorate.cli.command.change;

import dev.quorate.cli.cluster.AnnotationWriter;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.command.ChangeWaiter;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.ImpactPrinter;
import dev.quorate.cli.command.TimeoutOption;
import dev.quorate.cli.screen.DisruptionPreview;
import dev.quorate.cli.screen.ExpectedImpact;
import dev.quorate.cli.screen.MemberResolver;
import dev.quorate.model.kubernetes.Labels;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code restart} command. Asks the operator, through an annotation, for a rolling restart or
 * for the restart of one member.
 */
@Command(
    name = "restart",
    description = {
      "Request a rolling restart.",
      "The operator restarts all members one at a time, or only the member in --member,"
          + " as soon as that is safe. The command does not ask for confirmation."
    },
    footerHeading = "%nExamples:%n",
    footer = {"  kubectl zk restart zk --wait", "  kubectl zk restart zk --member zk-1"})
public final class RestartCommand extends ClusterCommand {

  @Option(
      names = "--member",
      paramLabel = "POD",
      description =
          "Restart only this member: a pod name such as zk-1, or a voter's ordinal such as 1.")
  private String member;

  @Option(names = "--wait", description = "Wait until the restart is finished.")
  private boolean wait;

  @Mixin private TimeoutOption timeout;

  public RestartCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws InterruptedException {
    var limit = timeout.parse();
    var facts = readCluster();
    var screen = new DisruptionPreview(facts, colorMode());
    var writer = new AnnotationWriter(api());
    var printer = new ImpactPrinter(context, api(), facts);
    var waiter =
        wait ? Optional.of(new ChangeWaiter(api(), context, name)) : Optional.<ChangeWaiter>empty();
    if (member == null) {
      print(screen.describeRollingRestart());
      ExpectedImpact.ofRollingRestart(facts)
          .ifPresent(impact -> printer.print("The restart", impact));
      waiter = waiter.map(ChangeWaiter::expectingNewPods);
      writer.annotateCluster(name, Labels.RESTART_AT, now());
    } else {
      var pod = new MemberResolver(facts).resolvePod(member);
      print(screen.describeRestart(pod));
      ExpectedImpact.ofRestart(facts, pod)
          .ifPresent(impact -> printer.print("The restart", impact));
      waiter = waiter.map(any -> any.expectingNewPod(pod));
      writer.annotatePod(pod, Labels.RESTART, "true");
    }
    if (waiter.isPresent()) {
      return waiter.get().await(limit);
    }
    print(List.of(hints().requestedMessage()));
    return ExitCode.OK;
  }

  private String now() {
    return context.clock().instant().truncatedTo(ChronoUnit.MILLIS).toString();
  }
}
