package dev.quorate.cli.adopt;

import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceEnsembleReader;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.cli.adopt.source.StatefulSetSettings;
import dev.quorate.cli.text.CommandHints;
import dev.quorate.model.ShellLine;
import dev.quorate.model.quorum.ServerMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists what the user does after {@code adopt check}, and only what can work for the source. */
record NextSteps(AdoptionCheck check) {

  /** One instruction, and the commands that carry it out. */
  record Step(String text, List<String> commands) {
    Step(String text, String... commands) {
      this(text, List.of(commands));
    }
  }

  List<Step> list() {
    if (check.mode().isOffline()) {
      return offlineSteps();
    }
    if (!check.blockers().isEmpty()) {
      return List.of(
          new Step("Back up the source (docs/how-to/migrate.md#check-the-source)."),
          new Step("Fix the problems above, in their order."),
          new Step(
              "Run the check again, which then lists the remaining steps:",
              sourceCommand("adopt check", check.mode().inPlaceBlockers().isEmpty())));
    }
    List<Step> steps = new ArrayList<>();
    steps.add(
        new Step(
            "Back up the source. To change the manifest below, save it with --manifest, edit it and apply it."));
    steps.add(new Step("Start:", sourceCommand("adopt start", true)));
    if (!check.mode().inPlace()) {
      steps.add(new Step("Replace the source's servers:", target().command("adopt cutover")));
    }
    steps.add(new Step("Check your applications, and finish:", target().command("adopt finish")));
    return List.copyOf(steps);
  }

  private List<Step> offlineSteps() {
    var mode = check.mode();
    String file = source().name() + ".snapshot.gz";
    var steps = new ArrayList<>(copySteps());
    steps.add(
        new Step(
            "Convert the files. Compare the result with the Zxid and the Node count (docs/how-to/migrate.md#check-that-all-data-has-arrived):",
            ShellLine.format("kubectl zk adopt import %s --file %s", copies(), file)));
    steps.add(
        new Step(
            "Create the ensemble from the manifest below. If its name is taken, stop, and run the check with a different name in --to:",
            sourceCommand("adopt check", true, "--manifest")
                + " | kubectl create --save-config -f -",
            target().command("wait")));
    steps.add(
        new Step(
            "Restore the data, and add two voters:",
            target().command("restore", file),
            ShellLine.format(
                "kubectl -n %s scale zkc/%s --replicas=3", mode.namespace(), mode.name()),
            target().command("wait")));
    steps.add(
        new Step(
            "Start the clients with the connect string %s-client.%s:2181. Delete the source only after you have checked them."
                .formatted(mode.name(), mode.namespace())));
    return steps;
  }

  private List<Step> copySteps() {
    String stop = "Stop all clients, and wait until their sessions have expired.";
    var pod = findPodToCopy();
    if (pod.isEmpty() || source().directories().isEmpty()) {
      return List.of(
          new Step(stop + " Note the Zxid and the Node count that the leader reports to srvr."),
          new Step(
              "Copy the leader's dataDir and any dataLogDir to %s (docs/how-to/migrate.md#migrate-offline)."
                  .formatted(copies().getFirst())));
    }
    var statefulSet = source().objects().map(SourceObjects::statefulSet).orElseThrow();
    String container = StatefulSetSettings.serverContainer(statefulSet).getName();
    String srvr =
        "exec 3<>/dev/tcp/127.0.0.1/%d; echo srvr >&3; cat <&3"
            .formatted(SourceEnsembleReader.clientPort(source().settings()));
    List<String> commands = new ArrayList<>();
    for (int i = 0; i < copies().size(); i++) {
      commands.add(
          ShellLine.format(
              "kubectl -n %s cp --retries=5 -c %s %s:%s/version-2 %s",
              source().namespace(),
              container,
              pod.get(),
              source().directories().get(i),
              copies().get(i)));
    }
    return List.of(
        new Step(
            stop + " Leave the source running, and note its Zxid and Node count:",
            ShellLine.format(
                "kubectl -n %s exec %s -c %s -- bash -c %s",
                source().namespace(), pod.get(), container, srvr)),
        new Step(describeCopy(pod.get()), commands));
  }

  private String describeCopy(String pod) {
    long servers = source().servingMembers().count();
    return source().isStandalone() && servers > 1
        ? ("The %d pods do not form an ensemble, so each has its own data, and you can migrate the files of only one. Choose it"
                + " first, because these commands copy only those of %s:")
            .formatted(servers, pod)
        : "Copy its files:";
  }

  /** Prefers the leader, which has all writes. */
  private Optional<String> findPodToCopy() {
    var serving =
        source().members().keySet().stream()
            .filter(pod -> source().objects().isPresent() && modeOf(pod).isPresent())
            .toList();
    return serving.stream()
        .filter(pod -> modeOf(pod).equals(Optional.of(ServerMode.LEADER)))
        .findFirst()
        .or(() -> serving.stream().findFirst());
  }

  private Optional<ServerMode> modeOf(String pod) {
    return source().members().get(pod).ifKnown().map(server -> server.mode());
  }

  /** Returns the local folders for the source's directories. */
  private List<String> copies() {
    String data = source().name() + "-data";
    return findPodToCopy().isPresent() && source().directories().size() > 1
        ? List.of(data, data + "log")
        : List.of(data);
  }

  /**
   * Returns a command with the arguments that select this source.
   *
   * @param namesTarget whether a migration keeps its target, even if an adoption in place becomes
   *     possible
   */
  private String sourceCommand(String verb, boolean namesTarget, String... moreOptions) {
    var mode = check.mode();
    List<String> options = new ArrayList<>();
    if (source().objects().isEmpty()) {
      options.addAll(List.of("--servers", String.join(",", source().members().keySet())));
    } else if (!mode.inPlace() && namesTarget) {
      options.addAll(List.of("--to", mode.namespace() + "/" + mode.name()));
    }
    Optional.ofNullable(check.manifest().resource().getSpec().image())
        .ifPresent(image -> options.addAll(List.of("--image", image)));
    options.addAll(List.of(moreOptions));
    var hints =
        source().objects().isEmpty()
            ? target()
            : new CommandHints(source().namespace(), source().name());
    return hints.command(verb, options.toArray());
  }

  private CommandHints target() {
    return new CommandHints(check.mode().namespace(), check.mode().name());
  }

  private SourceEnsemble source() {
    return check.source();
  }
}
