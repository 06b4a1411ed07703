package dev.quorate.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.PodDeletionRecorder;
import dev.quorate.e2e.SlowlyTerminatingPod;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.ExternalCa;
import java.time.Instant;
import java.util.Collections;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;

/**
 * Switches a running ensemble to TLS, to other versions, and back, under client load. Each member
 * restarts once per stage, while the other two are ready.
 */
@Tag("node")
class TlsE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-tls";
  private static final int MEMBERS = 3;
  private static final int STAGES = 3;
  private static final String ENCRYPTED = "True AsExpected";

  @BeforeAll
  void install() throws Exception {
    setUpInNamespace(NAMESPACE);
    zk.apply(
        TestEnvironment.threeMemberManifest()
            .replace("\nspec:\n", "\nspec:\n  memberTls: false\n"));
    zk.patchSpec("{\"version\":\"3.9.5\"}");
    zk.awaitReady();
  }

  private void applyAndAssertRestarts(
      String description,
      String spec,
      int rollingRestarts,
      String expectedCondition,
      ClientLoad clients,
      TestReporter reporter) {
    var start = Instant.now();
    try (var deletions = new PodDeletionRecorder(zk)) {
      zk.patchSpec(spec);
      for (int restart = 1; restart <= rollingRestarts * MEMBERS; restart++) {
        int expectedDeletions = restart;
        await(
            "restart " + expectedDeletions,
            () -> deletions.othersReady().size() >= expectedDeletions);
      }
      zk.awaitCondition("Encrypted", expectedCondition);
      zk.awaitReady();
      assertThat(deletions.othersReady())
          .as("pods that were ready when one went")
          .isEqualTo(Collections.nCopies(rollingRestarts * MEMBERS, MEMBERS - 1L));
    }
    reporter.publishEntry(description, clients.formatTimings(start));
  }

  @Test
  @Order(1)
  void runningEnsembleSwitchesToTls(TestReporter reporter) throws Exception {
    try (var clients = ClientLoad.start(zk::addresses)) {
      var accepted = "{\"memberTls\":null,\"tls\":{\"clients\":\"Accepted\"}}";
      applyAndAssertRestarts("plain to Accepted", accepted, STAGES, ENCRYPTED, clients, reporter);
      clients.assertGuaranteesKept(reporter);
    }
    try (var clients = ClientLoad.startOverTls(zk::addresses, env.clientTlsSecret())) {
      var required = "{\"tls\":{\"clients\":\"Required\"}}";
      applyAndAssertRestarts("Accepted to Required", required, 1, ENCRYPTED, clients, reporter);
      clients.assertGuaranteesKept(reporter);
    }
  }

  @Test
  @Order(2)
  void encryptedEnsembleIsUpgradedAndDowngraded(TestReporter reporter) throws Exception {
    try (var clients = ClientLoad.startOverTls(zk::addresses, env.clientTlsSecret())) {
      applyAndAssertRestarts(
          "3.9.5 to 3.9.7", "{\"version\":\"3.9.7\"}", 1, ENCRYPTED, clients, reporter);
      applyAndAssertRestarts(
          "3.9.7 to 3.9.5", "{\"version\":\"3.9.5\"}", 1, ENCRYPTED, clients, reporter);
      clients.assertGuaranteesKept(reporter);
    }
  }

  /** Applications switch back to plaintext first, and one pod is slow to terminate. */
  @Test
  @Order(3)
  void ensembleSwitchesBackToPlaintext(TestReporter reporter) throws Exception {
    try (var clients = ClientLoad.startOverTls(zk::addresses, env.clientTlsSecret())) {
      var accepted = "{\"tls\":{\"clients\":\"Accepted\"}}";
      applyAndAssertRestarts("Required to Accepted", accepted, 1, ENCRYPTED, clients, reporter);
      clients.assertGuaranteesKept(reporter);
    }
    try (var clients = ClientLoad.start(zk::addresses);
        var _ = new SlowlyTerminatingPod(cluster, NAMESPACE, zk.followers().getFirst())) {
      applyAndAssertRestarts(
          "Accepted to plain, a pod is held", "{\"tls\":null}", 2, ENCRYPTED, clients, reporter);
      clients.assertGuaranteesKept(reporter);
    }
  }

  @Test
  @Order(4)
  void slowPodAndTrustedCaCauseNoExtraRestart(TestReporter reporter) throws Exception {
    var ca = new ExternalCa("EC").issueSecret(new TreeSet<>(Set.of("orders"))).get("ca.crt");
    kubectl("create", "secret", "generic", "company", "--from-literal=ca.crt=" + ca);
    try (var clients = ClientLoad.start(zk::addresses);
        var _ = new SlowlyTerminatingPod(cluster, NAMESPACE, zk.followers().getFirst())) {
      var accepted =
          "{\"tls\":{\"clients\":\"Accepted\",\"trustedCAs\":[{\"secretName\":\"company\"}]}}";
      applyAndAssertRestarts(
          "plain to Accepted, a pod is held", accepted, 1, ENCRYPTED, clients, reporter);
      applyAndAssertRestarts(
          "back to plain", "{\"tls\":null,\"memberTls\":false}", STAGES, "", clients, reporter);
      clients.assertGuaranteesKept(reporter);
    }
  }

  @Test
  @Order(5)
  void plaintextEnsembleChangesMinorVersionAndBack(TestReporter reporter) throws Exception {
    try (var clients = ClientLoad.start(zk::addresses)) {
      applyAndAssertRestarts(
          "3.9.5 to 3.10.0", "{\"version\":\"3.10.0\"}", 1, "", clients, reporter);
      applyAndAssertRestarts(
          "3.10.0 to 3.9.5", "{\"version\":\"3.9.5\"}", 1, "", clients, reporter);
      clients.assertGuaranteesKept(reporter);
    }
  }
}
