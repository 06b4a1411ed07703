package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.model.Ensemble;
import dev.quorate.model.TlsSettings;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.TreeMap;

/** Reads the TLS facts from the Secrets of an API server, without probing members. */
public final class TlsObservations {
  private TlsObservations() {}

  public static TlsFacts read(Ensemble ensemble, KubernetesClient client, Instant now) {
    var names = ensemble.names();
    var live = new LiveObjects(names.cluster(), client.secrets().list().getItems());
    var external =
        ensemble
            .tls()
            .flatMap(TlsSettings::certificate)
            .map(source -> ExternalCertificateLookup.read(source, names, live, client, now))
            .orElseGet(ExternalCertificateLookup::none);
    return new TlsReader(null, null)
        .read(names, ensemble.tls(), live, new TreeMap<>(), external.facts());
  }
}
