package dev.quorate.ensemble.planner.adoption;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.ServerFacts.LogDirectory;
import dev.quorate.ensemble.state.SourceDirectories;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Adoption;
import dev.quorate.model.spec.Ensemble;
import java.util.Optional;

/**
 * Holds an adoption while nothing shows where a server writes its transaction log. A member that
 * looked elsewhere would start from the last snapshot, without the later writes. {@code
 * spec.adopt.subPath} cannot serve as the user's confirmation, because many sources need that field
 * whatever their dataLogDir is.
 */
final class UnknownLayoutCheck {
  private UnknownLayoutCheck() {}

  static Optional<Blocker> findBlocker(Ensemble ensemble, ObservedState state) {
    if (!needsConfirmation(ensemble)) {
      return Optional.empty();
    }
    return state
        .expectedMembers()
        .filter(UnknownLayoutCheck::hidesLogDirectory)
        .map(member -> ensemble.names().pod(member.id()))
        .filter(pod -> !showsLogDirectory(state, pod))
        .findFirst()
        .map(pod -> Blocker.of(Reason.ADOPTION_HELD, describe(ensemble, pod)));
  }

  /** The controller for pravega's resource checks the dataLogDir in that resource. */
  private static boolean needsConfirmation(Ensemble ensemble) {
    return !ensemble.requests().layoutConfirmed()
        && !ensemble.hasEphemeralStorage()
        && ensemble.names().origin().adoption().filter(Adoption::createsIfMissing).isEmpty();
  }

  private static boolean hidesLogDirectory(ObservedMember member) {
    return member.serving().stream()
        .anyMatch(server -> server.logDirectory() == LogDirectory.NOT_REPORTED);
  }

  private static boolean showsLogDirectory(ObservedState state, String pod) {
    return state
        .findObject("Pod", pod)
        .flatMap(LiveObject::sourceDirectories)
        .flatMap(SourceDirectories::log)
        .isPresent();
  }

  private static String describe(Ensemble ensemble, String pod) {
    var names = ensemble.names();
    return ("pod %s does not show its dataLogDir, because neither the four-letter word conf nor the"
            + " admin server answers, and members would lose the writes in a directory that they do not"
            + " read. Check in its zoo.cfg that dataDir is %s of the volume data, and that dataLogDir is %s."
            + " If not, kubectl zk adopt check shows a safe way. If so, run: %s")
        .formatted(
            pod,
            names
                .origin()
                .adoption()
                .flatMap(Adoption::subPath)
                .map(path -> "the directory " + path)
                .orElse("the root"),
            ensemble.storage().hasLogVolume()
                ? "the root of the volume datalog"
                : "unset or the same",
            ShellLine.format(
                "kubectl annotate --overwrite zkc %s -n %s %s=true",
                names.cluster(), names.namespace(), Labels.CONFIRM_LAYOUT));
  }
}
