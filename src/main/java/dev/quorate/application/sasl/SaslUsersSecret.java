package dev.quorate.application.sasl;

import dev.quorate.ensemble.desired.AuthSecrets;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.SecretData;
import dev.quorate.runtime.resource.ConditionValue;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;

/**
 * Reads and writes the Secret from which the members of one ensemble get the SASL logins. A write
 * fails if the Secret has changed since it was read, so two users cannot claim the same login.
 */
record SaslUsersSecret(KubernetesClient client, CachedEnsemble ensemble, Secret secret) {

  /**
   * Creates the Secret if necessary, because an adoption waits for the logins before it creates any
   * object.
   */
  static SaslUsersSecret read(KubernetesClient client, CachedEnsemble ensemble)
      throws SaslUserSpec.RejectedException {
    var empty = AuthSecrets.emptyUsers(ensemble.ensemble());
    var secret = client.resource(empty).get();
    if (secret == null) {
      new ObjectWriter(client).createIfAbsent(empty);
      secret = client.resource(empty).require();
    }
    if (!secret
        .getMetadata()
        .getLabels()
        .entrySet()
        .containsAll(Labels.clusterSelector(ensemble.ensemble().names().cluster()).entrySet())) {
      throw new SaslUserSpec.RejectedException(
          ConditionValue.ofFalse(
              Reason.WAITING_FOR_CLUSTER,
              "the ZookeeperCluster does not own its Secret for SASL logins; check its conditions"));
    }
    return new SaslUsersSecret(client, ensemble, secret);
  }

  SortedMap<String, SaslLogin> logins() {
    return SaslLogin.readAll(data());
  }

  private Map<String, String> data() {
    return Objects.requireNonNullElse(secret.getData(), Map.of());
  }

  /**
   * Returns the revision of the next write. It is at least the current time, so that it also
   * increases if the Secret was deleted.
   */
  long nextRevision(Instant now) {
    long current =
        SecretData.decode(data(), SaslLogin.REVISION_KEY)
            .filter(text -> text.matches("[0-9]{1,15}"))
            .map(Long::parseLong)
            .orElse(0L);
    return Math.max(current + 1, now.toEpochMilli());
  }

  void put(SaslLogin login, long revision) {
    write(
        new HashMap<>(SecretData.encode(Map.of(SaslLogin.keyOf(login.name()), login.toText()))),
        revision);
  }

  void remove(Collection<String> names, long revision) {
    var changes = new HashMap<String, String>();
    names.forEach(name -> changes.put(SaslLogin.keyOf(name), null));
    write(changes, revision);
  }

  private void write(Map<String, String> changes, long revision) {
    changes.putAll(SecretData.encode(Map.of(SaslLogin.REVISION_KEY, Long.toString(revision))));
    new ObjectWriter(client)
        .mergePatch(
            secret,
            Map.of(
                "metadata",
                Map.of("resourceVersion", secret.getMetadata().getResourceVersion()),
                "data",
                changes));
    ensemble.sasl().servingMembers().keySet().forEach(pod -> promptKubelet(pod, revision));
  }

  /**
   * The kubelet updates a pod's Secret volumes when the pod changes, and otherwise only about once
   * a minute.
   */
  private void promptKubelet(String pod, long revision) {
    var target =
        new PodBuilder()
            .withNewMetadata()
            .withNamespace(secret.getMetadata().getNamespace())
            .withName(pod)
            .endMetadata()
            .build();
    try {
      new ObjectWriter(client)
          .mergePatch(
              target,
              Map.of(
                  "metadata",
                  Map.of("annotations", Map.of(Labels.SASL_REVISION, Long.toString(revision)))));
    } catch (KubernetesClientException _) {
      // The pod was deleted, or it gets the Secret later.
    }
  }
}
