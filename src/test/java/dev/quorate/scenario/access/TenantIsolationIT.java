package dev.quorate.scenario.access;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.scenario.access.TenantModel.Copy;
import dev.quorate.scenario.access.TenantModel.Tree;
import dev.quorate.scenario.access.TenantModel.User;
import dev.quorate.scenario.access.TenantModel.Validity;
import dev.quorate.testing.Manifests;
import dev.quorate.zookeeper.znode.ZnodeBrowser;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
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
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.Quotas;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.data.ACL;
import org.apache.zookeeper.data.Id;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two tenants and an administrator make random changes, and the tenants write each other's names
 * and logins into everything that they control. Afterwards, real sessions check that each
 * credential can do exactly what the specs grant. The properties {@code quorate.seed}, {@code
 * quorate.seeds} and {@code quorate.steps} select other and longer sequences. The other tests cover
 * nested paths, quotas, restored objects and a failover.
 */
class TenantIsolationIT extends TenantTestBase {
  private static final int KINDS_OF_CHANGE = 14;
  private static final int STEPS = Integer.getInteger("quorate.steps", KINDS_OF_CHANGE);
  private static final List<String> TENANTS = List.of("bi", "shop");
  private static final List<String> TYPES = List.of("Password", "Certificate", "Sasl");
  private static final String PREFIX = Labels.GROUP + "/";
  private static final String FOREVER = "2999-01-01T00:00:00Z/";

  private TenantModel model;
  private SplittableRandom random;

  static LongStream seeds() {
    long first = Long.getLong("quorate.seed", 1);
    return LongStream.range(first, first + Integer.getInteger("quorate.seeds", 1));
  }

  @Order(1)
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

  @Test
  @Tag("sasl")
  @Order(2)
  void noClientCanReplaceAnOwnedTopLevelZnode() throws Exception {
    createTree("default", "orders", "/orders", "Password");
    var tenant = createTree("shop", "neighbor", "/shop/neighbor", "Password");
    await(() -> assertThat(condition("default", "orders", "Protected")).startsWith("True"));

    try (var session = awaitLogin(tenant.owner).connect(cluster)) {
      assertThat(session.canReplace("/orders")).isFalse();
    }
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("sasl")
  @Order(3)
  void tenantCannotReplaceAZnodeOfTheAdministratorThroughItsParent(boolean isTenantFirst)
      throws Exception {
    var name = "platform-" + isTenantFirst;
    var parent = "/shop/" + name;
    var tenant = new User("shop", name, "Password");
    apply(tenant);
    if (isTenantFirst) {
      applyZnode("shop", name, "owner: " + name);
    }
    apply(new User("default", name, "Password"));
    assertThat(applyZnode("default", name, "path: " + parent + "/db", "owner: " + name))
        .startsWith("True");

    var ready = applyZnode("shop", name, "owner: " + name, "protect: Everything");

    await(() -> assertThat(condition("default", name, "Protected")).startsWith("True"));
    try (var session = awaitLogin(tenant).connect(cluster)) {
      assertThat(session.canReplace(parent + "/db")).as("the tenant can replace db").isFalse();
      assertThat(session.permissions(parent)).isEqualTo(isTenantFirst ? "rw" : "");
    }
    assertThat(ready).startsWith("False PathTaken");
  }

  @Test
  @Tag("sasl")
  @Order(4)
  void quotaOfTheAdministratorLimitsATenant() throws Exception {
    // The superuser creates such open znodes with setquota in zkCli.sh.
    createOpenZnodes("/zookeeper/quota/limited", "/zookeeper/quota/limited/later");
    var tree = createTree("limited", "app", "/limited/app", "Password");
    var login = awaitLogin(tree.owner);
    applyZnode("limited", "app", tree.spec(), "quota: {bytes: 1Mi}");

    applyZnode(
        "default",
        "limited",
        "path: /limited",
        "adopt: true",
        "quota: {bytes: 1000, enforcement: Hard}");
    var ready = applyZnode("limited", "app", tree.spec(), "quota: {bytes: 2Mi}");

    try (var session = login.connect(cluster)) {
      assertThatExceptionOfType(KeeperException.QuotaExceededException.class)
          .isThrownBy(() -> session.client().setData(tree.path, new byte[2000], -1));
      assertThatExceptionOfType(KeeperException.NoAuthException.class)
          .isThrownBy(() -> session.client().delete(Quotas.limitPath("/limited"), -1));
      assertThat(session.permissions("/zookeeper/quota/limited/later")).isEqualTo("r");
    }
    assertThat(ready).startsWith("False InvalidSpec spec.quota: /limited already has");
    assertThat(applyZnode("limited", "later", "owner: app")).startsWith("True");
  }

  private void createOpenZnodes(String... paths) throws Exception {
    for (var path : paths) {
      superuser
          .client()
          .create(path, new byte[1], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
    }
  }

  @Test
  @Tag("sasl")
  @Order(4)
  void tenantCannotTakeOverUnmanagedDataByWritingTheOperatorsMarker() throws Exception {
    createOpenZnodes("/legacy", "/legacy/secrets");
    var tenant = new User("legacy", "app", "Password");
    apply(tenant);
    try (var session = awaitLogin(tenant).connect(cluster)) {
      session.client().setData("/legacy", "paths of ZookeeperZnodes".getBytes(UTF_8), -1);
    }

    assertThat(applyZnode("legacy", "secrets", "owner: app")).startsWith("False PathTaken");
  }

  @Test
  @Tag("sasl")
  @Order(5)
  void aclsOfNestedPathsStopChanging() throws Exception {
    var outer = createTree("default", "kafka", "/kafka", "Password");
    var inner = createTree("default", "reports", "/kafka/reports", "Password");
    var deep = createTree("default", "deep", "/kafka/a/deep", "Password");

    assertAclsStopChanging(List.of(inner, deep, outer));

    assertThat(kubernetes.v1().events().inNamespace("default").list().getItems())
        .filteredOn(event -> event.getInvolvedObject().getName().equals("kafka"))
        .extracting(event -> event.getReason() + ": " + event.getMessage())
        .noneMatch(event -> event.startsWith("UngrantedAccess"));
  }

  private void assertAclsStopChanging(List<Tree> trees) throws Exception {
    scanEach(trees);
    var before = aclVersions(trees);
    scanEach(trees);
    assertThat(aclVersions(trees)).as("ACL versions").isEqualTo(before);
  }

  /** Removes the quota that starts each scan, because quotas cannot be nested. */
  private void scanEach(List<Tree> trees) {
    for (var tree : trees) {
      awaitAclScan(tree);
      apply(tree);
    }
  }

  private Map<String, Integer> aclVersions(List<Tree> trees) throws Exception {
    var versions = new TreeMap<String, Integer>();
    for (var tree : trees) {
      for (var path : ZnodeBrowser.pathAndAncestors(tree.path)) {
        versions.put(path, superuser.client().exists(path, false).getAversion());
      }
    }
    return versions;
  }

  @Test
  @Tag("sasl")
  @Order(6)
  void restoredTenantKeepsItsPathBelowOneOfTheAdministrator() throws Exception {
    var inner = createTree("shop", "inner", "/shop/outer/inner", "Password");
    var login = awaitLogin(inner.owner);
    var outer =
        new Tree("default", "outer", "/shop/outer", new User("default", "outer", "Password"));
    apply(outer.owner);
    applyZnode("default", "outer", outer.spec(), "adopt: true");
    var saved = configMap(inner).get();

    delete(inner);
    awaitAclScan(outer);
    restoreObject(saved);

    assertThat(applyZnode("shop", "inner", inner.spec())).startsWith("True");
    assertThat(permissions(login, inner.path)).isEqualTo("rw");
    assertThat(permissions(awaitLogin(outer.owner), inner.path)).isEmpty();
  }

  @Test
  @Tag("sasl")
  @Order(7)
  void recreatedSaslUserDoesNotGetItsRevokedPassword() throws Exception {
    user.apply(
        "apiVersion: v1\nkind: Secret\nmetadata: {name: own, namespace: shop}\ndata: {password: YQ==}");
    var account = new User("shop", "provided", "Sasl");
    var tree = new Tree("shop", "provided", "/shop/provided", account);
    var manifest = Manifests.user("shop", "provided", "Sasl, passwordSecretName: own");
    user.apply(manifest);
    apply(tree);
    var leaked = revokeAndAwait(account);
    delete(account);
    await(() ->
        assertThat(SaslLogin.readAll(ensembleSecret("zk-sasl-users").get().getData()))
            .doesNotContainKey(account.aclName()));

    user.apply(manifest);

    awaitDecision(account);
    assertThat(permissions(leaked, tree.path)).isEmpty();
    assertThat(readyCondition(account)).contains("is revoked");
  }

  @Test
  @Tag("sasl")
  @Order(8)
  void revokedPasswordCannotBeWrittenBack() throws Exception {
    var tree = createTree("shop", "synced", "/shop/synced", "Password");
    var leaked = revokeAndAwait(tree.owner);
    var renewed = awaitLogin(tree.owner);

    secret(tree.owner)
        .accept(secret ->
            secret.getData().putAll(SecretData.encode(Map.of("password", leaked.credential()))));

    await(() -> assertThat(readyCondition(tree.owner)).containsAnyOf("valid until", "is revoked"));
    awaitAclScan(tree);
    assertThat(permissions(leaked, tree.path)).isEmpty();
    assertThat(permissions(renewed, tree.path)).isEqualTo("rw");

    secret(tree.owner).accept(secret -> secret.getData().remove("password"));
    await(() -> assertThat(permissions(awaitLogin(tree.owner), tree.path)).isEqualTo("rw"));
  }

  @Test
  @Tag("sasl")
  @Order(9)
  void restoredSecretsDoNotBringRevokedCredentialsBack() throws Exception {
    var trees =
        Stream.of("Certificate", "Password", "Sasl", "Certificate")
            .map(type ->
                createTree("shop", "restored-" + ++counter, "/shop/restored-" + counter, type))
            .toList();
    var saved = new ArrayList<Secret>();
    for (var tree : trees) {
      awaitLogin(tree.owner);
      saved.add(secret(tree.owner).get());
      tree.owner.copies.add(new Copy(revokeAndAwait(tree.owner), Validity.NONE));
      delete(tree.owner);
    }
    // One user returns before its Secret, and the others after theirs.
    apply(trees.getLast().owner);
    awaitLogin(trees.getLast().owner);
    // A running reconciliation could overwrite a restored Secret without reading it.
    cluster.operator().close();

    saved.forEach(this::restoreObject);
    trees.forEach(tree -> apply(tree.owner));
    cluster.startOperator();

    for (var tree : trees) {
      await(() -> assertThat(permissions(awaitLogin(tree.owner), tree.path)).isEqualTo("rw"));
      assertThat(permissions(tree.owner.copies.getFirst().login(), tree.path))
          .as(tree.owner.type)
          .isEmpty();
    }
  }

  /** The secondary site has the backup and the CA, but no current copy of the revocations. */
  @Test
  @Tag("sasl")
  @Order(10)
  void failoverKeepsRevocationsAndCurrentCertificates() throws Exception {
    var tree = createTree("shop", "moved", "/shop/moved", "Certificate");
    var leaked = revokeAndAwait(tree.owner);
    var current = awaitLogin(tree.owner);

    failOver();
    apply(tree.owner);
    apply(tree);

    await(() -> assertThat(permissions(awaitLogin(tree.owner), tree.path)).isEqualTo("rw"));
    assertThat(permissions(leaked, tree.path)).isEmpty();
    assertThat(permissions(current, tree.path)).isEqualTo("rw");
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
          delete(account);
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
    delete(tree);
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

  private <T> T pick(List<T> options) {
    return options.get(random.nextInt(options.size()));
  }

  private <T> T pick(List<T> options, Predicate<T> filter) {
    return pick(options.stream().filter(filter).toList());
  }
}
