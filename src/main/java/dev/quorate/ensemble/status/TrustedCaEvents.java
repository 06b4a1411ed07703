package dev.quorate.ensemble.status;

import dev.quorate.ensemble.plan.Action;
import dev.quorate.ensemble.state.ObservedState;
import dev.quorate.model.Reason;
import java.util.List;

/** Warns when the operator takes a CA of {@code spec.tls.trustedCAs} away from the members. */
record TrustedCaEvents(EventCollector events) {
  void collect(ObservedState observed, List<Action> done) {
    var removed = observed.auth().credentials().removedClientCas();
    // Once TLS is off, the CAs are only cleaned up.
    if (!removed.isEmpty()
        && observed.servesTlsClients()
        && done.contains(new Action.CopyCredentials())) {
      events.add(
          Reason.TRUSTED_CA_REMOVED,
          ("A CA was removed from spec.tls.trustedCAs or from one of its Secrets. Within five"
                  + " minutes, clients cannot connect or reconnect with its certificates; open"
                  + " connections stay until they close. To undo this, add the CA again. Removed: %s")
              .formatted(String.join("; ", removed)));
    }
  }
}
