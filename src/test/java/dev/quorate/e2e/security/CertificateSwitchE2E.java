package dev.quorate.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.NodeTestBase;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.scenario.UserShell;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.OpenSslClient;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the provided certificate of a running ensemble with one from a different CA. */
@Tag("node")
class CertificateSwitchE2E extends NodeTestBase {
  private static final String NAMESPACE = "e2e-certificate-switch";
  private static final String DOMAIN = "." + NAMESPACE + ".svc.cluster.local";

  @Test
  void certificateWithoutTheShortNameWaitsForThePrintedCommand(
      @TempDir Path folder, TestReporter reporter) throws Exception {
    setUpInNamespace(NAMESPACE);
    var oldCa = storeCertificateOfNewCa("*" + DOMAIN, "zk-client");
    zk.apply(
        TestEnvironment.threeMemberManifest()
            .replace(
                "\nspec:\n",
                "\nspec:\n  tls: {clients: Accepted, certificate: {secretName: company}}\n"));
    zk.awaitReady();
    endInitialSetupPeriod();
    load = ClientLoad.start(zk::addresses);
    var pods = zk.podFingerprints();

    var newCa = storeCertificateOfNewCa("*" + DOMAIN);
    await(() -> assertThat(newCaMessage()).contains("not valid for zk-client,"));
    var message = newCaMessage();
    assertThat(Instant.parse(message.replaceFirst(".* serve it from (\\S+Z).*", "$1")))
        .as("the switch waits until the old certificate expires")
        .isAfter(Instant.now().plus(Duration.ofDays(89)));
    assertMembersAreAcceptedAs("zk-client", oldCa);

    UserShell.create(folder, cluster.kubeconfig())
        .runOrFail(message.substring(message.indexOf("kubectl annotate")));
    await(() -> assertMembersAreAcceptedAs("zk-client" + DOMAIN, newCa));
    assertThat(zk.podFingerprints()).isEqualTo(pods);
    load.assertGuaranteesKept(reporter);
  }

  /** Stores a server certificate from a new CA in the Secret, and returns the CA's certificate. */
  private String storeCertificateOfNewCa(String... hosts) throws Exception {
    var files = new ExternalCa("EC").issueSecret(new TreeSet<>(List.of(hosts)));
    var secret = new SecretBuilder().withData(SecretData.encode(files));
    secret.withNewMetadata().withName("company").withNamespace(NAMESPACE).endMetadata();
    cluster.client().resource(secret.build()).serverSideApply();
    return files.get("ca.crt");
  }

  /** In the first hour of an ensemble, members switch to a new CA immediately. */
  private void endInitialSetupPeriod() {
    var yesterday = Instant.now().minus(Duration.ofDays(1));
    var patch = "{\"stringData\":{\"first-created-at\":\"%s\"}}".formatted(yesterday);
    kubectl("patch", "secret", "zk-ca", "-p", patch);
  }

  private String newCaMessage() {
    var path = "{.status.blocked[?(@.reason=='ChangingAuthorities')].message}";
    return kubectl("get", "zkc", "zk", "-o=jsonpath=" + path).strip();
  }

  private void assertMembersAreAcceptedAs(String host, String ca) throws Exception {
    assertThat(zk.addresses()).hasSize(3);
    for (var address : zk.addresses().values()) {
      OpenSslClient.assertAccepts(address + ":" + ServerLine.TLS_CLIENT_PORT, host, ca);
    }
  }
}
