package dev.quorate.cli.adopt.manifest;

import dev.quorate.cli.adopt.source.ShortHostNames;
import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceInstaller;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.model.quorum.ServerMode;
import java.util.Optional;

/** Finds why a source can only be migrated offline, by importing a copy of its files. */
final class OfflineReasons {
  private static final String LIKE_MACHINES =
      " If its servers form an ensemble of at least three, you can instead migrate them like virtual machines, with --servers.";

  private OfflineReasons() {}

  /**
   * Returns empty if a takeover of the running source is possible, perhaps after changes to it.
   *
   * @param inPlace whether the source would otherwise be adopted in place
   */
  static Optional<String> find(SourceEnsemble source, boolean inPlace) {
    return source
        .objects()
        .flatMap(OfflineReasons::checkPodNames)
        .or(() -> checkOnlyPod(source, inPlace))
        .or(() -> inPlace ? Optional.empty() : checkRestart(source))
        .or(() ->
            Optional.of(
                    "The source is a standalone server, which new members cannot join. Only the single pod of a StatefulSet can be"
                        + " adopted in place, without --to.")
                .filter(_ -> source.isStandalone() && (!inPlace || source.members().size() > 1)));
  }

  private static Optional<String> checkPodNames(SourceObjects objects) {
    if (objects.isDeployment()) {
      return Optional.of(
          "The source is a Deployment, but Quorate can adopt or replace only the pods of a StatefulSet."
              + LIKE_MACHINES);
    }
    return Optional.of(
            "The StatefulSet sets spec.ordinals.start, but Quorate can adopt or replace only pods that are numbered from 0."
                + LIKE_MACHINES)
        .filter(_ -> objects.firstOrdinal() != 0);
  }

  /** Only Pravega's operator adds servers safely: one at a time, with dynamic reconfiguration. */
  private static Optional<String> checkOnlyPod(SourceEnsemble source, boolean inPlace) {
    if (source.objects().isEmpty()
        || source.members().size() != 1
        || source.installer() == SourceInstaller.PRAVEGA) {
      return Optional.empty();
    }
    if (source.servers().size() > 1
        || source.servingMembers().anyMatch(server -> server.mode() == ServerMode.FOLLOWER)) {
      return Optional.of(
          "The StatefulSet has only one server of its ensemble, but Quorate can adopt or replace only a StatefulSet that has all."
              + LIKE_MACHINES);
    }
    return Optional.of(
            "The source has only one pod, which new members cannot join. Do not scale it up, because two servers without data can"
                + " form a quorum of their own.")
        .filter(_ ->
            !inPlace
                && source.servingMembers().anyMatch(server -> server.mode() == ServerMode.LEADER));
  }

  private static Optional<String> checkRestart(SourceEnsemble source) {
    var ephemeral = source.ephemeralDirectories();
    if (!ephemeral.isEmpty() && !source.isRedundant()) {
      return Optional.of("The other methods restart the source, which would lose its data.");
    }
    return Optional.of(
            "New members can join only after all servers have restarted, and each restart erases the data of that server. To avoid the"
                + " downtime of the offline method, you can use kubectl zk adopt prepare, but the failure of a second server during"
                + " a restart can then lose writes.")
        .filter(_ -> ephemeral.contains(source.settings().dataDir()))
        .filter(_ -> source.needsPreparation() || new ShortHostNames(source).exist());
  }
}
