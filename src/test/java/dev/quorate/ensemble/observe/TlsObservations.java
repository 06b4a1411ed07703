package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.TlsFacts;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.ArrayList;
import java.util.TreeMap;

/** Reads the TLS facts from the Secrets of an API server, without probing members. */
public final class TlsObservations {
  private TlsObservations() {}

  public static TlsFacts read(Ensemble ensemble, KubernetesClient client, Instant now) {
    var names = ensemble.names();
    var objects = new ArrayList<HasMetadata>(client.secrets().list().getItems());
    // The members serve TLS clients, also after spec.tls was removed.
    objects.add(
        Yaml.parse(
            StatefulSet.class,
            "{metadata: {name: zk}, spec: {template: {metadata: {annotations: {%s: Required}}}}}",
            Labels.TLS));
    var live = new LiveObjects(names.cluster(), objects);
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
