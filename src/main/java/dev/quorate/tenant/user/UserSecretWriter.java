package dev.quorate.tenant.user;

import dev.quorate.api.UserType;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.ensemble.certificate.LockoutCheck;
import dev.quorate.ensemble.desired.ConnectionDetails;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ClusterEvent;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.runtime.write.ObjectWriter;
import dev.quorate.tenant.credential.ClientCertificateIssuer;
import dev.quorate.tenant.credential.CredentialIssuer;
import dev.quorate.tenant.credential.IssuedCredentials;
import dev.quorate.tenant.credential.LoginHistory;
import dev.quorate.tenant.credential.SaslCredentials;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.ClaimedCredentials;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.credential.sasl.PublishedSecret;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import dev.quorate.tenant.credential.sasl.SaslUserSpec;
import dev.quorate.tenant.shared.UserZnodeIndex;
import dev.quorate.tenant.shared.revocation.RevocationStore;
import dev.quorate.tenant.shared.revocation.RevocationStores;
import dev.quorate.tenant.user.plan.UserConnectionDetails;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Writes the Secret of a ZookeeperUser with its credentials and connection details. A new Secret is
 * deferred briefly, so that it already has its chroot path and its login (its ACL identity) is in
 * the ACLs when the first pod reads it.
 */
public final class UserSecretWriter {
  private static final String NO_CHROOT_MESSAGE =
      "the Secret contains the credentials and ZOOKEEPER_HOSTS; connectString, ZOOKEEPER"
          + " and client.properties need a chroot path, so create a ZookeeperZnode with this user"
          + " as spec.owner to get them";

  private static final ConditionValue REVOKING =
      ConditionValue.ofFalse(
          Reason.REVOKING,
          "the Secret has new credentials; the operator is removing the revoked ones from the ACLs");

  private static final ConditionValue REPLACING_DENIED =
      REVOKING.withMessage(
          "the members deny the revoked credentials; the operator is adding the new ones to the ACLs");

  /**
   * How long a new user waits for its ZookeeperZnode. Both are often applied together, the user
   * first.
   */
  private static final Duration ZNODE_WAIT = Duration.ofSeconds(3);

  /** How long a new Secret waits for ACL updates. Most subtrees are walked within this time. */
  private static final Duration ACL_WAIT = Duration.ofSeconds(30);

  private final KubernetesClient client;
  private final RevocationStores stores;
  private final UserZnodeIndex index;
  private final SaslLogins saslLogins;
  private final Supplier<String> passwordGenerator;
  private final InstantSource clock;

  /** The credentials of Secrets that are deferred. */
  private final Map<ResourceID, PendingCredentials> pending = new ConcurrentHashMap<>();

  private record PendingCredentials(String uid, IssuedCredentials credentials, Instant since) {}

  /** The result of providing a Secret. */
  public sealed interface Result {
    /**
     * The Secret contains the credentials.
     *
     * @param events the rotation or revocation that has just finished
     */
    record Written(IssuedCredentials credentials, List<ClusterEvent> events) implements Result {}

    /** The Secret will be written when the chroot path is known and the ACLs contain the login. */
    record Deferred(UserIdentity userIdentity, Optional<ConditionValue> condition)
        implements Result {}

    /** The Secret was not created or changed. */
    record Rejected(ConditionValue condition) implements Result {}
  }

  /**
   * Creates the writer.
   *
   * @param passwordGenerator generates a random password
   */
  public UserSecretWriter(
      KubernetesClient client,
      RevocationStores stores,
      UserZnodeIndex index,
      SaslLogins saslLogins,
      Supplier<String> passwordGenerator,
      InstantSource clock) {
    this.client = client;
    this.stores = stores;
    this.index = index;
    this.saslLogins = saslLogins;
    this.passwordGenerator = passwordGenerator;
    this.clock = clock;
  }

  public Result provide(ZookeeperUser user, CachedEnsemble ensemble) {
    var existing = read(client, user);
    if (existing.isPresent() && !OwnedObjectMetadata.belongsTo(existing.get(), user, Labels.USER)) {
      return new Result.Rejected(
          ConditionValue.ofFalse(
              Reason.NAME_CONFLICT,
              ("Secret %s already exists and does not belong to this ZookeeperUser; rename the"
                      + " Secret or the ZookeeperUser")
                  .formatted(OwnedObjectMetadata.name(user))));
    }
    var store = stores.of(ensemble);
    var claimed = ClaimedCredentials.of(user, existing, store.read());
    if (user.getSpec().type() == UserType.PASSWORD && claimed.hasRejectedPassword()) {
      var revoked =
          ConditionValue.ofFalse(
              Reason.CREDENTIALS_INVALID,
              "the password in Secret %s is revoked; write a different password, or remove that key to get a generated one"
                  .formatted(OwnedObjectMetadata.name(user)));
      return new Result.Rejected(withStateOfRecord(revoked, claimed, store));
    }
    var restored =
        index
            .identityOf(ResourceID.fromResource(user))
            .flatMap(last -> claimed.afterRestore(last, clock.instant()));
    var dated =
        restored.or(
            () -> existing.map(secret -> claimed.datedByLastRestore(secret, clock.instant())));
    var result = provide(user, existing, ensemble, dated.orElse(claimed));
    if (!(result instanceof Result.Written(var issued, var events))) {
      return result;
    }
    if (claimed.revocations().of(claimed.name()).departure().absent()) {
      store.update(all -> all.withUser(claimed.name()));
    }
    return new Result.Written(
        issued.withCondition(withStateOfRecord(issued.condition(), claimed, store)),
        restored.isPresent() && events.isEmpty()
            ? List.of(issued.rotationEvent(OwnedObjectMetadata.name(user)))
            : events);
  }

  private Result provide(
      ZookeeperUser user,
      Optional<Secret> existing,
      CachedEnsemble ensemble,
      ClaimedCredentials claimed) {
    try {
      var id = ResourceID.fromResource(user);
      var uid = user.getMetadata().getUid();
      // A user can be recreated before its deletion has been recorded.
      pending.computeIfPresent(id, (_, earlier) -> earlier.uid().equals(uid) ? earlier : null);
      var published = existing.map(PublishedSecret::of).orElse(PublishedSecret.ABSENT);
      var sasl =
          user.getSpec().type() == UserType.SASL
              ? Optional.of(saslLogins.provide(user, ensemble, published))
              : Optional.<SaslCredentials>empty();
      var issued = issue(user, existing, ensemble, sasl, claimed);
      var credentials = sasl.map(issued::withProgressOf).orElse(issued);
      if (existing.isEmpty()) {
        var since = recordPending(user, credentials);
        if (shouldDefer(user, credentials, since)) {
          return new Result.Deferred(credentials.userIdentity(), deferralCondition(since));
        }
      }
      pending.remove(id);
      var written =
          publish(
              user,
              existing,
              ensemble,
              index.hasUnlistedLogin(claimed.name(), ensemble.id())
                  ? credentials.withUnlistedLogin()
                  : credentials);
      saslLogins.retireUnused(
          user,
          ensemble,
          name ->
              credentials.userIdentity().logins().contains(UserIdentity.saslLogin(name))
                  || sasl.filter(desired -> desired.aclName().equals(name)).isPresent());
      return written;
    } catch (SaslUserSpec.RejectedException e) {
      return new Result.Rejected(e.condition());
    } catch (GeneralSecurityException e) {
      return new Result.Rejected(
          ConditionValue.ofFalse(
              Reason.WAITING_FOR_CLUSTER,
              "cannot issue the client certificate because the CA Secret %s cannot be read: %s"
                  .formatted(ensemble.ensemble().names().caSecret(), e.getMessage())));
    }
  }

  /** Returns since when the user has had credentials that are not published. */
  private Instant recordPending(ZookeeperUser user, IssuedCredentials credentials) {
    var id = ResourceID.fromResource(user);
    var earlier = pending.get(id);
    if (earlier == null) {
      index.awaitUnprovisionedZnodesOf(id);
    }
    var since = earlier == null ? clock.instant() : earlier.since();
    pending.put(id, new PendingCredentials(user.getMetadata().getUid(), credentials, since));
    return since;
  }

  private static ConditionValue withStateOfRecord(
      ConditionValue condition, ClaimedCredentials claimed, RevocationStore store) {
    if (claimed.isRecordMissing()) {
      return ConditionValue.ofFalse(
          Reason.REVOCATIONS_MISSING,
          ("Secret %s lacks the last revocation of this user, so the operator cannot recognize the"
                  + " revoked credentials; restore that Secret, or set the annotation %s to a new value")
              .formatted(store.secretName(), Labels.REVOKE_AT));
    }
    return condition;
  }

  /** Discards the unpublished credentials of a deleted user. */
  public void forget(ResourceID user) {
    pending.remove(user);
  }

  private Result publish(
      ZookeeperUser user,
      Optional<Secret> existing,
      CachedEnsemble ensemble,
      IssuedCredentials credentials) {
    var events = new ArrayList<ClusterEvent>();
    if (credentials.replaces(data(existing))) {
      events.add(credentials.rotationEvent(OwnedObjectMetadata.name(user)));
    }
    var revocation = CredentialRevoker.Progress.of(user, existing);
    boolean isDenied = revocation.isRunning() && isDenied(credentials, ensemble);
    if (revocation.isRunning()
        && (isDenied || !ensemble.running().access().isActive())
        && index.aclsContainOnly(user, credentials.userIdentity())) {
      revocation = revocation.complete();
      events.add(credentials.revocationEvent());
    }
    var data = secretData(user, existing, ensemble, credentials);
    var annotations = new TreeMap<>(credentials.annotations());
    annotations.putAll(revocation.toAnnotations());
    write(
        user,
        existing,
        data,
        OwnedObjectMetadata.metadata(user, Labels.USER, annotations, ensemble.ensemble()));
    if (UserIdentity.isCertificate(credentials.userIdentity().currentLogin())) {
      index.putIssueTime(ResourceID.fromResource(user), LoginHistory.parseChangedAt(annotations));
    }
    var revoking = isDenied ? REPLACING_DENIED : REVOKING;
    var ready = revocation.isRunning() ? revoking : readyCondition(credentials, user, data);
    return new Result.Written(credentials.withCondition(ready), events);
  }

  /** Returns whether the members deny the credentials that these have replaced. */
  private boolean isDenied(IssuedCredentials credentials, CachedEnsemble ensemble) {
    var store = stores.of(ensemble);
    var entry = store.read().of(credentials.userIdentity().name());
    return store.denials().filter(denials -> denials.covers(entry)).isPresent();
  }

  /**
   * Registers the login of a Sasl user with an ensemble that has not formed yet. Applications of a
   * recreated ensemble connect as soon as it serves, and do not retry a failed login.
   */
  void registerEarly(ZookeeperUser user, CachedEnsemble ensemble) {
    if (user.getSpec().type() != UserType.SASL) {
      return;
    }
    var secret = readOwned(client, user);
    try {
      if (secret.isPresent()) {
        saslLogins.register(user, ensemble, PublishedSecret.of(secret.get()));
      }
    } catch (SaslUserSpec.RejectedException _) {
      // The status reports the problem when the ensemble has formed.
    }
  }

  private SortedMap<String, String> secretData(
      ZookeeperUser user,
      Optional<Secret> existing,
      CachedEnsemble ensemble,
      IssuedCredentials credentials) {
    var data = new TreeMap<>(credentials.data());
    var login = credentials.userIdentity().currentLogin();
    var current = SecretData.decode(data(existing), ConnectionDetails.CHROOT);
    var owned = index.chrootCandidates(user, current);
    // An application that lost its chroot would continue at the root, so the current path stays
    // until the user owns a different one.
    data.putAll(
        current
            .filter(owned::contains)
            .or(() -> owned.stream().findFirst())
            .or(() -> current)
            .map(chroot -> UserConnectionDetails.of(login, ensemble, chroot))
            .orElseGet(() -> UserConnectionDetails.withoutChroot(login, ensemble)));
    if (ensemble.acceptsTlsClients() && !UserIdentity.isCertificate(login)) {
      data.putAll(trustData(ensemble, existing));
    }
    return data;
  }

  /**
   * The identity in a user's existing Secret.
   *
   * @param claimed includes SASL logins that the members' Secret does not confirm; only for display
   * @param confirmed the identity for ACLs
   */
  record StoredIdentity(Optional<UserIdentity> claimed, Optional<UserIdentity> confirmed) {
    static final StoredIdentity NONE = new StoredIdentity(Optional.empty(), Optional.empty());
  }

  StoredIdentity findIdentity(ZookeeperUser user, Optional<CachedEnsemble> ensemble) {
    var secret = readOwned(client, user);
    if (secret.isEmpty()) {
      return StoredIdentity.NONE;
    }
    var now = clock.instant();
    var revocations =
        ensemble
            .map(cached -> stores.of(cached).read())
            .orElseGet(() -> new Revocations("", Map.of()));
    var claimed = ClaimedCredentials.of(user, secret, revocations);
    var ownsSaslLogin =
        ensemble.map(cached -> saslLogins.loginsOf(user, cached)).orElse(_ -> false);
    var issuer = new CredentialIssuer(claimed.name(), passwordGenerator);
    return new StoredIdentity(
        issuer.findIdentity(claimed.accepted(_ -> true, now), now),
        claimed.predates(revocations.of(claimed.name()))
            ? Optional.of(UserIdentity.revoked(claimed.name()))
            : issuer.findIdentity(claimed.accepted(ownsSaslLogin, now), now));
  }

  /**
   * A pod that starts with an incomplete Secret would use the root path, and a login that is in no
   * ACL yet would be denied. The wait is limited, because a ZookeeperZnode may never become ready.
   */
  private boolean shouldDefer(ZookeeperUser user, IssuedCredentials credentials, Instant since) {
    var created = Instant.parse(user.getMetadata().getCreationTimestamp());
    var now = clock.instant();
    return now.isBefore(created.plus(ZNODE_WAIT))
        || (now.isBefore(since.plus(ACL_WAIT))
            && !index.aclsOf(user).allContain(credentials.userIdentity().logins()));
  }

  /** Returns empty during the first seconds, when waiting is normal. */
  private Optional<ConditionValue> deferralCondition(Instant since) {
    return clock.instant().isBefore(since.plus(ZNODE_WAIT))
        ? Optional.empty()
        : Optional.of(
            ConditionValue.ofFalse(
                Reason.WAITING_FOR_PATH,
                "the operator writes the Secret after the ACLs of this user's ZookeeperZnodes accept"
                    + " its credentials"));
  }

  private IssuedCredentials issue(
      ZookeeperUser user,
      Optional<Secret> secret,
      CachedEnsemble ensemble,
      Optional<SaslCredentials> sasl,
      ClaimedCredentials claimed)
      throws GeneralSecurityException {
    var id = ResourceID.fromResource(user);
    var type = user.getSpec().type();
    var earlier =
        Optional.ofNullable(sasl.isEmpty() ? pending.get(id) : null)
            .map(PendingCredentials::credentials)
            .filter(issued -> UserIdentity.typeOf(issued.userIdentity().currentLogin()) == type);
    var source =
        secret.isPresent()
            ? claimed
            : new ClaimedCredentials(
                claimed.name(),
                earlier.<Map<String, String>>map(IssuedCredentials::data).orElseGet(Map::of),
                earlier.isPresent()
                    ? earlier.get().annotations()
                    : annotationsOfLostSecret(user, claimed),
                claimed.revocations());
    var current = source.accepted(saslLogins.loginsOf(user, ensemble), clock.instant());
    var rotationId = OwnedObjectMetadata.annotation(user, Labels.ROTATE_AT);
    var request =
        new CredentialIssuer.Request(type, rotationId, () -> readCaMaterial(ensemble), sasl);
    return new CredentialIssuer(claimed.name(), passwordGenerator)
        .issue(request, current, index.aclsOf(user), clock.instant());
  }

  /**
   * Reconstructs the annotations of a deleted Secret, whose login applications may still use. If
   * the user requests a revocation, nothing shows whether that login is older than the request.
   */
  private Map<String, String> annotationsOfLostSecret(
      ZookeeperUser user, ClaimedCredentials claimed) {
    var annotations = new TreeMap<String, String>();
    if (claimed.revocations().mayOmit(claimed.name())) {
      annotations.putAll(LoginHistory.annotationsAfterRevocation(LoginHistory.newSubjectSuffix()));
    }

    var login = user.getStatus() == null ? null : user.getStatus().identity();
    if (login == null || !CredentialRevoker.request(user).isEmpty()) {
      return annotations;
    }
    if (UserIdentity.typeOf(login) == UserType.PASSWORD) {
      // After an operator restart the login is unknown. A random one stands in for it, so that the
      // status still reports its expiry.
      login =
          index
              .identityOf(ResourceID.fromResource(user))
              .map(UserIdentity::currentLogin)
              .orElseGet(() -> UserIdentity.passwordLogin(claimed.name(), passwordGenerator.get()));
    }
    annotations.put(Labels.LOGIN, login);
    return annotations;
  }

  /**
   * Returns the trusted CAs for a password user over TLS. Keeps the existing entries if the CA
   * Secret cannot be read.
   */
  private Map<String, String> trustData(CachedEnsemble ensemble, Optional<Secret> existing) {
    try {
      var entries = readCaMaterial(ensemble).trustData();
      if (!needsTrustStore(entries, data(existing))) {
        entries.remove(ResourceKeys.TRUST_STORE);
      }
      return entries;
    } catch (GeneralSecurityException _) {
      var keys = Set.of(ResourceKeys.TLS_CA, ResourceKeys.MEMBERS_CA, ResourceKeys.TRUST_STORE);
      return ClientCertificateIssuer.select(data(existing), keys);
    }
  }

  /**
   * A container cannot start if {@code envFrom} names a Secret with binary data. A user without a
   * certificate therefore gets the trust store only when two CAs share a name, and then keeps it.
   */
  private static boolean needsTrustStore(Map<String, String> trust, Map<String, String> current) {
    var cas = SecretData.decode(trust, ResourceKeys.MEMBERS_CA).orElseThrow();
    return CertificateReader.hasDuplicateSubjects(cas)
        || (current.containsKey(ResourceKeys.TRUST_STORE)
            && !current.containsKey(ResourceKeys.CLIENT_PEM));
  }

  private ClientCertificateIssuer.CaMaterial readCaMaterial(CachedEnsemble ensemble)
      throws GeneralSecurityException {
    var names = ensemble.ensemble().names();
    var members = SecretData.decodeAll(data(names.namespace(), names.tlsSecret()));
    var cas = SecretData.decodeAll(data(names.namespace(), names.caSecret()));
    var clients = SecretData.decodeAll(data(names.namespace(), names.clientTlsSecret()));
    return new ClientCertificateIssuer.CaMaterial(
        LockoutCheck.readCas(cas, members, clients).toSecretData(),
        members.getOrDefault(ResourceKeys.SERVER_CA, ""));
  }

  private ConditionValue readyCondition(
      IssuedCredentials credentials, ZookeeperUser user, SortedMap<String, String> data) {
    if (!credentials.condition().isTrue()) {
      return credentials.condition();
    }
    var text = describeChroot(user, data).orElse(credentials.condition().message());
    var validUntil =
        credentials.previousValidUntil().map(end -> end.truncatedTo(ChronoUnit.SECONDS));
    var note = validUntil.map(end -> "; the previous credentials stay valid until " + end);
    return ConditionValue.ofTrue(Reason.USER_READY, text + note.orElse(""));
  }

  /** Returns empty if the chroot is the only path that the user owns. */
  private Optional<String> describeChroot(ZookeeperUser user, SortedMap<String, String> data) {
    var path = SecretData.decode(data, ConnectionDetails.CHROOT);
    if (path.isEmpty()) {
      return Optional.of(NO_CHROOT_MESSAGE);
    }
    if (!index.isNamedAsOwner(user)) {
      return Optional.of(
          ("the Secret keeps the chroot %s, although no ZookeeperZnode of this ensemble has this"
                  + " user as spec.owner; create one unless that path exists and the user may use it")
              .formatted(path.get()));
    }
    var otherPaths = new ArrayList<>(index.chrootCandidates(user, path));
    otherPaths.remove(path.get());
    return otherPaths.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the Secret uses one of this user's paths as chroot; use the ConfigMaps of the"
                + " ZookeeperZnodes for the other paths: "
                + String.join(", ", otherPaths));
  }

  private void write(
      ZookeeperUser user,
      Optional<Secret> existing,
      SortedMap<String, String> data,
      ObjectMeta metadata) {
    var writer = new ObjectWriter(client);
    if (existing.isPresent()) {
      if (data.equals(existing.get().getData())
          && OwnedObjectMetadata.hasDesiredMetadata(metadata, existing.get().getMetadata())) {
        return;
      }
      OwnedObjectMetadata.removeStaleOwner(existing.get(), user, writer);
    }
    writer.apply(
        new SecretBuilder().withMetadata(metadata).withType("Opaque").withData(data).build());
  }

  private Map<String, String> data(String namespace, String name) {
    return data(read(client, namespace, name));
  }

  private static Map<String, String> data(Optional<Secret> secret) {
    return secret.map(Secret::getData).orElseGet(Map::of);
  }

  /** Returns the Secret with the name of the user's Secret, which may belong to something else. */
  private static Optional<Secret> read(KubernetesClient client, ZookeeperUser user) {
    return read(client, user.getMetadata().getNamespace(), OwnedObjectMetadata.name(user));
  }

  private static Optional<Secret> read(KubernetesClient client, String namespace, String name) {
    return Optional.ofNullable(client.secrets().inNamespace(namespace).withName(name).get());
  }

  static Optional<Secret> readOwned(KubernetesClient client, ZookeeperUser user) {
    return read(client, user)
        .filter(secret -> OwnedObjectMetadata.belongsTo(secret, user, Labels.USER));
  }
}
