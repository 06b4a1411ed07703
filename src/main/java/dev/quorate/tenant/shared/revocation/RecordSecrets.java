package dev.quorate.tenant.shared.revocation;

import dev.quorate.ensemble.desired.AuthSecrets;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BinaryOperator;
import java.util.function.UnaryOperator;

/**
 * Stores a map of any size in numbered Secrets of the ensemble's namespace. Only this class writes
 * them, but an administrator may restore or delete one. It reads them again after a second, or
 * later if they are large.
 */
public final class RecordSecrets {
  /** Half of a Secret's limit, because a rolled back operator adds entries to the first Secret. */
  private static final int MAX_BYTES = 512 * 1024;

  private static final int BYTES_READ_PER_SECOND = 64 * 1024;
  private static final int MAX_ATTEMPTS = 5;
  private static final Set<Integer> OUTDATED =
      Set.of(HttpURLConnection.HTTP_CONFLICT, HttpURLConnection.HTTP_NOT_FOUND);

  private final KubernetesClient client;
  private final String kind;
  private final BinaryOperator<String> merge;
  private final SortedMap<Integer, Part> parts = new TreeMap<>();
  private SortedMap<String, String> entries = Collections.emptySortedMap();
  private int size;
  private boolean isLoaded;
  private long loadedAtNanos;

  /** One Secret, without its encoded data. */
  private record Part(Secret secret, Map<String, String> entries) {
    static Part of(Secret secret) {
      var entries = SecretData.decodeAll(Objects.requireNonNullElse(secret.getData(), Map.of()));
      secret.setData(null);
      secret.getMetadata().setManagedFields(null);
      return new Part(secret, entries);
    }
  }

  /**
   * Creates the map.
   *
   * @param kind the end of the first Secret's name
   * @param merge combines the values of a key that is in two Secrets
   */
  public RecordSecrets(KubernetesClient client, String kind, BinaryOperator<String> merge) {
    this.client = client;
    this.kind = kind;
    this.merge = merge;
  }

  /** Returns the same object until an entry changes. */
  synchronized SortedMap<String, String> read(Ensemble ensemble) {
    var maxAge = Duration.ofSeconds(Math.max(1, size / BYTES_READ_PER_SECOND));
    if (!isLoaded || System.nanoTime() - loadedAtNanos >= maxAge.toNanos()) {
      load(ensemble);
    }
    return entries;
  }

  /** Returns the entries as they were last read or written, however long ago. */
  synchronized SortedMap<String, String> lastRead(Ensemble ensemble) {
    return isLoaded ? entries : read(ensemble);
  }

  private void load(Ensemble ensemble) {
    var found = new TreeMap<Integer, Part>();
    var first = client.resource(AuthSecrets.emptyRecord(ensemble, kind, 0)).get();
    if (first != null) {
      found.put(0, Part.of(first));
    }
    boolean isLarge = first != null && RecordLayout.size(found.get(0).entries()) > MAX_BYTES / 2;
    boolean hadFurtherSecrets = !parts.tailMap(1).isEmpty();
    if (!isLoaded || isLarge || hadFurtherSecrets) {
      listFurtherSecrets(ensemble).forEach((number, secret) -> found.put(number, Part.of(secret)));
    }
    parts.clear();
    parts.putAll(found);
    combineParts();
    isLoaded = true;
    loadedAtNanos = System.nanoTime();
  }

  private Map<Integer, Secret> listFurtherSecrets(Ensemble ensemble) {
    var prefix = AuthSecrets.emptyRecord(ensemble, kind, 0).getMetadata().getName() + "-";
    var secrets = new HashMap<Integer, Secret>();
    var listed =
        client
            .secrets()
            .inNamespace(ensemble.names().namespace())
            .withLabels(AuthSecrets.recordSelector(ensemble, kind))
            .list();
    for (var secret : listed.getItems()) {
      var name = secret.getMetadata().getName();
      var number = name.startsWith(prefix) ? name.substring(prefix.length()) : "";
      if (number.matches("[1-9][0-9]{0,5}")) {
        secrets.put(Integer.parseInt(number), secret);
      }
    }
    return secrets;
  }

  private void combineParts() {
    var all = new TreeMap<String, String>();
    for (var part : parts.values()) {
      part.entries().forEach((key, text) -> all.merge(key, text, merge));
    }
    if (!all.equals(entries)) {
      entries = Collections.unmodifiableSortedMap(all);
      size = RecordLayout.size(all);
    }
  }

  /** Writes a change, and returns whether it changed an entry. Repeats it after a conflict. */
  synchronized boolean update(Ensemble ensemble, UnaryOperator<SortedMap<String, String>> change) {
    for (int attempt = 1; ; attempt++) {
      var current = read(ensemble);
      var next = change.apply(current);
      if (next.equals(current)) {
        // A failed attempt may have written a part of the change.
        return attempt > 1;
      }
      try {
        write(ensemble, next);
        return true;
      } catch (KubernetesClientException e) {
        isLoaded = false;
        if (attempt == MAX_ATTEMPTS || !OUTDATED.contains(e.getCode())) {
          throw e;
        }
      }
    }
  }

  /** An entry that moves is written to its new Secret before it leaves the previous one. */
  private void write(Ensemble ensemble, SortedMap<String, String> next) {
    var stored = new TreeMap<Integer, Map<String, String>>();
    parts.forEach((number, part) -> stored.put(number, part.entries()));
    var desired = RecordLayout.distribute(stored, next, MAX_BYTES);
    desired.forEach((number, texts) -> {
      var changed = new HashMap<>(texts);
      changed.entrySet().removeAll(stored.getOrDefault(number, Map.of()).entrySet());
      patch(ensemble, number, SecretData.encode(changed));
    });
    stored.forEach((number, texts) -> {
      var removed = new HashMap<String, String>();
      texts.keySet().stream()
          .filter(key -> !desired.get(number).containsKey(key))
          .forEach(key -> removed.put(key, null));
      patch(ensemble, number, removed);
    });
    combineParts();
  }

  private void patch(Ensemble ensemble, int number, Map<String, String> data) {
    if (data.isEmpty()) {
      return;
    }
    var writer = new ObjectWriter(client);
    var secret = AuthSecrets.emptyRecord(ensemble, kind, number);
    var written =
        parts.containsKey(number)
            ? writer.mergePatch(
                secret, MergePatch.ifUnchanged(parts.get(number).secret()).with("data", data))
            : writer.create(secret.edit().withData(data).build());
    parts.put(number, Part.of(written));
  }

  /** Makes the Secrets that were last read follow the retention of the voters' PVCs. */
  synchronized void updateOwners(Ensemble ensemble) {
    var desired = AuthSecrets.emptyRecord(ensemble, kind, 0).getMetadata().getOwnerReferences();
    for (var number : List.copyOf(parts.keySet())) {
      var secret = parts.get(number).secret();
      var owners = new ArrayList<>(secret.getMetadata().getOwnerReferences());
      boolean isOwned = owners.removeIf(owner -> owner.getKind().equals(ensemble.owner().kind()));
      // Like the PVCs of a paused ensemble, the Secrets can only lose their owner.
      boolean losesOwner = desired.isEmpty() && isOwned;
      boolean getsOwner = !desired.isEmpty() && owners.isEmpty() && !isOwned && !ensemble.paused();
      if (losesOwner || getsOwner) {
        owners.addAll(desired);
        var patch = MergePatch.of("metadata.ownerReferences", owners);
        parts.put(number, Part.of(new ObjectWriter(client).mergePatch(secret, patch)));
        combineParts();
      }
    }
  }
}
