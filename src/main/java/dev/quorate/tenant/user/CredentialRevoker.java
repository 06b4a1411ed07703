package dev.quorate.tenant.user;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.MergePatch;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.tenant.credential.ClientCertificateIssuer;
import dev.quorate.tenant.credential.CredentialIssuer;
import dev.quorate.tenant.credential.LoginHistory;
import dev.quorate.tenant.credential.SaslCredentials;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.ClaimedCredentials;
import dev.quorate.tenant.credential.revocation.Revocation;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import dev.quorate.tenant.shared.SuperuserCheck;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.tenant.shared.revocation.RevocationStores;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.net.HttpURLConnection;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Ends all credentials of a ZookeeperUser when its annotation {@code revoke-at} has a new value. It
 * records them, so that the members deny them, and removes them from the members' and the user's
 * Secret. The ZookeeperZnode controller then removes them from the ACLs, and {@link
 * UserSecretWriter} issues new ones. It also records the revocation of a user that leaves its
 * ensemble.
 */
public record CredentialRevoker(
    KubernetesClient client,
    RevocationStores stores,
    SaslLogins saslLogins,
    UserZnodeIndex index,
    SuperuserCheck superuser,
    InstantSource clock)
    implements UserRegistry.Revoker {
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
    var store = stores.of(cached);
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
    if (!cached.ensemble().paused()
        && !cached.ensemble().requests().stopped()
        && superuser.findBlocker(cached).isEmpty()) {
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
    logins.addAll(knownLogins(user));
    return last.next(LoginHistory.newSubjectSuffix(), now, request(user))
        .plus(stores.of(cached).issued().of(claimed.name()))
        .plus(logins);
  }

  @Override
  public List<String> knownLogins(ZookeeperUser user) {
    return index.identityOf(ResourceID.fromResource(user)).stream()
        .filter(identity -> !identity.isRevoked())
        .flatMap(identity -> identity.logins().stream())
        .filter(login -> !UserIdentity.isSasl(login))
        .toList();
  }

  @Override
  public List<String> storedLogins(ZookeeperUser user, CachedEnsemble cached) {
    var secret = UserSecretWriter.readOwned(client, user);
    if (secret.isEmpty()) {
      return List.of();
    }
    var claimed = ClaimedCredentials.of(user, secret, stores.of(cached).read());
    return claimed.logins(clock.instant()).toList();
  }

  @Override
  public List<String> currentPaths(ZookeeperUser user, ResourceID cluster) {
    return index.pathsOf(ResourceID.fromResource(user), cluster);
  }

  /** Returns whether the ZookeeperZnodes of the user have removed its revoked logins. */
  public boolean hasCleanAcls(ZookeeperUser user, CachedEnsemble cached) {
    var revocations = stores.of(cached).read();
    var id = ResourceID.fromResource(user);
    var identity =
        index.identityOf(id).orElseGet(() -> UserIdentity.revoked(UserIdentity.nameOf(id)));
    return identity.logins().stream().noneMatch(revocations::isRevoked)
        && index.aclsContainOnly(user, identity);
  }

  @Override
  public void revokeDeparted(ZookeeperUser user, CachedEnsemble cached, List<String> paths) {
    var secret = readIfPermitted(user);
    recordDeparture(user, secret, cached, paths);
    secret.ifPresent(this::reset);
    index.removeUser(ResourceID.fromResource(user));
  }

  @Override
  public void revokeAbsent(ZookeeperUser user, CachedEnsemble cached, List<String> paths) {
    recordDeparture(user, Optional.empty(), cached, paths);
    var id = ResourceID.fromResource(user);
    // A successor may already use a different ensemble.
    if (index.clusterOf(id).orElseGet(cached::id).equals(cached.id())) {
      index.removeUser(id);
    }
  }

  /**
   * A SASL name stays denied only until a new user has it again.
   *
   * @param paths the subtrees that have had the user in their ACLs
   */
  private void recordDeparture(
      ZookeeperUser user, Optional<Secret> secret, CachedEnsemble cached, List<String> paths) {
    var store = stores.of(cached);
    var claimed = ClaimedCredentials.of(user, secret, store.read());
    var name = claimed.name();
    var sasl = saslLogins.entriesOf(user, cached).toList();
    var logins =
        Stream.of(
                claimed.logins(clock.instant()),
                Stream.of(claimed.subject(claimed.revocations().of(name).subjectSuffix())),
                knownLogins(user).stream(),
                sasl.stream().flatMap(Revocations::saslPasswords))
            .flatMap(each -> each)
            .toList();
    var request = "departure of " + user.getMetadata().getUid();
    var issued = store.issued().of(name);
    store.update(all -> {
      var last = all.of(name);
      return last.departure().absent() && last.answers(request)
          ? all
          : all.with(
              name,
              last.next(LoginHistory.newSubjectSuffix(), clock.instant(), request)
                  .plus(issued)
                  .plus(logins)
                  .departed(sasl.stream().map(SaslLogin::name).toList(), paths));
    });
    saslLogins.remove(user, cached);
  }

  /** A namespaced installation loses its permissions when the user's namespace is deleted. */
  private Optional<Secret> readIfPermitted(ZookeeperUser user) {
    try {
      return UserSecretWriter.readOwned(client, user);
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_FORBIDDEN) {
        throw e;
      }
      return Optional.empty();
    }
  }

  /** The next user or ensemble of this Secret starts without credentials and without a history. */
  private void reset(Secret secret) {
    var annotations = new HashMap<>(LoginHistory.annotationsAfterRevocation(""));
    annotations.put(Labels.PASSWORD_CHANGED_AT, null);
    patch(secret, annotations, ResourceKeys.USERNAME);
  }

  private void removeCredentials(ZookeeperUser user, Secret secret, Revocation revocation) {
    var annotations =
        new HashMap<>(LoginHistory.annotationsAfterRevocation(revocation.subjectSuffix()));
    annotations.putAll(new Progress(request(user), "").toAnnotations());
    patch(secret, annotations);
  }

  /**
   * Removes the credentials. A server-side apply would keep a password of a different field
   * manager.
   */
  private void patch(Secret secret, Map<String, String> annotations, String... otherKeys) {
    var data = new HashMap<String, String>();
    Stream.concat(CREDENTIAL_KEYS.stream(), Stream.of(otherKeys))
        .forEach(key -> data.put(key, null));
    new ObjectWriter(client)
        .mergePatch(secret, MergePatch.of("metadata.annotations", annotations).with("data", data));
  }
}
