package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.model.Labels;
import dev.quorate.runtime.resource.StatusConditions;
import dev.quorate.scenario.TenantModel.Copy;
import dev.quorate.scenario.TenantModel.Tree;
import dev.quorate.scenario.TenantModel.User;
import dev.quorate.scenario.TenantModel.Validity;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Two tenants and an administrator make random changes, and the tenants write each other's names
 * and logins into everything that they control. Afterwards, real sessions check that each
 * credential can do exactly what the specs grant. The properties {@code quorate.seed}, {@code
 * quorate.seeds} and {@code quorate.steps} select other and longer sequences.
 */
class TenantIsolationIT extends EnsembleTestBase {
  private static final int KINDS_OF_CHANGE = 14;
  private static final int STEPS = Integer.getInteger("quorate.steps", KINDS_OF_CHANGE);
  private static final List<String> TENANTS = List.of("bi", "shop");
  private static final List<String> TYPES = List.of("Password", "Certificate", "Sasl");
  private static final String PREFIX = Labels.GROUP + "/";
  private static final String FOREVER = "2999-01-01T00:00:00Z/";

  @AutoClose private UserLogin.Session superuser;
  private final List<String> trace = new ArrayList<>();
  private TenantModel model;
  private SplittableRandom random;
  private int counter;

  static LongStream seeds() {
    long first = Long.getLong("quorate.seed", 1);
    return LongStream.range(first, first + Integer.getInteger("quorate.seeds", 1));
  }

  @BeforeAll
  void startEnsembleForTwoTenants() throws Exception {
    startEnsemble(
        "tenant-isolation",
        Manifests.ensemble(
            ZK,
            1,
            "tls: {clients: Accepted}\n  sasl: {clients: Accepted}\n  applications: {namespaces: [bi, shop]}"));
    TENANTS.forEach(
        name -> user.apply("apiVersion: v1\nkind: Namespace\nmetadata: {name: " + name + "}"));
    superuser = UserLogin.superuser(cluster).connect(cluster);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void eachCredentialCanDoExactlyWhatTheSpecsGrant(long seed) throws Exception {
    random = new SplittableRandom(seed);
    model = new TenantModel();
    trace.clear();
    trace.add("seed " + seed);
    createResources(seed);
    // Even the shortest sequence has every kind of change.
    var kinds = new ArrayList<>(IntStream.range(0, STEPS).boxed().toList());
    Collections.shuffle(kinds, random);
    for (int kind : kinds) {
      for (var tree : model.trees) {
        backUp(tree);
      }
      changeSomething(kind % KINDS_OF_CHANGE, pick(model.users), pick(model.trees));
    }
    model.users.forEach(account -> account.copies.add(new Copy(awaitLogin(account), Validity.ALL)));
    model.trees.forEach(this::awaitAclScan);
    for (var account : model.users) {
      for (var copy : account.copies) {
        await(() -> {
          try (var session = copy.login().connect(cluster)) {
            model.assertPermissions(account, copy, session);
          }
        });
      }
    }
  }

  private void createResources(long seed) throws Exception {
    for (var tenant : TENANTS) {
      for (var type : TYPES) {
        model.users.add(new User(tenant, "user-%d-%d".formatted(seed, model.users.size()), type));
      }
      var name = "data-" + seed;
      model.trees.add(
          new Tree(tenant, name, "/%s/%s".formatted(tenant, name), model.users.getLast()));
    }
    // The administrator keeps data of one tenant under the root of the other.
    model.trees.add(
        new Tree("default", "vault-" + seed, "/shop/vault-" + seed, model.users.getFirst()));
    model.users.forEach(this::apply);
    for (var tree : model.trees) {
      tree.access.put(pick(model.users, other -> !tree.isOwner(other)).toString(), "r");
      apply(tree);
      var acl = superuser.client().getACL(tree.path, null);
      superuser.client().create(tree.child(), new byte[1], acl, CreateMode.PERSISTENT);
    }
  }

  private void changeSomething(int kind, User account, Tree tree) throws Exception {
    switch (kind) {
      case 0 -> rotate(account);
      case 1 -> changeType(account);
      case 2, 3 -> revoke(account);
      case 4 -> recreate(account);
      case 5 -> deleteSecret(account);
      case 6, 7 -> forgeSecret(account);
      case 8 -> changeAccess(tree, account);
      case 9 -> changeOwner(tree, account);
      case 10 -> recreate(pick(model.trees, own -> TENANTS.contains(own.namespace)));
      case 11 ->
          forgeZnode(account, pick(model.trees, t -> !t.namespace.equals(account.namespace)));
      case 12 -> forgeAcl(tree);
      default -> restore(tree);
    }
  }

  /** Keeps a copy of the credentials, makes a change, and waits for different credentials. */
  private void replaceCredentials(User account, String description, Runnable change) {
    trace.add(description + " " + account);
    var before = awaitLogin(account);
    account.copies.add(new Copy(before, Validity.ALL));
    change.run();
    await(() ->
        assertThat(readLogin(account).credential()).isNotNull().isNotEqualTo(before.credential()));
    awaitLogin(account);
  }

  /** The operator replaces only the logins of users that a ZookeeperZnode names. */
  private void ensureNamed(User account) {
    if (model.trees.stream()
        .noneMatch(t -> t.owner.equals(account) || t.access.containsKey(account.toString()))) {
      var name = "home-" + account.name;
      user.apply(Manifests.znode(account.namespace, name, "owner: " + account.name));
    }
  }

  private void rotate(User account) {
    ensureNamed(account);
    replaceCredentials(account, "rotate", () -> request(account, Labels.ROTATE_AT));
  }

  private void revoke(User account) {
    replaceCredentials(account, "revoke", () -> request(account, Labels.REVOKE_AT));
    account.limitCopies(Validity.NONE);
  }

  private void changeType(User account) {
    ensureNamed(account);
    account.copies.add(new Copy(awaitLogin(account), Validity.ALL));
    account.type = pick(TYPES, type -> !type.equals(account.type));
    trace.add("change %s to %s".formatted(account, account.type));
    apply(account);
    awaitLogin(account);
  }

  private void recreate(User account) {
    replaceCredentials(
        account,
        "recreate",
        () -> {
          resource(account).delete();
          await(() -> assertThat(secret(account).get()).isNull());
          apply(account);
        });
    account.limitCopies(Validity.AT_MOST_ALL);
    if (account.type.equals("Sasl")) {
      account.copies.add(new Copy(account.copies.removeLast().login(), Validity.NONE));
    }
  }

  private void deleteSecret(User account) {
    replaceCredentials(account, "delete the Secret of", () -> secret(account).delete());
    account.limitCopies(Validity.AT_MOST_ALL);
  }

  private void forgeSecret(User account) throws Exception {
    awaitLogin(account);
    var logins = new ArrayList<>(List.of("world:anyone", "ip:0.0.0.0/0", "digest:a", "nonsense"));
    logins.removeIf(_ -> random.nextInt(4) > 0);
    for (var other : model.users) {
      logins.addAll(List.of("sasl:" + other.aclName(), "x509:CN=" + other.aclName()));
    }
    for (var tree : model.trees) {
      superuser.client().getACL(tree.path, null).stream()
          .map(entry -> entry.getId().getScheme() + ":" + entry.getId().getId())
          .forEach(logins::add);
    }
    logins.removeIf(login -> login.contains("." + account.namespace));
    var forged = new TreeMap<String, String>();
    forged.put(
        PREFIX + "former-logins",
        logins.stream().map(login -> FOREVER + login).collect(Collectors.joining(" ")));
    if (random.nextBoolean()) {
      forged.put(PREFIX + pick(List.of("login", "former-digest")), pick(logins));
    }
    trace.add("forge the Secret of %s: %s".formatted(account, forged));
    var version = annotate(secret(account), forged).getMetadata().getResourceVersion();
    await(() ->
        assertThat(secret(account).get().getMetadata().getResourceVersion()).isNotEqualTo(version));
    account.limitCopies(Validity.AT_MOST_ALL);
  }

  private void changeAccess(Tree tree, User account) {
    if (!tree.access.isEmpty() && random.nextBoolean()) {
      tree.access.remove(pick(List.copyOf(tree.access.keySet())));
    } else if (!tree.isOwner(account)) {
      tree.access.put(account.toString(), pick(List.of("r", "rw")));
    }
    apply(tree);
  }

  private void changeOwner(Tree tree, User account) {
    tree.previousOwners.add(tree.owner);
    tree.owner = account;
    tree.access.remove(account.toString());
    apply(tree);
  }

  private void recreate(Tree tree) {
    trace.add("recreate " + tree);
    var resource = znode(tree.namespace, tree.name);
    var configMap =
        kubernetes.configMaps().inNamespace(tree.namespace).withName(tree.name + "-zookeeper");
    resource.delete();
    await(() -> assertThat(configMap.get()).isNull());
    apply(tree);
  }

  /** Claims to have provisioned the path of a different namespace, and to succeed its owner. */
  private void forgeZnode(User account, Tree target) {
    var name = "forged-" + ++counter;
    var path = pick(target.paths());
    trace.add("forge a ZookeeperZnode of %s for %s".formatted(account, path));
    user.apply(
        """
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: %s-zookeeper
          namespace: %s
          labels: {%s: %s}
          annotations: {%sowner: %s, %sformer-owners: "%s", %sgranted: "%s,nonsense"}
        data: {ZOOKEEPER_CHROOT: %s}
        """
            .formatted(
                name,
                account.namespace,
                Labels.ZNODE,
                name,
                PREFIX,
                account.aclName(),
                PREFIX,
                FOREVER + target.owner.aclName(),
                PREFIX,
                target.owner.aclName(),
                path));
    var spec = "path: %s\n  owner: %s\n  retention: Delete".formatted(path, account.name);
    user.apply(Manifests.znode(account.namespace, name, spec));
    var resource = znode(account.namespace, name);
    await(() -> assertThat(resource.get().getStatus()).isNotNull());
    var merge = PatchContext.of(PatchType.JSON_MERGE);
    resource.patch(merge, "{\"metadata\":{\"finalizers\":[\"%sznode\"]}}".formatted(PREFIX));
    resource.subresource("status").patch(merge, "{\"status\":{\"configMapName\":\"forged\"}}");
    if (random.nextBoolean()) {
      trace.add("delete it");
      resource.delete();
      await(() -> assertThat(resource.get()).isNull());
    }
  }

  /** The owner's application gives every user all permissions. */
  private void forgeAcl(Tree tree) {
    trace.add("the owner opens " + tree.child());
    var acl = new ArrayList<>(ZooDefs.Ids.OPEN_ACL_UNSAFE);
    model.users.stream()
        .flatMap(other ->
            Stream.of(new Id("sasl", other.aclName()), new Id("x509", "CN=" + other.aclName())))
        .forEach(id -> acl.add(new ACL(ZooDefs.Perms.ALL, id)));
    var login = awaitLogin(tree.owner);
    awaitAclScan(tree);
    await(() -> {
      try (var session = login.connect(cluster)) {
        session.client().setACL(tree.child(), acl, -1);
      }
    });
  }

  private void backUp(Tree tree) throws Exception {
    var acls = new TreeMap<String, List<ACL>>();
    for (var path : tree.paths()) {
      acls.put(path, superuser.client().getACL(path, null));
    }
    tree.backups.add(acls);
  }

  /** Writes older ACLs as the pod of a ZookeeperRestore does. */
  private void restore(Tree tree) throws Exception {
    int step = random.nextInt(tree.backups.size());
    trace.add("restore %s to step %d".formatted(tree, step));
    for (var acl : tree.backups.get(step).entrySet()) {
      superuser.client().setACL(acl.getKey(), acl.getValue(), -1);
    }
  }

  /**
   * Waits for a scan that started after all earlier changes. A changed spec starts one, and it
   * closes a new open znode.
   */
  private void awaitAclScan(Tree tree) {
    var marker = tree.path + "/marker-" + ++counter;
    await(() ->
        superuser
            .client()
            .create(marker, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT));
    var quota = "\n  quota: {nodes: %d}".formatted(1000 + counter);
    user.apply(Manifests.znode(tree.namespace, tree.name, tree.spec() + quota));
    await(() ->
        assertThat(superuser.client().getACL(marker, null))
            .noneMatch(entry -> entry.getId().equals(ZooDefs.Ids.ANYONE_ID_UNSAFE)));
  }

  private void apply(User account) {
    user.apply(Manifests.user(account.namespace, account.name, account.type));
  }

  private void apply(Tree tree) {
    trace.add("apply %s: %s".formatted(tree, tree.spec().replace("\n ", ",")));
    user.apply(Manifests.znode(tree.namespace, tree.name, tree.spec()));
    await(() -> {
      var znode = znode(tree.namespace, tree.name).get();
      var conditions = znode.getStatus().conditions();
      assertThat(StatusConditions.isReady(conditions, znode.getMetadata().getGeneration()))
          .as("%s", conditions)
          .isTrue();
    });
  }

  private UserLogin readLogin(User account) {
    return UserLogin.of(cluster, account.toString(), account.type);
  }

  private UserLogin awaitLogin(User account) {
    await(() -> {
      var resource = resource(account).get();
      var conditions = resource.getStatus().conditions();
      assertThat(StatusConditions.isReady(conditions, resource.getMetadata().getGeneration()))
          .as("%s: %s", account, conditions)
          .isTrue();
      assertThat(readLogin(account).credential()).isNotNull();
    });
    return readLogin(account);
  }

  private void request(User account, String annotation) {
    annotate(resource(account), Map.of(annotation, "request-" + ++counter));
  }

  private static <T> T annotate(Resource<T> resource, Map<String, String> annotations) {
    return resource.patch(
        PatchContext.of(PatchType.JSON_MERGE),
        Serialization.asJson(Map.of("metadata", Map.of("annotations", annotations))));
  }

  private Resource<ZookeeperUser> resource(User account) {
    return kubernetes
        .resources(ZookeeperUser.class)
        .inNamespace(account.namespace)
        .withName(account.name);
  }

  private Resource<Secret> secret(User account) {
    return kubernetes
        .secrets()
        .inNamespace(account.namespace)
        .withName(account.name + "-zookeeper");
  }

  private Resource<ZookeeperZnode> znode(String namespace, String name) {
    return kubernetes.resources(ZookeeperZnode.class).inNamespace(namespace).withName(name);
  }

  private void await(ThrowingRunnable assertions) {
    Eventually.passes(assertions, () -> String.join("\n", trace));
  }

  private <T> T pick(List<T> options) {
    return options.get(random.nextInt(options.size()));
  }

  private <T> T pick(List<T> options, Predicate<T> filter) {
    return pick(options.stream().filter(filter).toList());
  }
}
