package dev.quorate.execute;

import dev.quorate.facts.ObservedState;
import dev.quorate.facts.PodFacts;
import dev.quorate.model.MemberId;
import dev.quorate.model.Reason;
import dev.quorate.model.ServerLine;
import dev.quorate.model.ServerLine.ClientPort;
import dev.quorate.model.TlsStage;
import dev.quorate.plan.Action;
import dev.quorate.plan.RemainingVoters;
import dev.quorate.plan.WriteResult;
import dev.quorate.zookeeper.ClientCertificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/** Runs the write check on all voters that an action relies on, in parallel. */
record RemainingVotersCheck(RemainingVotersCheck.OfServer check) {
  /** The check of one server; see {@link dev.quorate.zookeeper.WriteCheck}. */
  @FunctionalInterface
  interface OfServer {
    Optional<String> failure(ClientPort server, Optional<ClientCertificate> certificate)
        throws InterruptedException;
  }

  /**
   * @param certificate the operator's, for members that reject plaintext
   */
  WriteResult before(Action action, ObservedState state, Optional<ClientCertificate> certificate) {
    List<Callable<Optional<String>>> checks = new ArrayList<>();
    for (MemberId voter : RemainingVoters.after(action, state.quorum())) {
      checks.add(() -> failure(voter, state, certificate));
    }
    List<String> failures = new ArrayList<>();
    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (var result : threads.invokeAll(checks)) {
        result.get().ifPresent(failures::add);
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      failures.add("the operator was interrupted during the write check");
    } catch (ExecutionException e) {
      throw new IllegalStateException("the write check failed", e.getCause());
    }
    return failures.isEmpty()
        ? WriteResult.unchanged()
        : new WriteResult.Failed(
            Reason.VOTER_NOT_SYNCED,
            "%s: postponed, because %s"
                .formatted(ActionText.of(action), String.join("; ", failures)));
  }

  private Optional<String> failure(
      MemberId voter, ObservedState state, Optional<ClientCertificate> certificate)
      throws InterruptedException {
    var pod = state.member(voter).pod().filter(_ -> !state.quorum().foreign().contains(voter));
    boolean tls = pod.filter(p -> p.refusesPlaintext() || p.tls() == TlsStage.REQUIRED).isPresent();
    int port = tls ? ServerLine.TLS_CLIENT_PORT : ServerLine.CLIENT_PORT;
    var server =
        pod.isPresent()
            ? pod.flatMap(PodFacts::ip).map(ip -> new ClientPort(ip, port))
            : externalAddress(voter, state);
    var failure =
        server.isPresent()
            ? check.failure(server.get(), certificate.filter(_ -> tls))
            : Optional.of("its address is unknown");
    String name = pod.map(PodFacts::name).orElse("server." + voter);
    return failure.map(why -> "%s cannot be relied on for the quorum: %s".formatted(name, why));
  }

  private static Optional<ClientPort> externalAddress(MemberId voter, ObservedState state) {
    return state
        .quorum()
        .config()
        .ifKnown()
        .flatMap(config -> config.server(voter))
        .map(line -> line.asked().orElse(new ClientPort(line.host(), ServerLine.CLIENT_PORT)));
  }
}
