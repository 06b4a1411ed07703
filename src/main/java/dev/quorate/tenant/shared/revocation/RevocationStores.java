package dev.quorate.tenant.shared.revocation;

import dev.quorate.ensemble.lookup.CachedEnsemble;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** Keeps one {@link RevocationStore} for each ensemble, so that all readers see each write. */
public final class RevocationStores {
  private final Map<ResourceID, RevocationStore> stores = new ConcurrentHashMap<>();
  private final KubernetesClient client;

  public RevocationStores(KubernetesClient client) {
    this.client = client;
  }

  public RevocationStore of(CachedEnsemble cached) {
    var store =
        stores.computeIfAbsent(cached.id(), _ -> new RevocationStore(client, cached.ensemble()));
    store.setEnsemble(cached.ensemble());
    return store;
  }

  void remove(ResourceID cluster) {
    stores.remove(cluster);
  }
}
