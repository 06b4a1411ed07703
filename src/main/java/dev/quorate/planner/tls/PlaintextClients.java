package dev.quorate.planner.tls;

import dev.quorate.desired.config.TlsConfig;
import dev.quorate.facts.PodFacts;
import dev.quorate.facts.Probed;
import dev.quorate.model.Labels;
import dev.quorate.model.MemberId;
import dev.quorate.model.Reason;
import dev.quorate.model.ServerLine;
import dev.quorate.model.Tls;
import dev.quorate.plan.Blocker;
import dev.quorate.plan.PlanInput;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Would the restart of a member lock somebody out? Before each one that makes a member refuse
 * plaintext, clients are counted that still use it, so that a roll that locks out whoever was away
 * stops after its first member: they come back to the others.
 */
public final class PlaintextClients {
  private PlaintextClients() {}

  public static Optional<Blocker> blocker(PlanInput input, MemberId next) {
    boolean begins =
        input.ensemble().tls().filter(Tls::refuseNow).isEmpty()
            && TlsConfig.refusesPlaintext(input.ensemble(), input.topology().tls())
            && input
                .state()
                .member(next)
                .pod()
                .filter(pod -> !pod.refusesPlaintext())
                .filter(PlaintextClients::speaksTls)
                .isPresent();
    return begins ? unknown(input).or(() -> present(input)) : Optional.empty();
  }

  private static boolean speaksTls(PodFacts pod) {
    return pod.tls().servesTls();
  }

  /** Unknown is unsafe (I2). */
  private static Optional<Blocker> unknown(PlanInput input) {
    return input.state().tls().plaintext().entrySet().stream()
        .flatMap(entry ->
            entry.getValue() instanceof Probed.Unknown<Integer>(String why)
                ? Stream.of(blocker(input, entry.getKey(), why))
                : Stream.empty())
        .findFirst();
  }

  private static Blocker blocker(PlanInput input, MemberId member, String why) {
    return Blocker.of(
        Reason.CLIENTS_IN_PLAINTEXT,
        input.name(member),
        "it is not known whether clients still use plaintext: %s. %s"
            .formatted(why, remedy(input)));
  }

  private static String remedy(PlanInput input) {
    var names = input.ensemble().names();
    return "To refuse them: kubectl annotate zkc %s -n %s %s=true %s"
        .formatted(
            names.cluster(), names.namespace(), Labels.REFUSE_PLAINTEXT, Labels.KEPT_BY_FLUX);
  }

  private static Optional<Blocker> present(PlanInput input) {
    var where =
        input.state().tls().plaintext().entrySet().stream()
            .filter(entry -> entry.getValue().ifKnown().orElse(0) > 0)
            .map(entry ->
                "%d at %s"
                    .formatted(
                        entry.getValue().ifKnown().orElseThrow(), input.name(entry.getKey())))
            .collect(Collectors.joining(", "));
    return where.isEmpty()
        ? Optional.empty()
        : Optional.of(
            Blocker.of(
                Reason.CLIENTS_IN_PLAINTEXT,
                "clients would be refused that have sessions on port %d: %s. Let them use TLS on port %d, or set spec.tls.clients to Accepted. %s"
                    .formatted(
                        ServerLine.CLIENT_PORT, where, ServerLine.TLS_CLIENT_PORT, remedy(input))));
  }
}
