package dev.quorate.tenant.shared;

import dev.quorate.ensemble.desired.AuthSecrets;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.Reason;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.tenant.credential.sasl.SaslUserSpec;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Reads and writes the Secret from which the members of one ensemble get the SASL logins. A write
 * fails if the Secret has changed since it was read, so two users cannot claim the same login.
 */
public record SaslUsersSecret(KubernetesClient client, CachedEnsemble ensemble, Secret secret) {
  private static final int MAX_BYTES_PER_TENANT = 64 * 1024;

  /** Leaves the rest of the 1 MiB that a Secret can have to the ensemble's namespace. */
  private static final int MAX_BYTES_FOR_TENANTS = 768 * 1024;

  /** Returns empty if the Secret does not exist, or does not belong to the ensemble. */
  public static Optional<SaslUsersSecret> find(KubernetesClient client, CachedEnsemble ensemble) {
    var selector = Labels.clusterSelector(ensemble.ensemble().names().cluster());
    return Optional.ofNullable(client.resource(AuthSecrets.emptyUsers(ensemble.ensemble())).get())
        .filter(
            secret -> secret.getMetadata().getLabels().entrySet().containsAll(selector.entrySet()))
        .map(secret -> new SaslUsersSecret(client, ensemble, secret));
  }

  /**
   * Creates the Secret if necessary, because an adoption waits for the logins before it creates any
   * object.
   */
  public static SaslUsersSecret read(KubernetesClient client, CachedEnsemble ensemble)
      throws SaslUserSpec.RejectedException {
    return find(client, ensemble)
        .or(() -> {
          new ObjectWriter(client).createIfAbsent(AuthSecrets.emptyUsers(ensemble.ensemble()));
          return find(client, ensemble);
        })
        .orElseThrow(() ->
            new SaslUserSpec.RejectedException(
                ConditionValue.ofFalse(
                    Reason.WAITING_FOR_CLUSTER,
                    "the ZookeeperCluster does not own its Secret for SASL logins; check its conditions")));
  }

  /**
   * Returns whether the entry of a user outside the ensemble's namespace stays within the limits.
   */
  public boolean hasRoomFor(SaslLogin login, String namespace) {
    var all = new TreeMap<>(logins());
    var old = all.put(login.name(), login);
    var own = all.values().stream().filter(other -> other.owner().startsWith(namespace + "/"));
    return (old != null && size(login) <= size(old))
        || (own.mapToInt(SaslUsersSecret::size).sum() <= MAX_BYTES_PER_TENANT
            && all.values().stream().mapToInt(SaslUsersSecret::size).sum()
                <= MAX_BYTES_FOR_TENANTS);
  }

  private static int size(SaslLogin login) {
    return SaslLogin.keyOf(login.name()).length() + login.toText().length();
  }

  public SortedMap<String, SaslLogin> logins() {
    return SaslLogin.readAll(data());
  }

  private Map<String, String> data() {
    return Objects.requireNonNullElse(secret.getData(), Map.of());
  }

  /**
   * Returns the revision of the next write. It is at least the current time, so that it also
   * increases if the Secret was deleted.
   */
  public long nextRevision(Instant now) {
    long current =
        SecretData.decode(data(), SaslLogin.REVISION_KEY)
            .filter(text -> text.matches("[0-9]{1,15}"))
            .map(Long::parseLong)
            .orElse(0L);
    return Math.max(current + 1, now.toEpochMilli());
  }

  /** Writes the entries that differ from the stored ones. */
  public void put(Collection<SaslLogin> entries, long revision) {
    var stored = logins();
    var changes = new HashMap<String, String>();
    boolean affectsMembers = false;
    for (var login : entries) {
      var old = stored.get(login.name());
      if (!login.equals(old)) {
        changes.put(SaslLogin.keyOf(login.name()), login.toText());
        affectsMembers |= old == null || !old.password().equals(login.password());
      }
    }
    if (!changes.isEmpty()) {
      write(new HashMap<>(SecretData.encode(changes)), revision);
    }
    if (affectsMembers) {
      promptKubelets(revision);
    }
  }

  public void remove(Collection<String> names, long revision) {
    var changes = new HashMap<String, String>();
    names.forEach(name -> changes.put(SaslLogin.keyOf(name), null));
    write(changes, revision);
    promptKubelets(revision);
  }

  private void write(Map<String, String> changes, long revision) {
    changes.putAll(SecretData.encode(Map.of(SaslLogin.REVISION_KEY, Long.toString(revision))));
    new ObjectWriter(client)
        .mergePatch(secret, MergePatch.ifUnchanged(secret).with("data", changes));
  }

  private void promptKubelets(long revision) {
    ensemble.sasl().pods().forEach(pod -> promptKubelet(pod, revision));
  }

  /**
   * The kubelet updates a pod's Secret volumes when the pod changes, and otherwise only about once
   * a minute.
   */
  private void promptKubelet(String pod, long revision) {
    try {
      var patch = MergePatch.EMPTY.withAnnotation(Labels.SASL_REVISION, Long.toString(revision));
      new ObjectWriter(client).patchPod(secret.getMetadata().getNamespace(), pod, patch);
    } catch (KubernetesClientException _) {
      // The pod was deleted, or it gets the Secret later.
    }
  }
}
