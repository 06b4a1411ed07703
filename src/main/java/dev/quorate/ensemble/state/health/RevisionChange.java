package dev.quorate.ensemble.state.health;

import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.RevisionInputs;
import dev.quorate.model.quorum.Revisions;
import dev.quorate.model.quorum.Role;
import java.util.ArrayList;
import java.util.Optional;
import java.util.SortedSet;
import java.util.stream.Collectors;

/**
 * The difference between the revision of a member's pod and the desired one. Its description names
 * settings, but never their values, because any of them may be a secret.
 */
public record RevisionChange(Role role, RevisionInputs running, RevisionInputs desired) {
  private static final int MAX_NAMES = 6;

  /** Returns empty if the pod has the desired revision, or one whose inputs were not recorded. */
  public static Optional<RevisionChange> of(ObservedMember member, Revisions revisions) {
    var running = member.pod().flatMap(PodFacts::templateRevision);
    var desired = revisions.forMember(member.id());
    if (running
        .filter(hash -> revisions.acceptedFor(member.id().role()).anyMatch(hash::equals))
        .isPresent()) {
      return Optional.empty();
    }
    var from = running.map(revisions.inputs()::get);
    var to = desired.map(revisions.inputs()::get);
    return from.isPresent() && to.isPresent()
        ? Optional.of(new RevisionChange(member.id().role(), from.get(), to.get()))
        : Optional.empty();
  }

  /** Returns a clause such as "spec.config.tickTime changed". */
  public String describe() {
    var changed = desired.changedSince(running);
    if (changed.isEmpty()) {
      return "an operator upgrade changed the pod template or the configuration";
    }
    var causes = new ArrayList<String>();
    if (changed.remove(RevisionInputs.RESTART_AT)) {
      causes.add(describeRequest());
    }
    removeConsequences(changed);
    if (!running.usesTls() || !desired.usesTls()) {
      changed.remove(RevisionInputs.CLIENT_TLS);
    }
    if (!changed.isEmpty()) {
      causes.add(list(changed) + " changed");
    }
    return String.join(", and ", causes);
  }

  /** The image follows the version, and the operator's defaults follow several fields. */
  private static void removeConsequences(SortedSet<String> changed) {
    if (changed.contains(RevisionInputs.VERSION)) {
      changed.remove(RevisionInputs.IMAGE);
    }
    if (changed.size() > 1) {
      changed.remove(RevisionInputs.OPERATOR_DEFAULTS);
    }
  }

  /** Removing the annotation during a rolling restart brings back its previous value. */
  private String describeRequest() {
    String annotation = "the annotation " + Labels.RESTART_AT;
    if (desired.restartAt().isEmpty()) {
      return "the restart request in " + annotation + " was withdrawn";
    }
    var time = desired.restartAt().flatMap(Timestamps::parse);
    if (time.isEmpty()) {
      return annotation + " changed";
    }
    return running.restartAt().flatMap(Timestamps::parse).filter(time.get()::isBefore).isPresent()
        ? "the restart request in " + annotation + " was withdrawn or set to an earlier time"
        : "a restart was requested with " + annotation + "=" + desired.restartAt().get();
  }

  private String list(SortedSet<String> names) {
    String first =
        names.stream().limit(MAX_NAMES).map(this::label).collect(Collectors.joining(", "));
    return names.size() > MAX_NAMES
        ? "%s and %d more".formatted(first, names.size() - MAX_NAMES)
        : first;
  }

  private String label(String name) {
    // Observers get these settings from either spec.pod or spec.observers.pod.
    if (role == Role.OBSERVER && name.startsWith(RevisionInputs.POD_PREFIX)) {
      return "the observers' pod." + name.substring(RevisionInputs.POD_PREFIX.length());
    }
    return switch (name) {
      case RevisionInputs.IMAGE, RevisionInputs.HEAP -> name + " (or its default)";
      case "spec.config.preAllocSize", "spec.config.snapSizeLimitInKb" ->
          name + " (or its default for the volume size)";
      case RevisionInputs.TLS_STAGE -> "the TLS stage between members";
      case RevisionInputs.CLIENT_TLS -> "TLS for clients (spec.tls)";
      case RevisionInputs.SASL_STAGE -> "the SASL stage (spec.sasl.clients)";
      case RevisionInputs.SERVER_CERTIFICATE -> "the certificate that clients see";
      case RevisionInputs.OPERATOR_DEFAULTS ->
          "the operator's default resources, user ID or cluster domain";
      default -> name;
    };
  }
}
