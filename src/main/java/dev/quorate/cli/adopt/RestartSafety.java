package dev.quorate.cli.adopt;

import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceMembership;
import dev.quorate.cli.adopt.source.SourceObjects;
import dev.quorate.ensemble.validation.context.ValidationTables;
import dev.quorate.model.ShellLine;
import io.fabric8.kubernetes.api.model.HasMetadata;
import java.util.Optional;

/**
 * Says whether a source survives a restart. Most remedies of {@code adopt check} change the pod
 * template, which replaces the pods.
 */
record RestartSafety(SourceEnsemble source) {
  static final String QUESTION = "Is it safe to restart the source?";

  private static final String ORDER =
      "Restart the leader last, and wait after each server until it serves again.";

  String answer() {
    return findDataLoss()
        .or(this::findStoppedServer)
        .or(this::findUnknownDirectories)
        .or(this::findOutage)
        .or(this::findBlockedRelease)
        .orElseGet(this::describeRollingRestart);
  }

  private Optional<String> findDataLoss() {
    if (!source.isRedundant() && !source.ephemeralDirectories().isEmpty()) {
      return Optional.of(
          "No. %s, so replacing the pod loses data. Do not delete the pod, and do not change its template. Copy its files while it runs."
              .formatted(describeEphemeralDirectories()));
    }
    return source.objects().stream()
        .flatMap(objects -> objects.pvcs().stream())
        .filter(HasMetadata::isMarkedForDeletion)
        .findFirst()
        .map(pvc ->
            "No. PVC %s is being deleted, so replacing its pod loses the volume."
                .formatted(pvc.getMetadata().getName()));
  }

  private Optional<String> findStoppedServer() {
    return source.members().keySet().stream()
        .filter(name -> source.members().get(name).ifKnown().isEmpty())
        .findFirst()
        .map("No. %s is not serving. Restart no other server until it serves."::formatted);
  }

  private Optional<String> findUnknownDirectories() {
    return Optional.of(
            "That is unknown, because the check could not locate dataDir and dataLogDir. Replace no pod until you know that both are on"
                + " persistent volumes.")
        .filter(_ -> source.objects().isPresent() && source.directories().isEmpty());
  }

  private Optional<String> findOutage() {
    if (!source.isRedundant()) {
      return Optional.of(
          "Only with an outage. The data stays, but clients cannot connect while a server restarts.");
    }
    return source
        .membership()
        .ifKnown()
        .flatMap(SourceMembership::findDominantServer)
        .map(server ->
            "Only with an outage. server.%s is a quorum on its own, so the others may lack its newest writes%s."
                .formatted(
                    server.id(),
                    source.ephemeralDirectories().isEmpty()
                        ? ""
                        : ", and replacing its pod loses them"));
  }

  private Optional<String> findBlockedRelease() {
    var releases = ValidationTables.fromClasspath().versions();
    return AdoptionCheck.findBlockedRelease(source.versions(), releases)
        .map(bug ->
            "No. %s Change to a newer image with the first restart. %s%s"
                .formatted(bug, ORDER, howToStopRollingUpdate()));
  }

  private String describeRollingRestart() {
    String verdict =
        source.ephemeralDirectories().isEmpty()
            ? "Yes, one server at a time."
            : "Only one server at a time. %s, so each server must copy the data from the others before the next one restarts."
                .formatted(describeEphemeralDirectories());
    return "%s %s%s".formatted(verdict, ORDER, howToStopRollingUpdate());
  }

  private String describeEphemeralDirectories() {
    var directories = source.ephemeralDirectories();
    return (directories.size() == 1 ? "The directory %s is" : "The directories %s are")
            .formatted(String.join(" and ", directories))
        + " on no persistent volume";
  }

  private String howToStopRollingUpdate() {
    return source
        .objects()
        .filter(RestartSafety::rollsAfterAnEdit)
        .map(_ ->
            " The adopt commands do that, but the rolling update of Kubernetes does not. Before you change the pod template yourself,"
                + " disable it: "
                + ShellLine.format(
                    "kubectl -n %s patch statefulset %s -p %s",
                    source.namespace(),
                    source.name(),
                    "{\"spec\":{\"updateStrategy\":{\"type\":\"OnDelete\",\"rollingUpdate\":null}}}"))
        .orElse("");
  }

  /** An owner would restore its own strategy. */
  private static boolean rollsAfterAnEdit(SourceObjects objects) {
    var strategy = objects.statefulSet().getSpec().getUpdateStrategy();
    return !objects.isDeployment()
        && objects.statefulSet().getMetadata().getOwnerReferences().isEmpty()
        && (strategy == null || !"OnDelete".equals(strategy.getType()));
  }
}
