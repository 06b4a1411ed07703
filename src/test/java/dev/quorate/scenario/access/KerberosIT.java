package dev.quorate.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.scenario.DebugLog;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.SaslApplication;
import dev.quorate.testing.Kdc;
import dev.quorate.testing.Manifests;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.Map;
import javax.security.auth.kerberos.KerberosPrincipal;
import javax.security.auth.kerberos.KeyTab;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;

/** One member with Kerberos and a real KDC. {@link KerberosClientsIT} has the slower tests. */
class KerberosIT extends EnsembleTestBase {
  static final String PRINCIPAL = "zookeeper/zk-client.default.svc.cluster.local@" + Kdc.REALM;
  private static final String NEXT_PASSWORD = "the next password";

  @AutoClose private Kdc kdc;
  private Path otherKeytab;
  private Path serviceKeytab;
  private SaslApplication orders;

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
    serviceKeytab = kdc.addPrincipal(PRINCIPAL);
    storeKeytab(serviceKeytab);

    user.awaitReady(ZK);
    cluster.await(
        () -> assertThat(user.status(ZK).orElseThrow().sasl().keyVersions()).containsExactly(2L));
  }

  @Test
  @Order(3)
  void runningMemberKeepsItsKeytabAndAJavaClientLogsIn() throws Exception {
    kdc.start();
    orders = SaslApplication.create(cluster, "orders", "orders/host.example.com", kdc);
    var credentials = memberCredentials();
    var member = liveMembers.takeFingerprint();

    storeKeytab(otherKeytab);
    awaitKeytabRejected();

    assertThat(orders.zkCli("create", "/first")).contains("Created /first");
    assertThat(orders.zkCli("whoami")).containsPattern("(?m)^sasl: orders$");
    assertThat(memberCredentials()).isEqualTo(credentials);
    assertThat(liveMembers.takeFingerprint()).isEqualTo(member);
  }

  @Test
  @Order(4)
  void principalNamedSuperHasNoSpecialPermissions() throws Exception {
    assertThat(orders.zkCli("create", "/own", "data", "sasl:orders:r")).contains("Created /own");
    Files.copy(kdc.addPrincipal("super/host.example.com"), orders.path("keytab-of-super"));
    var jaas = orders.read("jaas.conf");
    orders.edit("jaas.conf", "orders/host", "super/host");
    orders.edit("jaas.conf", "\"keytab\"", "\"keytab-of-super\"");

    var identity = orders.zkCli("whoami");
    var read = orders.zkCli("get", "/own");
    orders.write("jaas.conf", jaas);

    assertThat(identity).containsPattern("(?m)^sasl: super$");
    assertThat(read).contains("Insufficient permission");
  }

  @Test
  @Order(5)
  void nextKeyWithoutTheTypeOfTheTicketsIsReported() throws Exception {
    storeKeytab(
        kdc.futureKeys(PRINCIPAL, 3, NEXT_PASSWORD, Kdc.KEY_TYPES.subList(1, 2), serviceKeytab));

    awaitCredentialsInvalid("version 3", "lacks the type " + Kdc.KEY_TYPES.getFirst());
  }

  /** The KDC still issues tickets with version 2, as the holder of a leaked key could. */
  @Test
  @Order(6)
  void revocationEndsAReplacedKeyWithoutARestart() throws Exception {
    var member = liveMembers.takeFingerprint();
    storeKeytab(kdc.futureKeys(PRINCIPAL, 3, NEXT_PASSWORD, Kdc.KEY_TYPES));
    user.awaitReady(ZK);
    assertThat(orders.zkCli("whoami")).containsPattern("(?m)^sasl: orders$");

    user.annotate(ZK, Labels.REVOKE_AT, "2026-01-31T12:00:00Z");

    cluster.await(
        () -> assertThat(user.status(ZK).orElseThrow().sasl().keyVersions()).containsExactly(3L));
    cluster.await(() -> assertThat(orders.zkCli("ls", "/")).contains("saslToken is null"));
    kdc.changePassword(PRINCIPAL, NEXT_PASSWORD);
    assertThat(orders.zkCli("whoami")).containsPattern("(?m)^sasl: orders$");
    assertThat(liveMembers.takeFingerprint()).isEqualTo(member);
  }

  @Test
  @Order(7)
  void debugLogOfALoginShowsNoKey() throws Exception {
    var output = CliRunner.using(cluster.local().kubeconfig()).run("log-level", ZK, "DEBUG");
    assertThat(output.exitCode()).as("%s", output).isZero();

    assertThat(orders.zkCli("whoami")).containsPattern("(?m)^sasl: orders$");

    var log = DebugLog.of(liveMembers.log("zk-0"));
    log.assertShowsNoProblem();
    log.assertLacks(NEXT_PASSWORD);
    var principal = new KerberosPrincipal(PRINCIPAL);
    var keytab = Base64.getDecoder().decode(memberCredentials().get("keytab"));
    var file = Files.write(orders.path("keytab-of-member"), keytab).toFile();
    assertThat(KeyTab.getUnboundInstance(file).getKeys(principal))
        .isNotEmpty()
        .allSatisfy(key -> log.assertLacks(key.getEncoded()));
  }

  private void awaitKeytabRejected() {
    awaitCredentialsInvalid("keytab without the principal " + PRINCIPAL, "zookeeper/other");
  }

  private void awaitCredentialsInvalid(String... phrases) {
    cluster.await(() ->
        assertThat(user.status(ZK).orElseThrow().conditions())
            .anySatisfy(condition -> {
              assertThat(condition.reason()).isEqualTo("CredentialsInvalid");
              assertThat(condition.message()).contains(phrases);
            }));
  }

  private void storeKeytab(Path keytab) throws Exception {
    var secret = kdc.secret("default", keytab);
    // MIT Kerberos accepts this line, but a Java server that reads it fails every login.
    var krb5Conf =
        Files.readString(kdc.configuration())
            .replace("[libdefaults]", "[libdefaults]\npermitted_enctypes = aes");
    secret.getData().putAll(SecretData.encode(Map.of("krb5.conf", krb5Conf)));
    kubernetes.resource(secret).serverSideApply();
  }

  private Map<String, String> memberCredentials() {
    return kubernetes.secrets().inNamespace("default").withName("zk-member-auth").get().getData();
  }
}
