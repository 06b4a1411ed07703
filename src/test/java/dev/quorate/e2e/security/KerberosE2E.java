package dev.quorate.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.SaslStatus;
import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.scenario.login.SaslScenario;
import dev.quorate.testing.Kdc;
import dev.quorate.testing.SaslClientConfig;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.client.ZKClientConfig;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Enables Kerberos in a running ensemble and rotates its keytab, while clients write and the
 * operator is killed. The KDC listens on the node's loopback interface, which members cannot reach.
 */
@Tag("node")
class KerberosE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-kerberos";
  private static final String PRINCIPAL =
      "zookeeper/zk-client." + NAMESPACE + ".svc.cluster.local@" + Kdc.REALM;
  private static final String NEXT_PASSWORD = "the-next-password";

  @AutoClose private Kdc kdc;
  private Path serviceKeytab;
  private ZKClientConfig orders;

  @BeforeAll
  void startEnsembleWithoutSasl() throws Exception {
    kdc = Kdc.create();
    kdc.start();
    System.setProperty("java.security.krb5.conf", kdc.configuration().toString());
    serviceKeytab = kdc.addPrincipal(PRINCIPAL);
    setUpInNamespace(NAMESPACE);
    zk.apply(
        TestEnvironment.threeMemberManifest()
            .replaceAll("(?m)^  version:.*\n", "")
            .replace("\nspec:\n", "\nspec:\n  version: \"3.9.7\"\n"));
    zk.awaitReady();
  }

  @Test
  @Order(1)
  void runningEnsembleGetsKerberosWithoutLosingASession(TestReporter reporter) throws Exception {
    try (var anonymous = ClientLoad.start(zk::addresses)) {
      var start = Instant.now();
      var pods = zk.uids();
      storeKeytab(serviceKeytab);
      zk.patchSpec(
          "{\"sasl\":{\"clients\":\"Accepted\",\"kerberos\":{\"principal\":\"%s\",\"secretName\":\"%s\"}}}"
              .formatted(PRINCIPAL, Kdc.SECRET));
      zk.apply(
          """
          apiVersion: zookeeper.quorate.dev/v1beta1
          kind: ZookeeperUser
          metadata: {name: orders}
          spec: {clusterRef: {name: zk}, type: Sasl, login: orders}
          ---
          apiVersion: zookeeper.quorate.dev/v1beta1
          kind: ZookeeperZnode
          metadata: {name: orders}
          spec: {clusterRef: {name: zk}, path: /orders, owner: orders, protect: Everything}
          """);
      await("a member is replaced", () -> !pods.containsAll(zk.uids()));
      env.operator().failOver();
      await(() -> assertThat(status().stage()).isEqualTo("Accepted"));
      zk.awaitReady();
      reporter.publishEntry("Off to Accepted", anonymous.formatTimings(start));
      anonymous.assertGuaranteesKept(reporter);
    }
    await(() -> assertThat(secretData("orders-zookeeper")).containsKey("client.properties"));
    var secret = new TreeMap<>(SecretData.decodeAll(secretData("orders-zookeeper")));
    var keytab = kdc.addPrincipal("orders").toString();
    secret.put("jaas.conf", secret.get("jaas.conf").replace("/zookeeper-kerberos/keytab", keytab));
    orders = SaslClientConfig.of(secret);
    assertNewClientLogsInAtEveryMember();
  }

  @Test
  @Order(2)
  void keytabRotationRestartsNoMemberAndLocksOutNoClient(TestReporter reporter) throws Exception {
    load = ClientLoad.start(zk::addresses, ServerLine.CLIENT_PORT, orders);
    var pods = zk.podFingerprints();
    var start = Instant.now();
    storeKeytab(kdc.futureKeys(PRINCIPAL, 3, NEXT_PASSWORD, Kdc.KEY_TYPES, serviceKeytab));
    env.operator().failOver();
    await(() -> assertThat(status().keyVersions()).containsExactly(2L, 3L));
    assertNewClientLogsInAtEveryMember();
    awaitKeytabAtEveryMember();
    reporter.publishEntry("the new keytab is at every member", load.formatTimings(start));

    kdc.changePassword(PRINCIPAL, NEXT_PASSWORD);

    assertNewClientLogsInAtEveryMember();
    assertThat(zk.podFingerprints()).isEqualTo(pods);
  }

  /** The clients of the load still have tickets for key version 2, and use them to reconnect. */
  @Test
  @Order(3)
  void oldTicketsWorkAfterTheirKeyHasLeftTheUsersKeytab(TestReporter reporter) throws Exception {
    storeKeytab(kdc.exportNewKeys(PRINCIPAL));
    await(() -> assertThat(status().keyVersions()).containsExactly(2L, 3L, 4L));
    awaitKeytabAtEveryMember();
    assertNewClientLogsInAtEveryMember();

    zk.deletePod(zk.leader());
    zk.awaitReady();

    int acknowledged = load.acknowledged();
    await("the clients write again", () -> load.acknowledged() > acknowledged + 50);
    load.assertGuaranteesKept(reporter);
  }

  @Test
  @Order(4)
  void revokedPrincipalRegainsAccessOnlyWithALaterReadmission() {
    annotateUser(Labels.REVOKE_AT + "=2026-02-01T12:00:00Z");
    await(() -> assertThat(readOrders()).isEqualTo(KeeperException.Code.NOAUTH));

    annotateUser(Labels.READMIT_AT + "=2026-02-01T11:00:00Z");
    // Once the status names the changed login, the operator has also seen the annotation.
    kubectl("patch", "zkuser/orders", "--type=merge", "-p={\"spec\":{\"login\":\"orders/host\"}}");
    await(() ->
        assertThat(kubectl("get", "zkuser/orders", "-o=jsonpath={.status.conditions}"))
            .contains("orders/host@" + Kdc.REALM + " is revoked"));

    kubectl("patch", "zkuser/orders", "--type=merge", "-p={\"spec\":{\"login\":\"orders\"}}");
    annotateUser(Labels.READMIT_AT + "=2026-02-01T13:00:00Z");
    await(this::assertNewClientLogsInAtEveryMember);
  }

  private void annotateUser(String annotation) {
    kubectl("annotate", "--overwrite", "zkuser/orders", annotation);
  }

  private KeeperException.Code readOrders() throws Exception {
    return SaslScenario.read(zk.addresses().get("zk-0"), orders, "/orders");
  }

  private void assertNewClientLogsInAtEveryMember() throws Exception {
    assertThat(zk.addresses()).hasSize(3);
    for (var address : zk.addresses().values()) {
      assertThat(SaslScenario.read(address, orders, "/orders")).isEqualTo(KeeperException.Code.OK);
      assertThat(SaslScenario.read(address, new ZKClientConfig(), "/orders"))
          .isEqualTo(KeeperException.Code.NOAUTH);
    }
  }

  private void awaitKeytabAtEveryMember() {
    var keytab = secretData("zk-member-auth").get("keytab");
    for (var pod : zk.addresses().keySet()) {
      await(() ->
          assertThat(
                  kubectl(
                          "exec",
                          pod,
                          "--",
                          "bash",
                          "-c",
                          "base64 -w0 $QUORATE_CREDENTIALS_DIR/keytab")
                      .contains(keytab))
              .as("%s has the keytab", pod)
              .isTrue());
    }
  }

  private void storeKeytab(Path keytab) throws Exception {
    cluster.client().resource(kdc.secret(NAMESPACE, keytab)).serverSideApply();
  }

  private Map<String, String> secretData(String name) {
    return cluster.client().secrets().inNamespace(NAMESPACE).withName(name).get().getData();
  }

  private SaslStatus status() {
    return zk.resource().get().getStatus().sasl();
  }
}
