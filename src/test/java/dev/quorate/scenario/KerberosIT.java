package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Kdc;
import dev.quorate.testing.Manifests;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** One member with Kerberos and a real KDC. {@link KerberosClientsIT} has the slower tests. */
class KerberosIT extends EnsembleTestBase {
  static final String PRINCIPAL = "zookeeper/zk-client.default.svc.cluster.local@" + Kdc.REALM;

  @AutoClose private Kdc kdc;
  private Path otherKeytab;

  @BeforeAll
  void startOperator() throws Exception {
    useCluster(RunningCluster.withOperator("kerberos"));
    kdc = Kdc.create();
    otherKeytab = kdc.addPrincipal("zookeeper/other");
  }

  @Test
  @Order(1)
  void noMemberStartsWithAKeytabThatLacksThePrincipal() throws Exception {
    storeKeytab(otherKeytab);
    user.apply(
        Manifests.ensemble(ZK, 1, SaslApplication.kerberosSpec("Accepted", PRINCIPAL))
            .replace(Manifests.VERSION + "\"", SaslApplication.VERSION + "\""));

    awaitKeytabRejected();
    cluster.awaitThroughout(3, "no pod exists", () -> liveMembers.pods().isEmpty());
  }

  @Test
  @Order(2)
  void memberStartsWhileTheKdcIsDown() throws Exception {
    storeKeytab(kdc.addPrincipal(PRINCIPAL));

    user.awaitReady(ZK);
    cluster.await(
        () -> assertThat(user.status(ZK).orElseThrow().sasl().keyVersions()).containsExactly(2L));
  }

  @Test
  @Order(3)
  void runningMemberKeepsItsKeytabAndAJavaClientLogsIn() throws Exception {
    kdc.start();
    var orders = SaslApplication.create(cluster, "orders", "orders/host.example.com", kdc);
    var credentials = memberCredentials();
    var member = liveMembers.takeFingerprint();

    storeKeytab(otherKeytab);
    awaitKeytabRejected();

    assertThat(orders.zkCli("create", "/first")).contains("Created /first");
    assertThat(orders.zkCli("whoami")).containsPattern("(?m)^sasl: orders$");
    assertThat(memberCredentials()).isEqualTo(credentials);
    assertThat(liveMembers.takeFingerprint()).isEqualTo(member);
  }

  private void awaitKeytabRejected() {
    cluster.await(() ->
        assertThat(user.status(ZK).orElseThrow().conditions())
            .anySatisfy(condition -> {
              assertThat(condition.reason()).isEqualTo("CredentialsInvalid");
              assertThat(condition.message())
                  .contains("keytab without the principal " + PRINCIPAL, "zookeeper/other");
            }));
  }

  private void storeKeytab(Path keytab) throws Exception {
    kubernetes.resource(kdc.secret("default", keytab)).serverSideApply();
  }

  private Map<String, String> memberCredentials() {
    return kubernetes.secrets().inNamespace("default").withName("zk-member-auth").get().getData();
  }
}
