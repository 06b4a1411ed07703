package dev.quorate.scenario.access;

import static dev.quorate.scenario.access.KerberosIT.PRINCIPAL;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.ensemble.diagnosis.sample.LogEvidence;
import dev.quorate.ensemble.diagnosis.sample.LogSignature;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.RunningCluster;
import dev.quorate.scenario.SaslApplication;
import dev.quorate.testing.Kdc;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Real clients log in to an ensemble that requires Kerberos and has no TLS, and the operator
 * explains the logins that fail.
 */
@Tag("sasl")
class KerberosClientsIT extends EnsembleTestBase {
  @AutoClose private Kdc kdc;
  private SaslApplication orders;

  @BeforeAll
  void startEnsembleBeforeTheKdc() throws Exception {
    useCluster(RunningCluster.withoutOperator("kerberos-clients"));
    cluster.startOperator(RunningCluster.FAST_DIAGNOSIS);
    kdc = Kdc.create();
    kubernetes.resource(kdc.secret("default", kdc.addPrincipal(PRINCIPAL))).create();
    applyAndAwaitReady(
        threeVoters(SaslApplication.VERSION, SaslApplication.kerberosSpec("Required", PRINCIPAL)));
    kdc.start();
    orders = SaslApplication.create(cluster, "orders", "orders", kdc);
  }

  @Test
  @Order(1)
  void onlyAClientWithALoginIsAdmitted() throws Exception {
    assertThat(orders.zkCli("create", "/first")).contains("Created /first");

    orders.edit("client.properties", "sasl.client=true", "sasl.client=false");
    assertThat(orders.zkCli("ls", "/")).contains("client failed to authenticate");
    orders.edit("client.properties", "sasl.client=false", "sasl.client=true");
  }

  /** kazoo cannot be given the members' principal, and derives one from each host name. */
  @Test
  @Order(2)
  void kazooLogsInAfterTheServiceNamesOfTheStatusBecameAliases() throws Exception {
    assertThat(orders.kazoo()).contains("AuthFailedError");

    for (var name : user.status(ZK).orElseThrow().sasl().serviceNames()) {
      if (!name.equals(PRINCIPAL)) {
        kdc.admin("add_alias", name, PRINCIPAL);
      }
    }

    assertThat(orders.kazoo()).contains("ACL: sasl:orders\n");
  }

  @Test
  @Order(3)
  void hbaseProtectsItsZnodes() throws Exception {
    var hbase = SaslApplication.create(cluster, "hbase", "hbase/master.example.com", kdc);

    assertThat(hbase.run(hbase.javaWith("hadoop", SaslApplication.source("HBaseClient.java"))))
        .endsWith("exit code 0");
    assertThat(hbase.zkCli("getAcl", "/splitWAL"))
        .contains("'sasl,'hbase")
        .doesNotContain("'world");
  }

  @Test
  @Order(4)
  void hadoopProtectsItsZnodes() throws Exception {
    var yarn = SaslApplication.create(cluster, "yarn", "yarn/manager.example.com", kdc);

    assertThat(yarn.run(yarn.javaWith("hadoop", SaslApplication.source("HadoopClient.java"))))
        .endsWith("exit code 0");
    assertThat(yarn.zkCli("getAcl", "/rmstore")).contains("'sasl,'yarn").doesNotContain("'world");
  }

  @Test
  @Order(5)
  void statusAndDoctorExplainOneLoginWithAWrongPrincipal() throws Exception {
    assertThat(findProblem("SaslLoginFailures")).isEmpty();
    kdc.addPrincipal("zookeeper/other");
    orders.edit("client.properties", PRINCIPAL, "zookeeper/other@" + Kdc.REALM);
    assertThat(orders.zkCli("ls", "/")).contains("saslToken is null");
    orders.edit("client.properties", "zookeeper/other@" + Kdc.REALM, PRINCIPAL);

    cluster.await(() ->
        assertThat(findProblem("SaslLoginFailures").orElseThrow().message())
            .contains("tickets for a different principal", "zookeeper/other@EXAMPLE.COM"));
    assertThat(
            CliRunner.using(cluster.local().kubeconfig()).run("doctor", ZK, "-n", "default").out())
        .contains("SaslLoginFailures", "zookeeper.server.principal");
  }

  @Test
  @Order(6)
  void memberLogsTheKeyVersionThatItsKeytabLacks() throws Exception {
    kdc.exportNewKeys(PRINCIPAL);

    assertThat(orders.zkCli("ls", "/")).contains("saslToken is null");

    cluster.await(() -> {
      var logs =
          liveMembers.pods().stream()
              .flatMap(pod -> liveMembers.log(pod).stream())
              .collect(Collectors.joining("\n"));
      assertThat(
              LogEvidence.scan(logs)
                  .matchesOf(LogSignature.KEY_VERSION_MISSING)
                  .orElseThrow()
                  .excerpt())
          .endsWith(PRINCIPAL + ", key version 3");
    });
  }
}
