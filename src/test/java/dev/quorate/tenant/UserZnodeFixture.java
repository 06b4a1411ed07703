package dev.quorate.tenant;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatNoException;

import dev.quorate.api.Condition;
import dev.quorate.api.ZookeeperUser;
import dev.quorate.api.ZookeeperZnode;
import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.ensemble.certificate.EnsembleCas;
import dev.quorate.ensemble.lookup.AccessEnforcement;
import dev.quorate.ensemble.lookup.CachedEnsemble;
import dev.quorate.ensemble.lookup.EnsembleCache;
import dev.quorate.ensemble.lookup.RunningSettings;
import dev.quorate.ensemble.lookup.SaslState;
import dev.quorate.ensemble.state.CertificateFacts;
import dev.quorate.local.api.ApiServer;
import dev.quorate.local.api.rest.RequestLog;
import dev.quorate.model.PendingRevocation;
import dev.quorate.model.SaslLogin;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.model.spec.KerberosSettings;
import dev.quorate.runtime.loop.LoopSettings;
import dev.quorate.runtime.metrics.OperatorMeters;
import dev.quorate.runtime.resource.ControllerGroup;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.shared.revocation.RevocationStore;
import dev.quorate.testing.EmbeddedZooKeeper;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Topologies;
import dev.quorate.zookeeper.session.RequestFailedException;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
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
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.awaitility.core.ThrowingRunnable;

/**
 * Runs the user and znode controllers with an API server and a ZooKeeper server in this process.
 * The ensemble {@code zoo/zk} admits every namespace and accepts passwords and certificates.
 */
final class UserZnodeFixture implements AutoCloseable {
  /** The revision of the SASL logins that every member reports. */
  final AtomicLong memberRevision = new AtomicLong(Long.MAX_VALUE);

  /** The state of the ensembles when they are next cached. */
  boolean isFormed = true;

  /** The namespaces that the operator watches after its next start; empty for all. */
  Set<String> watched = Set.of();

  /** The client of the operator after its next start. */
  KubernetesClient operatorClient;

  boolean requiresTls;
  AccessEnforcement access = AccessEnforcement.inactive("the members are too old");
  Optional<KerberosSettings> kerberos = Optional.empty();

  private static final Duration TIMEOUT = Duration.ofSeconds(20);

  /** A minimal CRD, because the controllers only check whether a ZookeeperCluster exists. */
  private static final String CLUSTER_CRD =
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: zookeeperclusters.zookeeper.quorate.dev}
      spec:
        group: zookeeper.quorate.dev
        names: {kind: ZookeeperCluster, plural: zookeeperclusters, singular: zookeepercluster}
        scope: Namespaced
        versions:
          - name: v1beta1
            served: true
            storage: true
            schema:
              openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}
      """;

  static final String CLUSTER =
      """
      apiVersion: zookeeper.quorate.dev/v1beta1
      kind: ZookeeperCluster
      metadata: {name: zk, namespace: zoo}
      spec: {}
      """;

  private final Optional<ApiServer> api;
  private final KubernetesClient client;
  private final EmbeddedZooKeeper server = EmbeddedZooKeeper.start();
  private final AtomicReference<Duration> clockOffset = new AtomicReference<>(Duration.ZERO);
  private final AtomicInteger requeueCounter = new AtomicInteger();
  private EnsembleCas cas = EnsembleCas.create(now());
  private Optional<CertificateFacts> memberCertificate = Optional.empty();
  private String[] admitted = {"*"};
  private boolean hasSasl;
  private EnsembleCache ensembles;
  private UserAndZnodeControllers controllers;

  UserZnodeFixture(String... namespaces) {
    this(ApiServer.start(), namespaces);
  }

  /** Uses an API server that the caller starts and closes. */
  UserZnodeFixture(KubernetesClient client, String... namespaces) {
    this(Optional.empty(), client, namespaces);
  }

  private UserZnodeFixture(ApiServer api, String... namespaces) {
    this(Optional.of(api), api.client(), namespaces);
  }

  private UserZnodeFixture(Optional<ApiServer> api, KubernetesClient client, String... namespaces) {
    this.api = api;
    this.client = client;
    operatorClient = client;
    for (var kind : List.of("zookeeperusers", "zookeeperznodes")) {
      apply(Path.of("crds", kind + ".zookeeper.quorate.dev.yaml"));
    }
    apply(CLUSTER_CRD);
    for (var namespace : namespaces) {
      createNamespace(namespace);
    }
    createNamespace("zoo");
    Eventually.passes(() -> assertThatNoException().isThrownBy(() -> apply(CLUSTER)));
    writeSecret("zk-ca", cas.toSecretData());
    // The cached ensemble has no real owner, so a Secret that refers to it would be garbage
    // collected.
    writeSecret("zk-revoked-users", Map.of());
    startOperator();
  }

  private void writeSecret(String secret, Map<String, String> texts) {
    client
        .resource(
            new SecretBuilder()
                .withNewMetadata()
                .withName(secret)
                .withNamespace("zoo")
                .endMetadata()
                .withData(SecretData.encode(texts))
                .build())
        .fieldManager("kubectl")
        .serverSideApply();
  }

  CachedEnsemble ensemble() {
    return ensembles.find(new ResourceID("zk", "zoo")).orElseThrow();
  }

  EnsembleCas cas() {
    return cas;
  }

  /** Performs one step of a CA rotation, as the ensemble controller does. */
  void advanceCaRotation() {
    cas = cas.advanceRotation(now());
    writeSecret("zk-ca", cas.toSecretData());
    cacheEnsembles(true);
  }

  /** Publishes an additional CA to clients, which also reissues the member certificate. */
  void publishExternalCa(String caPem) {
    var texts = new TreeMap<>(cas.issueForMembers(new TreeSet<>(Set.of("zk")), now()));
    texts.put(ResourceKeys.SERVER_CA, caPem);
    writeSecret("zk-tls", texts);
    memberCertificate = Optional.of(CertificateReader.read(texts.get(ResourceKeys.MEMBER_PEM)));
    cacheEnsembles(true);
  }

  private void apply(Path file) {
    try (var stream = Files.newInputStream(file)) {
      client.load(stream).serverSideApply();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void createNamespace(String name) {
    client
        .resource(new NamespaceBuilder().withNewMetadata().withName(name).endMetadata().build())
        .create();
  }

  Instant now() {
    return Instant.now().plus(clockOffset.get());
  }

  /**
   * Starts the controllers with the ensembles already cached, unlike {@link
   * #startOperatorWithEmptyCache}.
   */
  void startOperator() {
    startOperatorWithEmptyCache();
    cacheEnsembles(true);
  }

  void startOperatorWithEmptyCache() {
    ensembles = new EnsembleCache();
    controllers =
        new UserAndZnodeControllers(
            new UserAndZnodeControllers.Dependencies(
                new ControllerGroup.SharedContext(
                    operatorClient,
                    new LoopSettings(watched, 4, Duration.ofSeconds(1), TIMEOUT, _ -> {}),
                    new OperatorMeters(new SimpleMeterRegistry()),
                    _ -> {}),
                "test",
                _ -> server.superuserSession(),
                _ -> OptionalLong.of(memberRevision.get()),
                () -> UUID.randomUUID().toString(),
                _ -> {},
                this::now),
            ensembles);
    controllers.start();
  }

  /**
   * Simulates a completed reconciliation of the ensembles, which are paused unless {@code active}.
   */
  void cacheEnsembles(boolean active) {
    for (var name : List.of("zk", "other")) {
      cacheEnsembles(name, active);
    }
  }

  void admitOnly(String... namespaces) {
    admitted = namespaces.clone();
    cacheEnsembles(true);
  }

  private void cacheEnsembles(String name, boolean active) {
    var builder =
        Ensembles.of(1)
            .withName(name)
            .inNamespace("zoo")
            .allowingNamespaces(admitted)
            .config("enforceQuota", "true")
            .tls(requiresTls);
    if (hasSasl) {
      builder.auth(
          new AuthSettings(
              Optional.of(new AuthSettings.Sasl(false, kerberos)),
              false,
              List.of(),
              Optional.empty(),
              OptionalInt.empty(),
              List.of()));
    }
    var ensemble = (active ? builder : builder.paused()).build();
    ensembles.put(
        new ResourceID(name, "zoo"),
        new CachedEnsemble(
            ensemble,
            isFormed ? Topologies.formed(ensemble) : Topologies.forming(ensemble),
            Optional.of(cas.toFacts()),
            memberCertificate,
            List.of(server.address()),
            OptionalLong.empty(),
            true,
            hasSasl
                ? new SaslState(
                    true,
                    loginOwners(),
                    new TreeMap<>(Map.of("zk-0", server.address())),
                    List.of("zk-0"))
                : SaslState.OFF,
            new RunningSettings(true, false, Set.of(), false, access)));
  }

  /** Reports the end of a ZookeeperRestore, as its controller does. */
  void finishSubtreeRestore(String path) {
    ensembles.onSubtreeRestored(new ResourceID("zk", "zoo"), path);
  }

  /** Replaces the entries of the Secret with the revocations, and deletes their copy. */
  void replaceRevocations(Map<String, String> entries) throws RequestFailedException {
    client
        .secrets()
        .inNamespace("zoo")
        .withName("zk-revoked-users")
        .unlock()
        .accept(secret -> secret.setData(SecretData.encode(entries)));
    try (var session = server.superuserSession()) {
      session.deleteRecursively("/zookeeper/quorate/revocations");
    }
  }

  Revocations revocations() {
    return new RevocationStore(client, ensemble().ensemble()).read();
  }

  Optional<List<PendingRevocation>> pendingRevocations() {
    return ensembles.findPendingRevocations(new ResourceID("zk", "zoo"));
  }

  void stopOperator() {
    controllers.close();
  }

  /**
   * Triggers a reconciliation of every resource, as the periodic requeue does after some minutes.
   */
  void reconcileAll() {
    var value = Integer.toString(requeueCounter.incrementAndGet());
    for (var type : List.of(ZookeeperUser.class, ZookeeperZnode.class)) {
      for (var resource : client.resources(type).inAnyNamespace().list().getItems()) {
        annotate(resource, "example.com/look", value);
      }
    }
  }

  void advanceClock(Duration time) {
    clockOffset.updateAndGet(time::plus);
    reconcileAll();
  }

  /** Returns the operator's API requests since the last call. */
  List<RequestLog.Entry> drainRequests() {
    var requestLog = api.orElseThrow().requestLog();
    var entries = requestLog.entries(e -> !e.request().fieldManager().equals("kubectl"));
    requestLog.clear();
    return entries;
  }

  KubernetesClient client() {
    return client;
  }

  EmbeddedZooKeeper server() {
    return server;
  }

  void user(String namespace, String name, String type) {
    applyUserOf("zk", namespace, name, type);
  }

  void applyUserOf(String ensemble, String namespace, String name, String type) {
    apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperUser
        metadata: {name: %s, namespace: %s}
        spec: {clusterRef: {name: %s, namespace: zoo}, type: %s}
        """
            .formatted(name, namespace, ensemble, type));
  }

  /**
   * Applies a ZookeeperZnode.
   *
   * @param spec additional fields, separated by commas
   */
  void znode(String namespace, String name, String spec) {
    apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperZnode
        metadata: {name: %s, namespace: %s}
        spec: {clusterRef: {name: zk, namespace: zoo}%s}
        """
            .formatted(name, namespace, spec.isEmpty() ? "" : ", " + spec));
  }

  void apply(String manifest) {
    client.resource(manifest).fieldManager("kubectl").forceConflicts().serverSideApply();
  }

  void annotate(HasMetadata resource, String key, String value) {
    client
        .resource(resource)
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"metadata\":{\"annotations\":{\"%s\":\"%s\"}}}".formatted(key, value));
  }

  void rotate(String namespace, String user, String rotationId) {
    annotate(user(namespace, user), Labels.ROTATE_AT, rotationId);
  }

  /** Edits the password in the user's Secret by hand. */
  void writePassword(String namespace, String user, String password) {
    client
        .resource(secret(namespace, user))
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            Serialization.asJson(
                Map.of("data", SecretData.encode(Map.of(ResourceKeys.PASSWORD, password)))));
  }

  ZookeeperUser user(String namespace, String name) {
    return client.resources(ZookeeperUser.class).inNamespace(namespace).withName(name).get();
  }

  ZookeeperZnode znode(String namespace, String name) {
    return client.resources(ZookeeperZnode.class).inNamespace(namespace).withName(name).get();
  }

  Secret secret(String namespace, String user) {
    return client.secrets().inNamespace(namespace).withName(user + "-zookeeper").get();
  }

  /** Returns the status, reason and message of a condition; empty if it does not exist yet. */
  String conditionText(String namespace, String znode, String condition) {
    var status = znode(namespace, znode).getStatus();
    return status == null ? "" : conditionText(status.conditions(), condition);
  }

  String userReadyText(String namespace, String user) {
    var status = user(namespace, user).getStatus();
    return status == null ? "" : conditionText(status.conditions(), "Ready");
  }

  private static String conditionText(List<Condition> conditions, String type) {
    return conditions.stream()
        .filter(c -> c.type().equals(type))
        .map(c -> "%s %s %s".formatted(c.status(), c.reason(), c.message()))
        .findFirst()
        .orElse("");
  }

  void awaitReady(String namespace, String znode) {
    await(() -> assertThat(conditionText(namespace, znode, "Ready")).startsWith("True"));
  }

  void await(ThrowingRunnable assertions) {
    Eventually.passes(assertions, this::dumpResources);
  }

  private String dumpResources() {
    return Serialization.asYaml(
        Map.of(
            "users",
            client.resources(ZookeeperUser.class).inAnyNamespace().list().getItems(),
            "znodes",
            client.resources(ZookeeperZnode.class).inAnyNamespace().list().getItems()));
  }

  /** Connects a client with the current content of the user's Secret. */
  ApplicationClient connectAs(String namespace, String user) throws IOException {
    return ApplicationClient.of(server, secret(namespace, user).getData());
  }

  @Override
  public void close() {
    controllers.close();
    server.close();
    api.ifPresent(own -> {
      client.close();
      own.close();
    });
  }

  /** Enables DIGEST-MD5, and updates the cached logins as a reconciliation of the ensemble does. */
  void cacheEnsemblesWithSasl() {
    hasSasl = true;
    // The cached ensemble has no real owner, so a Secret that refers to it would be garbage
    // collected.
    apply(
        """
        apiVersion: v1
        kind: Secret
        metadata:
          name: zk-sasl-users
          namespace: zoo
          labels: {app.kubernetes.io/managed-by: quorate, zookeeper.quorate.dev/cluster: zk}
        """);
    cacheEnsembles("zk", true);
  }

  /** Returns the logins in the members' Secret. */
  SortedMap<String, SaslLogin> saslLogins() {
    return SaslLogin.readAll(
        Optional.ofNullable(client.secrets().inNamespace("zoo").withName("zk-sasl-users").get())
            .map(Secret::getData)
            .orElse(Map.of()));
  }

  private SortedMap<String, String> loginOwners() {
    return saslLogins().values().stream()
        .collect(
            Collectors.toMap(SaslLogin::name, SaslLogin::owner, (first, _) -> first, TreeMap::new));
  }
}
