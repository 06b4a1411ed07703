package dev.quorate.ensemble.execute.voters;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.plan.RemainingVoters;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerLine.ClientPort;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.zookeeper.session.Login;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;

/**
 * Runs the write check immediately before a disruptive action, in parallel on all voters that must
 * keep the quorum during it. The action is safe only if each of them can take part in a write at
 * this moment (invariant I1).
 */
public record RemainingVotersCheck(RemainingVotersCheck.ServerCheck check) {
  /** The check of one server; see {@link dev.quorate.zookeeper.session.WriteCheck}. */
  @FunctionalInterface
  public interface ServerCheck {
    Optional<String> findFailure(ClientPort server, Login.Anonymous login);
  }

  /**
   * Returns one message for each voter that failed the check, or an empty list if the action is
   * safe.
   *
   * @param login a login with the operator's certificate, for members that reject plaintext, and
   *     with its admission, for members with SASL
   */
  public List<String> findFailures(Action action, ObservedState state, Login.Anonymous login) {
    List<Callable<Optional<String>>> checks = new ArrayList<>();
    for (MemberId voter : votersToCheck(action, state)) {
      checks.add(() -> findFailure(voter, action, state, login));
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
    return failures;
  }

  /**
   * A quarantined voter rejects the check. It is left out if the others are a majority without it.
   */
  private static Collection<MemberId> votersToCheck(Action action, ObservedState state) {
    var remaining = RemainingVoters.afterAction(action, state.quorum());
    var quarantine = state.memberRecords().quarantine();
    var checkable = remaining.stream().filter(id -> !quarantine.mayRejectSessions(id)).toList();
    int voters = state.quorum().synced().size() + state.quorum().unsyncedVoters().size();
    return 2 * checkable.size() > Math.max(voters, remaining.size()) ? checkable : remaining;
  }

  private Optional<String> findFailure(
      MemberId voter, Action action, ObservedState state, Login.Anonymous login) {
    var pod = state.member(voter).pod().filter(_ -> !state.quorum().external().contains(voter));
    boolean tls =
        pod.filter(p ->
                p.has(PodFacts.Flag.REJECTS_PLAINTEXT)
                    || (p.tls() == TlsStage.REQUIRED && p.clientTls().hasPort()))
            .isPresent();
    boolean sasl = pod.filter(p -> p.settings().auth().servesSasl()).isPresent();
    int port = tls ? ServerLine.TLS_CLIENT_PORT : ServerLine.CLIENT_PORT;
    var server =
        pod.isPresent()
            ? pod.flatMap(PodFacts::ip).map(ip -> new ClientPort(ip, port))
            : externalAddress(voter, action, state);
    var failure =
        server.isPresent()
            ? check.findFailure(
                server.get(),
                new Login.Anonymous(
                    login.certificate().filter(_ -> tls), login.admission().filter(_ -> sasl)))
            : Optional.of("its address is unknown");
    String name = pod.map(PodFacts::name).orElse("server." + voter);
    return failure.map(cause ->
        "%s failed the write check and cannot be counted for the quorum: %s"
            .formatted(name, cause));
  }

  /**
   * A source server that rejoins in a migration's rollback has a server line only in the action.
   */
  private static Optional<ClientPort> externalAddress(
      MemberId voter, Action action, ObservedState state) {
    var joining =
        action instanceof Action.Reconfigure reconfigure
            ? reconfigure.change().joining()
            : List.<ServerLine>of();
    return state
        .quorum()
        .config()
        .ifKnown()
        .flatMap(config -> config.server(voter))
        .or(() -> joining.stream().filter(line -> line.id().equals(voter)).findFirst())
        .map(line ->
            line.plaintextEndpoint().orElse(new ClientPort(line.host(), ServerLine.CLIENT_PORT)));
  }
}
