package dev.quorate.tenant.user.plan;

import dev.quorate.api.ZookeeperZnode;
import dev.quorate.api.ZookeeperZnodeSpec;
import dev.quorate.ensemble.lookup.AccessEnforcement;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.RunningSettings;
import dev.quorate.ensemble.lookup.SaslState;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.tenant.acl.AclPolicy;
import dev.quorate.tenant.acl.KnownUsers;
import dev.quorate.tenant.acl.SavedSubtreeState;
import dev.quorate.tenant.acl.SubtreeEntry;
import dev.quorate.tenant.acl.UserSubtrees;
import dev.quorate.tenant.credential.CaSecrets;
import dev.quorate.tenant.credential.KnownUser;
import dev.quorate.tenant.credential.UserIdentity;
import dev.quorate.tenant.credential.revocation.Denials;
import dev.quorate.tenant.credential.revocation.IssuedUser;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.credential.sasl.SaslLogins;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Topologies;
import dev.quorate.testing.Yaml;
import dev.quorate.zookeeper.znode.AclEntry;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** An ensemble with one subtree, which belongs to the user {@code shop/orders}. */
final class SimulatedEnsemble {

  static final ResourceID USER = new ResourceID("orders", "shop");
  static final String NAME = UserIdentity.nameOf(USER);

  private static final AclPolicy POLICY =
      new AclPolicy(
          NAME,
          new TreeMap<>(),
          new TreeSet<>(),
          new TreeSet<>(),
          new TreeSet<>(),
          true,
          AclPolicy.OtherUsers.KEPT);

  Revocations revocations = new Revocations("zoo", Map.of());
  IssuedUser registered = IssuedUser.parse("");
  SortedMap<String, SaslLogin> logins = new TreeMap<>();
  boolean isPaused;

  /** What the operator has in memory about the subtree; empty until it has been reconciled. */
  Optional<SubtreeEntry> subtree = Optional.empty();

  private final String name;
  private final AccessEnforcement enforcement;
  private final ZookeeperZnode znode;
  private final Ensemble running;
  private final Ensemble paused;
  private final Topology topology;
  private List<AclEntry> acl = List.of();
  private Optional<Denials> denials = Optional.empty();
  private Map<String, SaslLogin> loadedLogins = Map.of();
  private long revision;
  private long loadedRevision;

  SimulatedEnsemble(String name, AccessEnforcement enforcement) {
    this.name = name;
    this.enforcement = enforcement;
    var sasl = Optional.of(new AuthSettings.Sasl(false, Optional.empty()));
    var builder = Ensembles.of(1).withName(name).inNamespace("zoo").allowingNamespaces("shop");
    builder.auth(
        new AuthSettings(sasl, false, List.of(), Optional.empty(), OptionalInt.empty(), List.of()));
    running = builder.build();
    paused = builder.paused().build();
    topology = Topologies.formed(running);
    znode = new ZookeeperZnode();
    znode.setMetadata(new ObjectMetaBuilder().withName(name).withNamespace("shop").build());
    znode.setSpec(Yaml.parse(ZookeeperZnodeSpec.class, "{owner: orders, path: /shop/orders}"));
  }

  ResourceID id() {
    return new ResourceID(name, "zoo");
  }

  CachedEnsemble cached() {
    var owners = new TreeMap<String, String>();
    logins.forEach((login, entry) -> owners.put(login, entry.owner()));
    return new CachedEnsemble(
        isPaused ? paused : running,
        topology,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        OptionalLong.empty(),
        true,
        new SaslState(true, owners, new TreeMap<>(), List.of()),
        new RunningSettings(true, false, Set.of(), false, enforcement));
  }

  EnsembleFacts facts() {
    return new EnsembleFacts(
        cached(),
        revocations,
        "zoo/revoked-users",
        denials,
        registered,
        new SaslLogins(new TreeMap<>(logins), false),
        loadedRevision,
        Optional.empty(),
        CaSecrets.NONE);
  }

  UserSubtrees subtrees() {
    var entries = subtree.map(entry -> Map.of(ResourceID.fromResource(znode), entry));
    return new UserSubtrees(USER, id(), true, List.of(znode), entries.orElseGet(Map::of));
  }

  void put(SaslLogin login) {
    revision++;
    boolean isNew = login.revision() == SaslLogins.UNASSIGNED_REVISION;
    logins.put(login.name(), isNew ? login.withRevision(revision) : login);
  }

  /** Does what the kubelet, the revocation job and the ZookeeperZnode do in the background. */
  void catchUp(Optional<KnownUser> user) {
    loadedLogins = Map.copyOf(logins);
    loadedRevision = revision;
    if (isPaused) {
      return;
    }
    if (enforcement.isActive()) {
      denials = Optional.of(new Denials(revocations.deniedSince().keySet(), revocations));
    }
    var known =
        new KnownUsers(user.map(found -> Map.of(USER, found)).orElseGet(Map::of), Map.of(), true);
    var users = known.identitiesIn(cached(), _ -> true, revocations);
    if (acl.isEmpty() && users.find(NAME).isEmpty()) {
      subtree = Optional.of(SubtreeEntry.NONE);
      return;
    }
    acl = POLICY.aclForRoot(acl, users);
    subtree =
        Optional.of(
            new SubtreeEntry(
                id(),
                "/shop/orders",
                Optional.of(USER),
                users.byName(),
                List.of(),
                SavedSubtreeState.NONE,
                Instant.EPOCH));
  }

  /** Returns whether a client with this password can use the subtree. */
  boolean accepts(String password) {
    var entry = loadedLogins.get(NAME);
    boolean hasSaslLogin =
        entry != null
            && (entry.password().equals(Optional.of(password))
                || entry.previous().containsKey(password));
    return allows(UserIdentity.passwordLogin(NAME, password))
        || (hasSaslLogin && allows(UserIdentity.saslLogin(NAME)));
  }

  private boolean allows(String login) {
    return acl.stream().anyMatch(entry -> entry.identity().equals(login))
        && denials.stream().noneMatch(denied -> denied.denies(login));
  }
}
