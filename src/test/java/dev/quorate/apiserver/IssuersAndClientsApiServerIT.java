package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.certificate.CertificateReloadProbe;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.GoPrograms;
import dev.quorate.testing.Manifests;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.TestReporter;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Verifies the issuers in docs/how-to/certificates.md and the clients in docs/how-to/tls.md. Real
 * issuers sign the operator's request, or the status reports why not, and real clients accept the
 * certificate that the members then present.
 */
@Tag("clients")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class IssuersAndClientsApiServerIT {
  private static final String CERTIFICATE_USER = "orders";
  private static final List<String> USERS = List.of(CERTIFICATE_USER, "reports");
  private static final List<String> ISSUERS_WITH_PASSWORD_TEST =
      List.of("the operator", "namesake");

  @AutoClose private ControlPlaneCluster cluster;
  private ControlPlaneEnsemble zk;
  private TlsClientRunner clients;

  @BeforeAll
  void start(@TempDir Path work) throws Exception {
    var programs = GoPrograms.ensureBuilt("tls-test-programs");
    clients = new TlsClientRunner(programs, work);
    cluster = ControlPlaneCluster.start();
    cluster.kubectl("apply", "-f", "deploy/cert-manager.yaml");
    var issuers = new CertManagerFixture(cluster, programs);
    cluster.startOperator();
    zk = new ControlPlaneEnsemble(cluster, "zk");
    zk.apply(1, "tls: {clients: Accepted}");
    zk.apply(Manifests.user("default", "orders", "Certificate"));
    zk.apply(Manifests.user("default", "reports", "Password"));
    USERS.forEach(user -> zk.apply(Manifests.znode("default", user, "owner: " + user)));

    issuers.createCaIssuer("root", "company", "self-signed");
    issuers.createCaIssuer("department", "department", "root");
    issuers.createCaIssuer("namesake", "company", "self-signed");
    issuers.createVaultIssuer("any-name", Map.of("allow_any_name", true, "max_ttl", "10d"));
    issuers.createVaultIssuer(
        "cluster-names",
        Map.of(
            "allowed_domains", "svc.cluster.local",
            "allow_subdomains", true,
            "key_type", "any",
            "require_cn", false,
            "max_ttl", "1h"));
  }

  @Test
  @Order(1)
  void allClientsAcceptCertificateFromOperatorCa(TestReporter reporter) throws Exception {
    assertAllClientsCanRead("the operator", reporter);
  }

  /**
   * One ensemble switches from each issuer to the next. During its first hour, a CA change has no
   * waiting period.
   *
   * @param rejection what the status reports for the default request; empty if the issuer accepts
   *     that request
   */
  @ParameterizedTest(name = "{0}")
  @Order(2)
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          self-signed   | request.commonName         | commonName: zookeeper
          department    |                            |
          namesake      |                            |
          any-name      | role requires keys of type | keyAlgorithm: RSA, commonName: zookeeper
          cluster-names | not allowed by this role   | shortNames: false
          """)
  void allClientsAcceptCertificateFromIssuer(
      String issuer, String rejection, String request, TestReporter reporter) throws Exception {
    if (rejection != null) {
      requestCertificateFrom(issuer, Optional.empty());
      zk.await(() -> assertThat(blockers()).contains(rejection));
      reporter.publishEntry(issuer + ", the usual request", blockers());
    }
    requestCertificateFrom(issuer, Optional.ofNullable(request));
    zk.await(() -> {
      var issued =
          cluster.client().secrets().inNamespace("default").withName("zk-server-tls").get();
      assertThat(issued.getMetadata().getAnnotations())
          .containsEntry("cert-manager.io/issuer-name", issuer);
      assertThat(SecretData.decodeAll(secret("zk-tls")).get(ResourceKeys.SERVER_PEM))
          .endsWith(SecretData.decodeAll(issued.getData()).get(ResourceKeys.TLS_CERTIFICATE));
    });
    assertAllClientsCanRead(issuer, reporter);
  }

  private void requestCertificateFrom(String issuer, Optional<String> request) {
    zk.apply(
        1,
        "tls: {clients: Accepted, certificate: {issuerRef: {name: %s}%s}}"
            .formatted(issuer, request.map(", request: {%s}"::formatted).orElse("")));
  }

  private String blockers() {
    return String.valueOf(zk.resource().get().getStatus().blocked());
  }

  private Map<String, String> secret(String name) {
    return cluster.client().secrets().inNamespace("default").withName(name).get().getData();
  }

  private String address() {
    return cluster
        .client()
        .pods()
        .inNamespace("default")
        .withName("zk-0")
        .get()
        .getStatus()
        .getPodIP();
  }

  /**
   * Waits until the member presents its latest certificate and the users' Secrets trust the issuer.
   */
  private void awaitCertificatePresented() {
    zk.awaitReady();
    zk.await(() -> {
      var memberSecret = new TreeMap<>(SecretData.decodeAll(secret("zk-tls")));
      // Without this, the certificate issued by the operator would pass the check too.
      memberSecret.put(
          ResourceKeys.MEMBER_PEM,
          memberSecret.getOrDefault(
              ResourceKeys.SERVER_PEM, memberSecret.get(ResourceKeys.MEMBER_PEM)));
      assertThat(
              new CertificateReloadProbe(Eventually.REQUEST_TIMEOUT)
                  .hasReloaded(address(), memberSecret))
          .isTrue();
      for (var user : USERS) {
        var data = secret(user + "-zookeeper");
        assertThat(data).containsKeys("client.properties", ResourceKeys.TLS_CA);
        Stream.of(ResourceKeys.TLS_CA, ResourceKeys.TRUST_STORE)
            .filter(data::containsKey)
            .forEach(key -> assertThat(data).containsEntry(key, secret("zk-client-tls").get(key)));
      }
      // A password user gets a trust store only when it needs one.
      assertThat(secret(CERTIFICATE_USER + "-zookeeper")).containsKey(ResourceKeys.TRUST_STORE);
      assertThat(blockers()).doesNotContain("Certificate", "RootMissing");
    });
  }

  private void assertAllClientsCanRead(String issuer, TestReporter reporter) throws Exception {
    awaitCertificatePresented();
    var softly = new SoftAssertions();
    // A password user trusts the same CAs. The trust material is tested in both forms, as PEM and
    // as a trust store.
    for (var user :
        ISSUERS_WITH_PASSWORD_TEST.contains(issuer) ? USERS : List.of(CERTIFICATE_USER)) {
      var printed =
          clients.readWithAllClients(secret(user + "-zookeeper"), address(), "/default/" + user);
      printed.forEach((client, text) ->
          softly
              .assertThat(text.lines().anyMatch(line -> line.startsWith("read:")))
              .as("%s as %s: %s", client, user, text)
              .isEqualTo(!client.equals(TlsClientRunner.OLD_JAVA + TlsClientRunner.KEY_STORES)));
      reporter.publishEntry(
          "%s, as %s".formatted(issuer, user), String.join("; ", printed.keySet()));
    }
    softly.assertAll();
  }
}
