package dev.quorate.e2e.failure;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.TestEnvironment;
import dev.quorate.scenario.load.ClientLoad;
import java.io.IOException;
import java.time.Instant;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests an ensemble whose members have no working DNS server, under client load. */
@Tag("node")
class WithoutDnsE2E {
  private static final String NAMESPACE = "e2e-dns";

  /**
   * Nothing listens at the name server's address. The members use TLS, which must not need DNS
   * either.
   */
  private static String withoutDns(String version, String clients) throws IOException {
    var spec =
        """
          version: %s
          tls: {clients: %s}
          pod:
            template: {spec: {dnsPolicy: None, dnsConfig: {nameservers: [127.0.0.9]}}}
        """
            .formatted(version, clients);
    return TestEnvironment.threeMemberManifest().replace("  pod:\n", spec);
  }

  /** In the second case, the members have no plaintext port. */
  @ParameterizedTest
  @CsvSource({"3.9.7, Accepted", "3.10.0, Required"})
  void ensembleFormsElectsAndScalesWithoutDns(String version, String clients, TestReporter reporter)
      throws Exception {
    try (var env = TestEnvironment.inNamespace(NAMESPACE)) {
      var zk = env.zk();
      zk.apply(withoutDns(version, clients));
      zk.awaitReady();
      try (var load = ClientLoad.startOverTls(zk::addresses, env.clientTlsSecret())) {
        deleteLeaderAndAwaitReady(env, load, reporter);
        scale(env, 5);
        deleteLeaderAndAwaitReady(env, load, reporter);
        scale(env, 3);
        load.assertGuaranteesKept(reporter);
      }
      assertThat(zk.resource().get().getStatus().members())
          .allMatch(member -> member.lookup() == null);
    }
  }

  private static void deleteLeaderAndAwaitReady(
      TestEnvironment env, ClientLoad load, TestReporter reporter) {
    var zk = env.zk();
    var before = zk.podFingerprints();
    var start = Instant.now();
    zk.deletePod(zk.leader());
    env.cluster().await("a new pod", NAMESPACE, () -> !zk.podFingerprints().equals(before));
    zk.awaitReady();
    reporter.publishEntry("longest write gap", load.longestWriteGap(start).toMillis() + " ms");
  }

  private static void scale(TestEnvironment env, int voters) {
    env.cluster().kubectl("-n", NAMESPACE, "scale", "zkc/zk", "--replicas=" + voters);
    env.zk().awaitReady();
  }
}
