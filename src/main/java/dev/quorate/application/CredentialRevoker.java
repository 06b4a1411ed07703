package dev.quorate.application;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.application.revocation.Revocation;
import dev.quorate.application.revocation.RevocationStore;
import dev.quorate.application.sasl.SaslCredentials;
import dev.quorate.application.sasl.SaslLogins;
import dev.quorate.application.tree.UserIdentity;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.Labels;
import dev.quorate.model.MergePatch;
import dev.quorate.model.ResourceKeys;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.write.ObjectWriter;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Ends all credentials of a ZookeeperUser when its annotation {@code revoke-at} has a new value. It
 * records them, and removes them from the members and from the user's Secret. The ZookeeperZnode
 * controller then removes them from the ACLs, and {@link UserSecretWriter} issues new ones.
 */
record CredentialRevoker(
    KubernetesClient client, SaslLogins saslLogins, UserZnodeIndex index, InstantSource clock) {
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
                  OwnedObjectMetadata.annotation(existing, Labels.REVOCATION_STARTED),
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
          new TreeMap<>(Map.of(Labels.REVOCATION_STARTED, started, Labels.REVOKE_AT, completed));
      return started.isEmpty() && completed.isEmpty() ? Map.of() : annotations;
    }
  }

  static String request(ZookeeperUser user) {
    return OwnedObjectMetadata.annotation(user, Labels.REVOKE_AT);
  }

  /** Returns whether the user requests a revocation that has not completed. */
  boolean isPending(ZookeeperUser user) {
    return !request(user).isEmpty()
        && !request(user)
            .equals(Progress.of(user, UserSecretWriter.readOwned(client, user)).completed());
  }

  /**
   * Starts a requested revocation, and repeats the last one if older Secrets have come back. The
   * user's Secret is written last, so that the steps are repeated if the operator stops between
   * them.
   */
  void enforce(ZookeeperUser user, CachedEnsemble cached) {
    var name = UserIdentity.nameOf(ResourceID.fromResource(user));
    var store = new RevocationStore(client, cached.ensemble());
    var known = store.read();
    if (request(user).isEmpty() && !known.contains(name)) {
      return;
    }
    var secret = UserSecretWriter.readOwned(client, user);
    boolean isRequested = isRequested(user, secret, known.of(name));
    if (!isRequested && !known.contains(name)) {
      return;
    }

    var claimed = ClaimedCredentials.of(user, secret, known);
    var last = lastRevocation(user, cached, claimed, isRequested);
    boolean endsSecret = isRequested || claimed.predates(last);
    var validSubject = claimed.subject(last.subjectSuffix());
    var ended = claimed.logins(clock.instant()).filter(login -> !login.equals(validSubject));
    var entry = endsSecret ? last.plus(ended.toList()) : last;
    var revocations =
        entry.equals(known.of(name)) ? known : store.update(all -> all.with(name, entry));
    if (isRequested) {
      saslLogins.revoke(user, cached);
    }
    saslLogins.endRevoked(user, cached, revocations);
    if (endsSecret) {
      secret.ifPresent(existing -> removeIfAclsCanChange(user, existing, entry, cached));
    }
  }

  private void removeIfAclsCanChange(
      ZookeeperUser user, Secret secret, Revocation entry, CachedEnsemble cached) {
    if (!cached.ensemble().paused() && !cached.ensemble().requests().stopped()) {
      removeCredentials(user, secret, entry);
    }
  }

  private static boolean isRequested(ZookeeperUser user, Optional<Secret> secret, Revocation last) {
    var request = request(user);
    boolean isStarted =
        secret.isPresent()
            ? Progress.of(user, secret).started().equals(request)
            : last.answers(request);
    return !request.isEmpty() && !isStarted;
  }

  /** Returns the user's entry for the record, which is new if the request is. */
  private Revocation lastRevocation(
      ZookeeperUser user, CachedEnsemble cached, ClaimedCredentials claimed, boolean isRequested) {
    var last = claimed.revocations().of(claimed.name());
    // A recreated user can use the value of an earlier request again.
    boolean isNew =
        isRequested
            && (!last.answers(request(user)) || claimed.suffix().equals(last.subjectSuffix()));
    if (!isNew && !last.equals(Revocation.UNKNOWN)) {
      return last;
    }
    var logins = new ArrayList<>(saslLogins.findRevoked(user, cached, isNew));
    logins.add(claimed.subject(last.subjectSuffix()));
    var now = clock.instant();
    if (!isNew && !claimed.suffix().isEmpty()) {
      // Earlier releases kept the result of a revocation only in the user's Secret.
      var changedAt =
          LoginHistory.fromAnnotations("", claimed.annotations(), _ -> false, now).changedAt();
      return last.next(claimed.suffix(), changedAt, request(user)).plus(logins);
    }
    index.identityOf(ResourceID.fromResource(user)).stream()
        .filter(identity -> !identity.isRevoked())
        .flatMap(identity -> identity.logins().stream())
        .filter(login -> !UserIdentity.isSasl(login))
        .forEach(logins::add);
    return last.next(LoginHistory.newSubjectSuffix(), now, request(user)).plus(logins);
  }

  /** A server-side apply would keep a password that a different field manager has written. */
  private void removeCredentials(ZookeeperUser user, Secret secret, Revocation revocation) {
    var data = new HashMap<String, String>();
    CREDENTIAL_KEYS.forEach(key -> data.put(key, null));
    var annotations =
        new HashMap<>(LoginHistory.annotationsAfterRevocation(revocation.subjectSuffix()));
    annotations.putAll(new Progress(request(user), "").toAnnotations());
    new ObjectWriter(client)
        .mergePatch(secret, MergePatch.of("metadata.annotations", annotations).with("data", data));
  }
}
