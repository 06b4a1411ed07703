package dev.quorate.resource.application;

import dev.quorate.api.UserType;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperUserStatus;
import dev.quorate.desired.ConnectionDetails;
import dev.quorate.execute.ObjectWriter;
import dev.quorate.model.Keys;
import dev.quorate.model.Labels;
import dev.quorate.model.Reason;
import dev.quorate.model.SecretData;
import dev.quorate.resource.Finding;
import dev.quorate.resource.KnownEnsemble;
import dev.quorate.resource.Owned;
import dev.quorate.resource.tree.Identity;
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
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Writes the Secrets of users: what they log in with, and where. */
final class UserSecrets {
  /** What is only right with the path at which the application begins. */
  private static final List<String> WITH_PATH =
      List.of("client.properties", "connectString", "ZOOKEEPER", ConnectionDetails.CHROOT);

  private static final String WITHOUT_PATH =
      "the Secret has the login, and the members' addresses in ZOOKEEPER_HOSTS; connectString,"
          + " ZOOKEEPER and client.properties begin at a path, so they wait for a ZookeeperZnode"
          + " whose owner is this user";

  /** Both resources are often applied together, the user first. */
  private static final Duration FOR_ITS_ZNODE = Duration.ofSeconds(3);

  /** Within this time most trees are gone through. */
  private static final Duration FOR_ITS_LISTS = Duration.ofSeconds(30);

  private final KubernetesClient client;
  private final Directory directory;
  private final Supplier<String> passwords;
  private final InstantSource clock;

  /** What Secrets will have that are not written yet. */
  private final Map<ResourceID, Held> held = new ConcurrentHashMap<>();

  private record Held(IssuedLogin login, Instant since) {}

  /** What came of it. */
  sealed interface Provided {
    /** The Secret has it. */
    record Written(IssuedLogin login, Finding finding) implements Provided {}

    /** There will be one when the path is known at which the application begins. */
    record Awaited(Identity identity, Optional<Finding> why) implements Provided {}

    /** There is none, or it was left as it is. */
    record Refused(Finding why) implements Provided {}
  }

  /**
   * @param passwords makes a new random one
   */
  UserSecrets(
      KubernetesClient client,
      Directory directory,
      Supplier<String> passwords,
      InstantSource clock) {
    this.client = client;
    this.directory = directory;
    this.passwords = passwords;
    this.clock = clock;
  }

  Provided provide(ZookeeperUser user, KnownEnsemble ensemble) {
    var present = Optional.ofNullable(secret(user.getMetadata().getNamespace(), Owned.name(user)));
    if (present.filter(secret -> !Owned.is(secret, user, Labels.USER)).isPresent()) {
      return new Provided.Refused(
          Finding.bad(
              Reason.NAME_CONFLICT,
              "there is a Secret %s already; rename one of the two".formatted(Owned.name(user))));
    }
    try {
      var id = ResourceID.fromResource(user);
      var login = login(user, present, ensemble);
      if (present.isEmpty()) {
        var earlier = held.get(id);
        var since = earlier == null ? clock.instant() : earlier.since();
        held.put(id, new Held(login, since));
        if (isTooEarly(user, login, since)) {
          return new Provided.Awaited(login.identity(), why(since));
        }
      }
      held.remove(id);
      var data = new TreeMap<>(login.data());
      data.putAll(connection(user, present, ensemble, login));
      if (ensemble.takesTls() && !Identity.isCertificate(login.identity().present())) {
        data.putAll(trusted(ensemble, present));
      }
      write(user, present, data, login.notes());
      return new Provided.Written(login, finding(login, id, data));
    } catch (GeneralSecurityException e) {
      return new Provided.Refused(
          Finding.bad(
              Reason.WAITING_FOR_CLUSTER,
              "Secret %s, which signs certificates, cannot be read: %s"
                  .formatted(ensemble.ensemble().names().authorities(), e.getMessage())));
    }
  }

  /** As whom servers know a user by what was given to it earlier; empty when that was nothing. */
  Optional<Identity> known(ZookeeperUser user) {
    return Optional.ofNullable(secret(user.getMetadata().getNamespace(), Owned.name(user)))
        .filter(secret -> Owned.is(secret, user, Labels.USER))
        .flatMap(secret -> login(user).known(present(Optional.of(secret)), clock.instant()));
  }

  /**
   * A pod that starts with half of the Secret would begin at the root, and one whose login is in no
   * list yet would be refused. But a znode may never get ready.
   */
  private boolean isTooEarly(ZookeeperUser user, IssuedLogin login, Instant since) {
    var created = Instant.parse(user.getMetadata().getCreationTimestamp());
    var now = clock.instant();
    return now.isBefore(created.plus(FOR_ITS_ZNODE))
        || (now.isBefore(since.plus(FOR_ITS_LISTS))
            && !directory.listsOf(user).have(login.identity().ids()));
  }

  /** Nothing while this is no news. */
  private Optional<Finding> why(Instant since) {
    return clock.instant().isBefore(since.plus(FOR_ITS_ZNODE))
        ? Optional.empty()
        : Optional.of(
            Finding.bad(
                Reason.WAITING_FOR_PATH,
                "the Secret follows when the ZookeeperZnodes of this user accept its login"));
  }

  private UserLogin login(ZookeeperUser user) {
    return new UserLogin(Identity.name(ResourceID.fromResource(user)), passwords);
  }

  private static UserLogin.Present present(Optional<Secret> secret) {
    return new UserLogin.Present(
        data(secret), secret.map(s -> s.getMetadata().getAnnotations()).orElseGet(Map::of));
  }

  private IssuedLogin login(ZookeeperUser user, Optional<Secret> secret, KnownEnsemble ensemble)
      throws GeneralSecurityException {
    var id = ResourceID.fromResource(user);
    boolean isCertificate = user.getSpec().type() == UserType.CERTIFICATE;
    var earlier =
        Optional.ofNullable(held.get(id))
            .map(Held::login)
            .filter(l -> Identity.isCertificate(l.identity().present()) == isCertificate);
    var present =
        secret.isPresent()
            ? present(secret)
            : earlier
                .map(login -> new UserLogin.Present(login.data(), login.notes()))
                .orElseGet(() -> lost(user));
    return login(user)
        .next(
            new UserLogin.Asked(
                user.getSpec().type(),
                Owned.annotation(user, Labels.ROTATE_AT),
                authorities(ensemble)),
            present,
            directory.listsOf(user),
            clock.instant());
  }

  /** What a Secret that is gone would tell of the login that applications still have. */
  private UserLogin.Present lost(ZookeeperUser user) {
    var id = ResourceID.fromResource(user);
    var notes =
        Optional.ofNullable(user.getStatus())
            .map(ZookeeperUserStatus::identity)
            .map(told ->
                Identity.isCertificate(told)
                    ? told
                    // After a restart, one that nobody has stands for it, so that its end is told.
                    : directory
                        .identityOf(id)
                        .map(Identity::present)
                        .orElseGet(() -> Identity.byPassword(Identity.name(id), passwords.get())))
            .map(LoginHistory::notesOfLost);
    return new UserLogin.Present(Map.of(), notes.orElseGet(Map::of));
  }

  /** For a password over TLS, which goes on without the keys that sign. */
  private Map<String, String> trusted(KnownEnsemble ensemble, Optional<Secret> present) {
    try {
      return authorities(ensemble).trusted();
    } catch (GeneralSecurityException _) {
      var kept = new TreeMap<>(data(present));
      kept.keySet().retainAll(List.of(Keys.TLS_CA, Keys.MEMBERS_CA, Keys.TRUST_STORE));
      return kept;
    }
  }

  private CertificateLogin.Authorities authorities(KnownEnsemble ensemble) {
    var names = ensemble.ensemble().names();
    var others = SecretData.text(data(names.namespace(), names.certificates()), Keys.SERVERS_CA);
    return new CertificateLogin.Authorities(
        SecretData.texts(data(names.namespace(), names.authorities())),
        others.orElse(""),
        ensemble.topology().trustStore());
  }

  private Finding finding(IssuedLogin login, ResourceID id, SortedMap<String, String> data) {
    if (!login.finding().holds()) {
      return login.finding();
    }
    var path = SecretData.text(data, ConnectionDetails.CHROOT);
    var others = new ArrayList<>(directory.homes(id));
    others.remove(path.orElse(""));
    var text =
        path.isEmpty()
            ? WITHOUT_PATH
            : others.isEmpty()
                ? login.finding().message()
                : "the Secret leads to one path of this user; the ConfigMaps of its ZookeeperZnodes"
                    + " lead to the others: "
                    + String.join(", ", others);
    return Finding.good(
        Reason.USER_READY,
        login
            .former()
            .map(end ->
                "%s; the login before this one counts until %s"
                    .formatted(text, end.truncatedTo(ChronoUnit.SECONDS)))
            .orElse(text));
  }

  /**
   * An application whose path disappeared from here would go on at the root, so a path stays until
   * the user owns another one; and one that has none yet is told no place to begin at.
   */
  private SortedMap<String, String> connection(
      ZookeeperUser user, Optional<Secret> present, KnownEnsemble ensemble, IssuedLogin login) {
    var before = SecretData.text(data(present), ConnectionDetails.CHROOT);
    var homes = directory.homes(ResourceID.fromResource(user));
    var path = before.filter(homes::contains).or(() -> homes.stream().findFirst()).or(() -> before);
    var texts =
        Identity.isCertificate(login.identity().present())
            ? ConnectionDetails.encrypted(ensemble.ensemble(), ensemble.topology(), path.orElse(""))
            : ConnectionDetails.withoutCertificate(
                ensemble.ensemble(), ensemble.topology(), path.orElse(""));
    if (path.isEmpty()) {
      texts.keySet().removeIf(key -> WITH_PATH.stream().anyMatch(key::endsWith));
    }
    texts.put("type", "zookeeper");
    texts.put("provider", Labels.MANAGER);
    texts.put("host", texts.get("ZOOKEEPER_HOST"));
    texts.put("port", texts.get("ZOOKEEPER_CLIENT_PORT"));
    return new TreeMap<>(SecretData.of(texts));
  }

  private void write(
      ZookeeperUser user,
      Optional<Secret> present,
      SortedMap<String, String> data,
      SortedMap<String, String> notes) {
    var metadata = Owned.metadata(user, Labels.USER, notes);
    boolean isThere =
        present
            .filter(secret -> data.equals(secret.getData()))
            .filter(secret -> Owned.isAs(metadata, secret.getMetadata()))
            .isPresent();
    if (!isThere) {
      present.ifPresent(secret -> Owned.takeOver(secret, user, new ObjectWriter(client)));
      var secret =
          new SecretBuilder().withMetadata(metadata).withType("Opaque").withData(data).build();
      new ObjectWriter(client).write(secret);
    }
  }

  private Map<String, String> data(String namespace, String name) {
    return data(Optional.ofNullable(secret(namespace, name)));
  }

  private static Map<String, String> data(Optional<Secret> secret) {
    return secret.map(Secret::getData).orElseGet(Map::of);
  }

  private Secret secret(String namespace, String name) {
    return client.secrets().inNamespace(namespace).withName(name).get();
  }
}
