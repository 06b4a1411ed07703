package dev.quorate.ensemble.planner.tls;

import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.spec.Ensemble;

/**
 * Determines whether new pods accept TLS from clients. Removing {@code spec.tls} takes two rolling
 * restarts: after the first, every client can use plaintext, and members count those that do not.
 */
public final class NextClientTls {
  private NextClientTls() {}

  /** The result applies only to pods whose TLS stage has certificates. */
  public static ClientTls of(Ensemble ensemble, ObservedState state) {
    if (ensemble.tls().isPresent()) {
      return ClientTls.OPEN;
    }
    var current = state.clientTlsStages();
    // No client relies on a port that some member lacks.
    if (current.isEmpty() || current.contains(ClientTls.NONE)) {
      return ClientTls.NONE;
    }
    boolean mayHaveTlsClients =
        current.contains(ClientTls.OPEN)
            || NextTlsStage.isAnyMemberStarting(state)
            || TlsClientCheck.findBlocker(ensemble, state).isPresent();
    return mayHaveTlsClients ? ClientTls.CLOSING : ClientTls.NONE;
  }
}
