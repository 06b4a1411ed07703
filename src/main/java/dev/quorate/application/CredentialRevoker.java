package dev.quorate.application;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.application.sasl.SaslCredentials;
import dev.quorate.application.sasl.SaslLogins;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.Labels;
import dev.quorate.model.ResourceKeys;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Ends all credentials of a ZookeeperUser when its annotation {@code revoke-at} has a new value. It
 * removes them from the members and from the user's Secret. The ZookeeperZnode controller then
 * removes them from the ACLs, and {@link UserSecretWriter} issues new ones.
 */
record CredentialRevoker(KubernetesClient client, SaslLogins saslLogins) {
  /** The Secret annotation with the last request that was started. */
  private static final String STARTED_ANNOTATION = Labels.GROUP + "/revocation-started";

  private static final List<String> CREDENTIAL_KEYS =
      List.of(
          ResourceKeys.PASSWORD,
          CredentialIssuer.NEXT_PASSWORD_KEY,
          SaslCredentials.JAAS_KEY,
          ResourceKeys.TLS_KEY,
          ResourceKeys.TLS_CERTIFICATE,
          ResourceKeys.CLIENT_PEM,
          ClientCertificateIssuer.KEY_STORE);

  /**
   * The last revocation of a user.
   *
   * @param started the request whose credentials were removed from the Secret
   * @param completed the request whose credentials were also removed from all ACLs
   */
  record Progress(String started, String completed) {
    /** A new Secret has none of the credentials that the user's annotation revokes. */
    static Progress of(ZookeeperUser user, Optional<Secret> secret) {
      return secret
          .map(existing ->
              new Progress(
                  OwnedObjectMetadata.annotation(existing, STARTED_ANNOTATION),
                  OwnedObjectMetadata.annotation(existing, Labels.REVOKE_AT)))
          .orElseGet(() -> new Progress(request(user), ""));
    }

    boolean isRunning() {
      return !started.equals(completed);
    }

    Progress complete() {
      return new Progress(started, started);
    }

    Map<String, String> toAnnotations() {
      var annotations =
          new TreeMap<>(Map.of(STARTED_ANNOTATION, started, Labels.REVOKE_AT, completed));
      return started.isEmpty() && completed.isEmpty() ? Map.of() : annotations;
    }
  }

  static String request(ZookeeperUser user) {
    return OwnedObjectMetadata.annotation(user, Labels.REVOKE_AT);
  }

  /**
   * Starts a requested revocation. The user's Secret is written last, so that the steps are
   * repeated if the operator stops between them.
   *
   * @return whether a revocation has to wait, because ACLs cannot be changed now
   */
  boolean startIfRequested(ZookeeperUser user, CachedEnsemble cached) {
    var request = request(user);
    if (request.isEmpty()) {
      return false;
    }
    new RevokedUsers(client, cached.ensemble()).add(user);
    var secret = UserSecretWriter.readOwned(client, user);
    var progress = Progress.of(user, secret);
    boolean isPaused = cached.ensemble().paused() || cached.ensemble().requests().stopped();
    if (secret.isPresent() && progress.started().equals(request)) {
      return isPaused && progress.isRunning();
    }

    saslLogins.revoke(user, cached);
    if (!isPaused) {
      secret.ifPresent(existing -> removeCredentials(existing, request));
    }
    return isPaused;
  }

  /** A server-side apply would keep a password that a different field manager has written. */
  private void removeCredentials(Secret secret, String request) {
    var data = new HashMap<String, String>();
    CREDENTIAL_KEYS.forEach(key -> data.put(key, null));
    var annotations = new HashMap<>(LoginHistory.annotationsAfterRevocation());
    annotations.putAll(new Progress(request, "").toAnnotations());
    new ObjectWriter(client)
        .mergePatch(secret, Map.of("metadata", Map.of("annotations", annotations), "data", data));
  }
}
