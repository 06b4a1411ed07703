package dev.quorate.tenant.user;

import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.tenant.credential.CaSecrets;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the CAs of an ensemble once for all users that are reconciled together. They are read again
 * as soon as the ensemble reports different certificates.
 */
public final class CaSecretCache {

  private static final Duration MAX_AGE = Duration.ofSeconds(5);

  private final KubernetesClient client;
  private final Map<ResourceID, Entry> entries = new HashMap<>();

  private record Entry(CachedEnsemble ensemble, CaSecrets secrets, long readAtNanos) {}

  public CaSecretCache(KubernetesClient client) {
    this.client = client;
  }

  synchronized CaSecrets read(CachedEnsemble cached) {
    long now = System.nanoTime();
    entries.values().removeIf(entry -> now - entry.readAtNanos() > MAX_AGE.toNanos());
    var known = entries.get(cached.id());
    if (known != null && known.ensemble().hasSameClientViewAs(cached)) {
      return known.secrets();
    }
    var names = cached.ensemble().names();
    var secrets =
        new CaSecrets(
            read(names, names.caSecret()),
            read(names, names.tlsSecret()),
            read(names, names.clientTlsSecret()));
    entries.put(cached.id(), new Entry(cached, secrets, now));
    return secrets;
  }

  private Map<String, String> read(ResourceNames names, String name) {
    var secret = client.secrets().inNamespace(names.namespace()).withName(name).get();
    return SecretData.decodeAll(
        Optional.ofNullable(secret).map(Secret::getData).orElseGet(Map::of));
  }
}
