package dev.quorate.tenant.user;

import dev.quorate.ensemble.desired.AuthSecrets;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Reads and writes the Secret from which the members of one ensemble get the SASL logins. A write
 * fails if the Secret has changed since it was read, so two users cannot claim the same login. Each
 * write raises the Secret's revision, by which the operator sees when a member has loaded a
 * password.
 */
record SaslUsersSecret(KubernetesClient client, CachedEnsemble ensemble, Optional<Secret> secret) {

  static SaslUsersSecret read(KubernetesClient client, CachedEnsemble ensemble) {
    var secret = client.resource(AuthSecrets.emptyUsers(ensemble.ensemble())).get();
    return new SaslUsersSecret(client, ensemble, Optional.ofNullable(secret));
  }

  /**
   * Creates a missing Secret, because the adoption of an existing ensemble waits for the logins
   * before the ensemble's controller creates any object.
   */
  static SaslUsersSecret readOrCreate(KubernetesClient client, CachedEnsemble ensemble) {
    var current = read(client, ensemble);
    if (current.secret().isPresent()) {
      return current;
    }
    new ObjectWriter(client).createIfAbsent(AuthSecrets.emptyUsers(ensemble.ensemble()));
    return read(client, ensemble);
  }

  SaslLogins logins() {
    var selector = Labels.clusterSelector(ensemble.ensemble().names().cluster());
    boolean isForeign =
        secret.isPresent()
            && !secret.get().getMetadata().getLabels().entrySet().containsAll(selector.entrySet());
    return new SaslLogins(SaslLogin.readAll(isForeign ? Map.of() : data()), isForeign);
  }

  private Map<String, String> data() {
    return secret.map(Secret::getData).orElseGet(Map::of);
  }

  /**
   * Writes entries, and assigns the revision of each new password.
   *
   * @param expected the entries from which the new ones were computed
   */
  void put(List<SaslLogin> entries, SaslLogins expected, Instant now) {
    var stored = logins();
    long revision = nextRevision(now);
    var texts = new HashMap<String, String>();
    boolean affectsMembers = false;
    for (var login : entries) {
      var old = stored.byName().get(login.name());
      if (stored.isForeign() || !Objects.equals(old, expected.byName().get(login.name()))) {
        throw new KubernetesClientException(
            "the SASL login was changed concurrently", HttpURLConnection.HTTP_CONFLICT, null);
      }
      boolean isNew = login.revision() == SaslLogins.UNASSIGNED_REVISION;
      texts.put(
          SaslLogin.keyOf(login.name()), (isNew ? login.withRevision(revision) : login).toText());
      affectsMembers |= old == null || !old.password().equals(login.password());
    }
    write(new HashMap<>(SecretData.encode(texts)), revision);
    if (affectsMembers) {
      promptKubelets(revision);
    }
  }

  /** Removes the entries whose owner matches. */
  void remove(Predicate<String> isOwner, Instant now) {
    var changes = new HashMap<String, String>();
    logins().byName().values().stream()
        .filter(login -> isOwner.test(login.owner()))
        .forEach(login -> changes.put(SaslLogin.keyOf(login.name()), null));
    if (!changes.isEmpty()) {
      long revision = nextRevision(now);
      write(changes, revision);
      promptKubelets(revision);
    }
  }

  /**
   * The revision is at least the current time, so that it also increases if the Secret was deleted.
   */
  private long nextRevision(Instant now) {
    long current =
        SecretData.decode(data(), SaslLogin.REVISION_KEY)
            .filter(text -> text.matches("[0-9]{1,15}"))
            .map(Long::parseLong)
            .orElse(0L);
    return Math.max(current + 1, now.toEpochMilli());
  }

  private void write(Map<String, String> changes, long revision) {
    changes.putAll(SecretData.encode(Map.of(SaslLogin.REVISION_KEY, Long.toString(revision))));
    var current = secret.orElseThrow();
    new ObjectWriter(client)
        .mergePatch(current, MergePatch.ifUnchanged(current).with("data", changes));
  }

  /**
   * The kubelet updates a pod's Secret volumes when the pod changes, and otherwise only about once
   * a minute.
   */
  private void promptKubelets(long revision) {
    var patch = MergePatch.EMPTY.withAnnotation(Labels.SASL_REVISION, Long.toString(revision));
    for (var pod : ensemble.sasl().pods()) {
      try {
        new ObjectWriter(client).patchPod(ensemble.ensemble().names().namespace(), pod, patch);
      } catch (KubernetesClientException _) {
        // The pod was deleted, or it gets the Secret later.
      }
    }
  }
}
