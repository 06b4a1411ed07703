package dev.quorate.tenant.user.plan;

import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.ensemble.desired.ConnectionDetails;
import dev.quorate.model.Reason;
import dev.quorate.model.kubernetes.ConditionValue;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.runtime.resource.OwnedObjectMetadata;
import dev.quorate.tenant.credential.ClientCertificateIssuer;
import dev.quorate.tenant.credential.IssuedCredentials;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.RevocationProgress;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.security.GeneralSecurityException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/** Builds a user's Secret from its credentials, its chroot path and the CAs that it must trust. */
record SecretContent(UserFacts facts, EnsembleFacts ensemble, IssuedCredentials credentials) {

  private static final String NO_CHROOT_MESSAGE =
      "the Secret contains the credentials and ZOOKEEPER_HOSTS; connectString, ZOOKEEPER"
          + " and client.properties need a chroot path, so create a ZookeeperZnode with this user"
          + " as spec.owner to get them";

  /** Returns the write of the Secret, unless it is up to date. */
  List<UserWrite> writes(RevocationProgress revocation) {
    var annotations = new TreeMap<>(credentials.annotations());
    annotations.putAll(revocation.toAnnotations());
    var metadata =
        OwnedObjectMetadata.metadata(
            facts.user(), Labels.USER, annotations, ensemble.cached().ensemble());
    var data = data();
    var existing = facts.ownedSecret();
    if (existing.isPresent()
        && data.equals(existing.get().getData())
        && OwnedObjectMetadata.hasDesiredMetadata(metadata, existing.get().getMetadata())) {
      return List.of();
    }
    return List.of(
        new UserWrite.ApplySecret(
            new SecretBuilder().withMetadata(metadata).withType("Opaque").withData(data).build()));
  }

  private SortedMap<String, String> data() {
    var cached = ensemble.cached();
    var login = credentials.userIdentity().currentLogin();
    var data = new TreeMap<>(credentials.data());
    data.putAll(
        chroot()
            .map(path -> UserConnectionDetails.of(login, cached, path))
            .orElseGet(() -> UserConnectionDetails.withoutChroot(login, cached)));
    if (cached.acceptsTlsClients() && !UserIdentity.isCertificate(login)) {
      data.putAll(trustData());
    }
    return data;
  }

  /**
   * An application that lost its chroot would continue at the root, so the current path stays until
   * the user owns a different one.
   */
  private Optional<String> chroot() {
    var current = SecretData.decode(facts.secretData(), ConnectionDetails.CHROOT);
    var owned = facts.subtrees().chrootCandidates(current.orElse(""));
    return current.filter(owned::contains).or(() -> owned.stream().findFirst()).or(() -> current);
  }

  /**
   * Returns the trusted CAs for a password user over TLS. Keeps the existing entries if the CA
   * Secret cannot be read.
   */
  private Map<String, String> trustData() {
    try {
      var entries = ensemble.cas().read().trustData();
      if (!needsTrustStore(entries, facts.secretData())) {
        entries.remove(ResourceKeys.TRUST_STORE);
      }
      return entries;
    } catch (GeneralSecurityException _) {
      var keys = Set.of(ResourceKeys.TLS_CA, ResourceKeys.MEMBERS_CA, ResourceKeys.TRUST_STORE);
      return ClientCertificateIssuer.select(facts.secretData(), keys);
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

  /** Returns the Ready condition of a user that has this Secret. */
  ConditionValue readyCondition() {
    if (!credentials.condition().isTrue()) {
      return credentials.condition();
    }
    var text = describeChroot().orElse(credentials.condition().message());
    var validUntil =
        credentials.previousValidUntil().map(end -> end.truncatedTo(ChronoUnit.SECONDS));
    var note = validUntil.map(end -> "; the previous credentials stay valid until " + end);
    return ConditionValue.ofTrue(Reason.USER_READY, text + note.orElse(""));
  }

  /** Returns empty if the chroot is the only path that the user owns. */
  private Optional<String> describeChroot() {
    var path = chroot();
    if (path.isEmpty()) {
      return Optional.of(NO_CHROOT_MESSAGE);
    }
    if (!facts.subtrees().isNamedAsOwner()) {
      return Optional.of(
          ("the Secret keeps the chroot %s, although no ZookeeperZnode of this ensemble has this"
                  + " user as spec.owner; create one unless that path exists and the user may use it")
              .formatted(path.get()));
    }
    var otherPaths = new ArrayList<>(facts.subtrees().chrootCandidates(path.get()));
    otherPaths.remove(path.get());
    return otherPaths.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "the Secret uses one of this user's paths as chroot; use the ConfigMaps of the"
                + " ZookeeperZnodes for the other paths: "
                + String.join(", ", otherPaths));
  }
}
