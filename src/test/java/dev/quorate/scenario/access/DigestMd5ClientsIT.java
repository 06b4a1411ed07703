package dev.quorate.scenario.access;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.sample.LogEvidence;
import dev.quorate.ensemble.diagnosis.sample.LogSignature;
import dev.quorate.scenario.EnsembleTestBase;
import dev.quorate.scenario.SaslApplication;
import dev.quorate.testing.Manifests;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Real clients log in with DIGEST-MD5, and the operator explains the logins that fail. */
@Tag("sasl")
class DigestMd5ClientsIT extends EnsembleTestBase {
  private SaslApplication orders;

  @BeforeAll
  void startEnsembleThatRequiresSasl() throws Exception {
    startEnsembleWithFastDiagnosis(
        "digest-md5-clients", Manifests.ensemble(ZK, 1, "sasl: {clients: Required}"));
    orders = SaslApplication.create(cluster, "orders", "orders");
  }

  @Test
  @Order(1)
  void kazooLogsIn() throws Exception {
    assertThat(orders.kazoo()).contains("ACL: sasl:orders\n");
  }

  @Test
  @Order(2)
  void kafkaCreatesATopicAndProtectsItsZnodes() throws Exception {
    var kafka = SaslApplication.create(cluster, "kafka", "kafka");
    String address;
    try (var free = new ServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      address = "127.0.0.1:" + free.getLocalPort();
    }
    kafka.write(
        "server.properties",
        """
        zookeeper.connect=%s
        zookeeper.set.acl=true
        listeners=PLAINTEXT://%s
        log.dirs=data
        log.cleaner.enable=false
        """
            .formatted(kafka.read("connectString"), address));
    kafka.write(
        "log4j.properties",
        """
        log4j.rootLogger=INFO, out
        log4j.appender.out=org.apache.log4j.ConsoleAppender
        log4j.appender.out.layout=org.apache.log4j.SimpleLayout
        """);
    var broker =
        kafka.start(kafka.javaWith("kafka", "kafka.Kafka", "server.properties"), "broker.log");
    try {
      cluster.await(
          () -> assertThat(kafka.read("broker.log")).containsPattern("KafkaServer.* started"));
      var topics =
          kafka.javaWith(
              "kafka",
              "org.apache.kafka.tools.TopicCommand",
              "--bootstrap-server",
              address,
              "--create",
              "--topic",
              "orders");

      assertThat(kafka.run(topics)).contains("Created topic orders");
      assertThat(kafka.zkCli("getAcl", "/brokers/topics/orders"))
          .contains("'sasl,'kafka\n: cdrwa\n", "'world,'anyone\n: r\n");
    } finally {
      broker.destroyForcibly();
    }
  }

  /** The client gives up before it sends its login, so a member has no failure to report. */
  @Test
  @Order(3)
  void javaClientInFipsModeFailsByItself() throws Exception {
    orders.edit("client.properties", "fips-mode=false", "fips-mode=true");
    assertThat(orders.zkCli("ls", "/"))
        .contains("Client will not use DIGEST-MD5 as SASL mechanism, because FIPS mode is enabled");
    orders.edit("client.properties", "fips-mode=true", "fips-mode=false");

    assertThat(liveMembers.mntrValue("zk-0", "zk_sasl_login_failures")).hasValue(0);
  }

  @Test
  @Order(4)
  void statusExplainsOneLoginWithAWrongPassword() throws Exception {
    orders.edit("jaas.conf", orders.read("password"), "not-the-password");

    assertThat(orders.zkCli("ls", "/")).contains("saslToken is null");

    cluster.await(() ->
        assertThat(findProblem("SaslLoginFailures").orElseThrow().message())
            .startsWith("zk-0 rejects SASL logins with a wrong password"));
  }

  @Test
  @Order(5)
  void memberLogsAnUnknownLoginButNoPassword() throws Exception {
    orders.edit("jaas.conf", "\"orders\"", "\"nobody\"");

    assertThat(orders.zkCli("ls", "/")).contains("saslToken is null");

    cluster.await(() -> {
      var log = String.join("\n", liveMembers.log("zk-0"));
      assertThat(
              LogEvidence.scan(log).matchesOf(LogSignature.UNKNOWN_LOGIN).orElseThrow().excerpt())
          .contains("nobody");
      assertThat(log).doesNotContain("not-the-password", orders.read("password"));
    });
  }
}
