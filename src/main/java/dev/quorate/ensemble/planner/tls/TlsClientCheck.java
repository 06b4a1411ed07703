package dev.quorate.ensemble.planner.tls;

import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.state.ObservedMember;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.Ensemble;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Keeps members at {@link ClientTls#CLOSING} while clients use TLS, after {@code spec.tls} was
 * removed. A member that does not serve also holds that stage, because its clients are about to
 * reconnect.
 */
final class TlsClientCheck {
  private TlsClientCheck() {}

  static Optional<Blocker> findBlocker(Ensemble ensemble, ObservedState state) {
    if (ensemble.tls().isPresent()
        || ensemble.auth().forceSaslChange()
        || !Set.copyOf(state.clientTlsStages()).equals(Set.of(ClientTls.CLOSING))) {
      return Optional.empty();
    }
    var names = ensemble.names();
    var sessions =
        state.members().values().stream()
            .filter(member -> member.pod().isPresent())
            .filter(member -> !countSessions(state, member).equals(Probed.known(0)))
            .map(member -> describe(countSessions(state, member), names.pod(member.id())))
            .collect(Collectors.joining(", "));
    return sessions.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Blocker.of(
                Reason.SWITCHING_TLS,
                ("disabling TLS would disconnect clients that use it: %s. Switch them to plaintext on"
                        + " port %d, or restore spec.tls. To continue anyway: %s")
                    .formatted(
                        sessions,
                        ServerLine.CLIENT_PORT,
                        ShellLine.format(
                            "kubectl annotate zkc %s -n %s %s=true %s",
                            names.cluster(),
                            names.namespace(),
                            Labels.FORCE_SASL_CHANGE,
                            Labels.FLUX_FIELD_MANAGER_OPTION))));
  }

  private static Probed<Integer> countSessions(ObservedState state, ObservedMember member) {
    return member.serving().isEmpty() || member.pod().orElseThrow().terminating()
        ? Probed.unknown("the member does not serve")
        : state.tls().sessionsAtRisk().getOrDefault(member.id(), Probed.known(0));
  }

  private static String describe(Probed<Integer> sessions, String pod) {
    return switch (sessions) {
      case Probed.Known<Integer>(Integer count) -> "%d on %s".formatted(count, pod);
      case Probed.Unknown<Integer>(String cause) -> "unknown on %s (%s)".formatted(pod, cause);
    };
  }
}
