package dev.quorate.cli.command.change;

import dev.quorate.cli.cluster.AnnotationWriter;
import dev.quorate.cli.cluster.CommandContext;
import dev.quorate.cli.cluster.CommandException;
import dev.quorate.cli.cluster.RequestRecords;
import dev.quorate.cli.command.ChangeWaiter;
import dev.quorate.cli.command.ClusterCommand;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.cli.command.ImpactPrinter;
import dev.quorate.cli.command.RequestGuard;
import dev.quorate.cli.command.TimeoutOption;
import dev.quorate.cli.screen.DisruptionPreview;
import dev.quorate.cli.screen.ExpectedImpact;
import dev.quorate.cli.screen.MemberResolver;
import dev.quorate.ensemble.request.Request;
import dev.quorate.model.CancelCommands;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MemberMount;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The {@code replace} command. Shows what replacing a member and its volumes involves and, with
 * {@code --yes}, asks the operator to do it.
 */
@Command(
    name = "replace",
    description = {
      "Replace a member and its volumes.",
      "Deletes the PVCs of the member, which then copies the data from the"
          + " leader. Use it, for example, to move a member to a different zone or"
          + " StorageClass. The operator starts as soon as that is safe."
    },
    footerHeading = "%nExamples:%n",
    footer = {
      "  kubectl zk replace zk --member zk-2         # preview; changes nothing",
      "  kubectl zk replace zk --member zk-2 --yes"
    })
public final class ReplaceCommand extends ClusterCommand {

  @Option(
      names = "--member",
      required = true,
      paramLabel = "POD",
      description = "Member to replace: a pod name such as zk-2, or a voter's ordinal such as 2.")
  private String member;

  @Option(
      names = "--yes",
      description = "Request the replacement. Without --yes, the command only shows a preview.")
  private boolean sure;

  @Option(names = "--wait", description = "With --yes: wait until the replacement is finished.")
  private boolean wait;

  @Mixin private TimeoutOption timeout;

  public ReplaceCommand(CommandContext context) {
    super(context);
  }

  @Override
  protected int run() throws InterruptedException {
    var limit = timeout.parse();
    var facts = readCluster();
    var pod = new MemberResolver(facts).resolvePod(member);
    print(new DisruptionPreview(facts, colorMode()).describeReplacement(pod));
    var printer = new ImpactPrinter(context, api(), facts);
    ExpectedImpact.ofReplacement(facts, pod)
        .ifPresent(impact -> printer.print("The replacement", impact));
    if (!sure) {
      throw new CommandException(
          "Nothing was changed. To replace the member: "
              + hints().command("replace", "--member", pod, "--yes"));
    }
    var waiter =
        wait
            ? Optional.of(new ChangeWaiter(api(), context, name).expectingNewPodAndVolume(pod))
            : Optional.<ChangeWaiter>empty();
    var cancel = CancelCommands.keepMember(facts.namespace(), pod);
    var pvcs = listPvcs(pod);
    try (var guard = new RequestGuard(context, () -> withdraw(pod, pvcs), cancel)) {
      guard.send(() -> new AnnotationWriter(api()).annotatePod(pod, Labels.REPLACE, "true"));
      if (waiter.isPresent()) {
        return guard.keepIfOk(waiter.get().await(limit));
      }
      print(List.of(hints().requestedMessage(), "To cancel it: " + cancel));
      return guard.keepIfOk(ExitCode.OK);
    }
  }

  /**
   * A member that has left and still has its PVCs simply rejoins. One that has lost them needs its
   * new pod, so that request must stay.
   */
  private String withdraw(String pod, List<? extends HasMetadata> pvcsBefore) {
    var pvcs = listPvcs(pod);
    if (isAnyDeleted(pvcsBefore, pvcs)) {
      return "The PVCs of %s are already deleted or terminating, so the replacement continues."
          .formatted(pod);
    }
    if (pvcs.isEmpty() && api().pods().withName(pod).get() == null) {
      return "%s has neither a pod nor a PVC, so there is no request to withdraw.".formatted(pod);
    }
    new AnnotationWriter(api()).annotatePod(pod, Labels.REPLACE, "false");
    return RequestGuard.awaitOutcome(api(), context, name, () -> findOutcome(pod, pvcsBefore));
  }

  /** The operator deletes PVCs only after it has recorded that the member has left. */
  private Optional<String> findOutcome(String pod, List<? extends HasMetadata> pvcsBefore) {
    boolean mayBeDeleting =
        new RequestRecords(api(), name)
            .isInState(Request.Kind.REPLACEMENT, pod, Request.State.STARTED);
    if (isAnyDeleted(pvcsBefore, listPvcs(pod))) {
      return Optional.of(
          "The operator had already deleted the PVCs of %s. If they stay in Terminating, run the command again."
              .formatted(pod));
    }
    return mayBeDeleting
        ? Optional.empty()
        : Optional.of("The request was withdrawn, and no PVC of %s was deleted.".formatted(pod));
  }

  private static boolean isAnyDeleted(
      List<? extends HasMetadata> before, List<? extends HasMetadata> now) {
    var remaining =
        now.stream()
            .filter(pvc -> !pvc.isMarkedForDeletion())
            .map(pvc -> pvc.getMetadata().getUid())
            .toList();
    return before.stream().anyMatch(pvc -> !remaining.contains(pvc.getMetadata().getUid()));
  }

  private List<? extends HasMetadata> listPvcs(String pod) {
    var names =
        List.of(MemberMount.DATA.volume() + "-" + pod, MemberMount.DATALOG.volume() + "-" + pod);
    return api().resources(PersistentVolumeClaim.class).list().getItems().stream()
        .filter(pvc -> names.contains(pvc.getMetadata().getName()))
        .toList();
  }
}
