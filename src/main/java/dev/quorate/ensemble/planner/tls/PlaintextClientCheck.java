package dev.quorate.ensemble.planner.tls;

import dev.quorate.ensemble.desired.config.TlsConfig;
import dev.quorate.ensemble.plan.Blocker;
import dev.quorate.ensemble.plan.PlanInput;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.model.Reason;
import dev.quorate.model.ShellLine;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.spec.TlsSettings;
import java.util.ArrayList;
import java.util.Optional;

/**
 * Blocks a restart that makes a member require mutual TLS while clients still lack it. Sessions are
 * counted before every such restart. If clients were absent during the first count, they connect to
 * the other members, and the rolling restart stops after its first member.
 */
public final class PlaintextClientCheck {
  private PlaintextClientCheck() {}

  public static Optional<Blocker> findBlocker(PlanInput input, MemberId next) {
    boolean disablesPlaintext =
        input.ensemble().tls().filter(TlsSettings::forceRejectPlaintext).isEmpty()
            && TlsConfig.rejectsPlaintext(input.ensemble(), input.topology().security())
            && input
                .pod(next)
                .filter(pod -> !pod.has(PodFacts.Flag.REJECTS_PLAINTEXT))
                .filter(pod -> pod.clientTls().hasPort())
                .isPresent();
    return disablesPlaintext ? checkSessions(input) : Optional.empty();
  }

  private static Blocker unknownCount(PlanInput input, MemberId member, String cause) {
    return Blocker.of(
        Reason.CLIENTS_IN_PLAINTEXT,
        input.podName(member),
        "cannot determine whether all clients have a certificate: %s. %s"
            .formatted(cause, remedy(input)));
  }

  private static String remedy(PlanInput input) {
    var resourceNames = input.names();
    return "To reject clients without a certificate anyway: "
        + ShellLine.format(
            "kubectl annotate zkc %s -n %s %s=true %s",
            resourceNames.cluster(),
            resourceNames.namespace(),
            Labels.REFUSE_PLAINTEXT,
            Labels.FLUX_FIELD_MANAGER_OPTION);
  }

  private static Optional<Blocker> checkSessions(PlanInput input) {
    var sessionsByMember = new ArrayList<String>();
    for (var entry : input.state().tls().sessionsAtRisk().entrySet()) {
      // Unknown is unsafe (invariant I2).
      if (entry.getValue() instanceof Probed.Unknown<Integer>(String cause)
          && !entry.getValue().equals(TlsFacts.NOT_COUNTED_YET)) {
        return Optional.of(unknownCount(input, entry.getKey(), cause));
      }
      if (entry.getValue() instanceof Probed.Known<Integer>(Integer count) && count > 0) {
        sessionsByMember.add("%d on %s".formatted(count, input.podName(entry.getKey())));
      }
    }
    return sessionsByMember.isEmpty()
        ? findUncountedMember(input)
        : Optional.of(
            Blocker.of(
                Reason.CLIENTS_IN_PLAINTEXT,
                ("requiring TLS would disconnect clients that use plaintext or have no client certificate:"
                        + " %s. Switch them to port %d with a certificate, or set spec.tls.clients to Accepted."
                        + " The count can be a minute old. %s")
                    .formatted(
                        String.join(", ", sessionsByMember),
                        ServerLine.TLS_CLIENT_PORT,
                        remedy(input))));
  }

  /** Every such change begins with this wait, so it is no warning, and offers no override. */
  private static Optional<Blocker> findUncountedMember(PlanInput input) {
    return input.state().tls().sessionsAtRisk().entrySet().stream()
        .filter(entry -> entry.getValue().equals(TlsFacts.NOT_COUNTED_YET))
        .findFirst()
        .map(entry ->
            Blocker.of(
                Reason.SWITCHING_TLS,
                input.podName(entry.getKey()),
                "waiting for the member to count the clients without a certificate, which can take"
                    + " two minutes"));
  }
}
