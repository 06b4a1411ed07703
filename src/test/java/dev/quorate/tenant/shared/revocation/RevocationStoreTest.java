package dev.quorate.tenant.shared.revocation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.api.ApiServer;
import dev.quorate.model.kubernetes.RecordKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.tenant.credential.revocation.Revocations;
import dev.quorate.tenant.shared.AccessRecords;
import dev.quorate.tenant.shared.OperatorZnodes;
import dev.quorate.testing.EmbeddedZooKeeper;
import dev.quorate.testing.Ensembles;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the record of revocations in its Secrets and in the ensemble's data. */
@Tag("slow")
class RevocationStoreTest {
  private static final Ensemble ENSEMBLE =
      Ensembles.of(1).withName("zk").inNamespace("zoo").build();

  @AutoClose private final ApiServer api = ApiServer.start();
  @AutoClose private final KubernetesClient client = api.client();
  @AutoClose private final EmbeddedZooKeeper server = EmbeddedZooKeeper.start();
  private final RevocationStore store = new RevocationStore(client, ENSEMBLE);

  @BeforeEach
  void createNamespace() {
    client
        .resource(new NamespaceBuilder().withNewMetadata().withName("zoo").endMetadata().build())
        .create();
  }

  private List<Secret> secrets() {
    return client.secrets().inNamespace("zoo").list().getItems();
  }

  private Revocations readAfterRestart() {
    return new RevocationStore(client, ENSEMBLE).read();
  }

  private static Revocations withDeleted(Revocations all, String name, int time) {
    return all.with(
        name,
        all.of(name)
            .next("_0123abcd", Instant.ofEpochSecond(time), "departure")
            .plus(List.of("digest:" + name, "x509:CN=" + name))
            .departed(List.of(), List.of()));
  }

  /** Records the deletions with one write. */
  private void delete(int from, int to, IntFunction<String> name) {
    var empty = new Revocations("zoo", Map.of());
    var texts = new TreeMap<String, String>();
    IntStream.range(from, to)
        .forEach(i -> texts.putAll(withDeleted(empty, name.apply(i), i).texts()));
    store.update(all -> all.merge(new Revocations("zoo", texts)));
  }

  @Test
  void thousandUsersOfOneTenantAndTenThousandOfOneEnsembleAreRecordedAndDenied() throws Exception {
    IntFunction<String> name = i -> "user-%d.tenant-%d".formatted(i, i / 1000);
    for (int from = 0; from < 10_000; from += 1000) {
      delete(from, from + 1000, name);
    }
    store.update(all -> withDeleted(all, "oldest.zoo", 0));

    var record = readAfterRestart();
    assertThat(IntStream.range(0, 10_000))
        .allMatch(i -> record.isRevoked("digest:" + name.apply(i)));
    assertThat(secrets())
        .hasSizeGreaterThan(1)
        .allMatch(secret -> RecordLayout.size(SecretData.decodeAll(secret.getData())) <= 512 * 1024)
        .allMatch(secret -> secret.getMetadata().getOwnerReferences().isEmpty());
    api.requestLog().clear();
    assertThat(store.read()).isSameAs(store.read());
    assertThat(api.requestLog().entries(_ -> true)).hasSizeLessThanOrEqualTo(2);

    try (var session = server.superuserSession()) {
      var znodes = new OperatorZnodes(session);
      var records = new AccessRecords(znodes);
      records.apply(store.synchronize(znodes, _ -> {}), Set.of());
      assertThat(records.findDenied()).hasSize(20_002).isEqualTo(record.deniedSince().keySet());
      assertThat(znodes.read(RecordKeys.REVOCATIONS).orElseThrow())
          .hasSizeLessThan(384 * 1024)
          .contains("oldest.zoo", name.apply(9_999));

      client.secrets().inNamespace("zoo").withName("zk-revoked-users").delete();
      var rest = readAfterRestart();
      assertThat(rest.contains(name.apply(0))).isFalse();
      assertThat(rest.contains(name.apply(9_999))).isTrue();
      records.apply(rest, records.findDenied());
      assertThat(records.findDenied()).hasSize(20_002);
    }
  }

  @Test
  void entryThatOutgrowsItsSecretMovesWithoutALoss() {
    delete(0, 2500, i -> "user-%d.shop".formatted(i));
    var logins = IntStream.range(0, 90).mapToObj(i -> "digest:" + i).toList();

    store.update(all -> all.with("user-0.shop", all.of("user-0.shop").plus(logins)));

    assertThat(readAfterRestart().of("user-0.shop").logins()).hasSize(92);
    assertThat(secrets().stream().flatMap(secret -> secret.getData().keySet().stream()))
        .hasSize(2500)
        .doesNotHaveDuplicates();
  }

  @Test
  void secretAndCopyOfTheLastReleaseOpenAndTheSecretLosesItsOwner() throws Exception {
    var entry =
        """
        {"subjectSuffix":"_0123abcd","revokedAt":1,"request":"","logins":["4WwXKswie/U7aGsF"],"principals":[],\
        "departure":{"absent":true,"saslNames":["a.shop"],"paths":[]}}\
        """;
    // The garbage collector would delete a Secret whose only owner does not exist.
    var other =
        client
            .resource(
                new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace("zoo")
                    .withName("other")
                    .endMetadata()
                    .build())
            .create();
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withNamespace("zoo")
            .withName("zk-revoked-users")
            .addNewOwnerReference()
            .withApiVersion(ENSEMBLE.owner().apiVersion())
            .withKind(ENSEMBLE.owner().kind())
            .withName("zk")
            .withUid(ENSEMBLE.owner().uid())
            .endOwnerReference()
            .endMetadata()
            .withData(SecretData.encode(Map.of("a.shop", entry)))
            .build();
    secret.addOwnerReference(other);
    client.resource(secret).create();

    try (var session = server.superuserSession()) {
      var znodes = new OperatorZnodes(session);
      znodes.write(RecordKeys.REVOCATIONS, "b.shop " + entry);
      assertThat(store.synchronize(znodes, _ -> {}).texts())
          .isEqualTo(Map.of("a.shop", entry, "b.shop", entry));
    }
    store.updateOwners();

    assertThat(secrets().getFirst().getMetadata().getOwnerReferences())
        .singleElement()
        .matches(owner -> owner.getName().equals("other"));
  }
}
