package dev.quorate.tenant.user;

import dev.quorate.api.UserType;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.credential.CaSecrets;
import dev.quorate.tenant.credential.SaslCredentials;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.ClaimedCredentials;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import dev.quorate.tenant.shared.SuperuserCheck;
import dev.quorate.tenant.shared.revocation.RevocationStores;
import dev.quorate.tenant.user.plan.EnsembleFacts;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Reads what an ensemble stores about a user, and asks its members only what that user's plan can
 * need. The members' SASL Secret always comes from the API server, because an older copy could
 * bring back a revoked password.
 *
 * @param memberRevision returns the revision of the SASL logins that the member at an address has
 */
public record EnsembleFactsReader(
    KubernetesClient client,
    RevocationStores stores,
    CaSecretCache cas,
    SuperuserCheck superuser,
    Function<String, OptionalLong> memberRevision) {

  /** A departure needs no answer from the members, which may be down. */
  EnsembleFacts readForDeparture(ZookeeperUser user, CachedEnsemble cached) {
    return readRecords(user, cached, SaslUsersSecret.read(client, cached).logins());
  }

  /**
   * Reads the facts for a user that stays.
   *
   * @param secret the user's Secret, which is empty if there is none
   * @param isDenied whether the user's namespace has no access to the ensemble
   */
  EnsembleFacts read(ZookeeperUser user, Secret secret, CachedEnsemble cached, boolean isDenied) {
    var store = stores.of(cached);
    var claimed = ClaimedCredentials.of(nameOf(user), secret, store.read());
    var logins =
        needsSaslLogins(user, claimed, cached)
            ? SaslUsersSecret.read(client, cached).logins()
            : SaslLogins.NONE;
    var records = readRecords(user, cached, logins);
    // The revocation job reads the members' denials only for an ensemble that has users.
    store.onUserFound();
    if (isDenied || cached.ensemble().paused() || cached.ensemble().requests().stopped()) {
      return records;
    }
    boolean awaitsMembers = logins.of(user).anyMatch(login -> isNewPassword(login, claimed));
    boolean needsCas =
        cached.acceptsTlsClients() || claimed.data().containsKey(ResourceKeys.CLIENT_PEM);
    return new EnsembleFacts(
        cached,
        records.revocations(),
        records.recordName(),
        records.denials(),
        records.registered(),
        logins,
        awaitsMembers ? readLoadedRevision(cached) : EnsembleFacts.UNKNOWN_REVISION,
        superuser.findBlocker(cached),
        needsCas ? cas.read(cached) : CaSecrets.NONE);
  }

  private EnsembleFacts readRecords(ZookeeperUser user, CachedEnsemble cached, SaslLogins logins) {
    var store = stores.of(cached);
    return new EnsembleFacts(
        cached,
        store.read(),
        store.secretName(),
        store.denials(),
        store.findIssued(nameOf(user)),
        logins,
        EnsembleFacts.UNKNOWN_REVISION,
        Optional.empty(),
        CaSecrets.NONE);
  }

  /** A revocation must also end a SASL login that nothing else shows, such as a restored one. */
  private static boolean needsSaslLogins(
      ZookeeperUser user, ClaimedCredentials claimed, CachedEnsemble cached) {
    boolean usesSasl =
        (user.getSpec() != null && user.getSpec().type() == UserType.SASL)
            || cached.sasl().loginOwners().containsValue(SaslLogins.ownerOf(user))
            || claimed.data().containsKey(SaslCredentials.JAAS_KEY);
    boolean hasRevocation =
        claimed.revocations().contains(claimed.name())
            || !OwnedObjectMetadata.annotation(user, Labels.REVOKE_AT).isEmpty();
    return usesSasl || hasRevocation;
  }

  private static boolean isNewPassword(SaslLogin login, ClaimedCredentials claimed) {
    return login.password().isPresent()
        && (login.lifecycle().state() == SaslLogin.State.PENDING
            || !SaslCredentials.isPublished(login.name(), login.password().get(), claimed.data()));
  }

  /** Returns the revision that all serving members have. */
  private long readLoadedRevision(CachedEnsemble cached) {
    return cached.sasl().servingMembers().values().stream()
        .mapToLong(member -> memberRevision.apply(member).orElse(EnsembleFacts.UNKNOWN_REVISION))
        .min()
        .orElse(EnsembleFacts.UNKNOWN_REVISION);
  }

  private static String nameOf(ZookeeperUser user) {
    return UserIdentity.nameOf(ResourceID.fromResource(user));
  }
}
