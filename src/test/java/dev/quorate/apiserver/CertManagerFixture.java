package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Map;

/**
 * Runs the real cert-manager controllers and a Vault server next to a cluster, and creates issuers
 * in its namespace.
 */
final class CertManagerFixture {
  private static final String TOKEN = "of-this-test";
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String SELF_SIGNED =
      """
      apiVersion: cert-manager.io/v1
      kind: Issuer
      metadata: {name: self-signed}
      spec: {selfSigned: {}}
      """;

  private final ControlPlaneCluster cluster;
  private final String vault;

  /**
   * @param programs the folder that {@code dev/install/tls-test-programs} provides
   */
  CertManagerFixture(ControlPlaneCluster cluster, Path programs) throws Exception {
    this.cluster = cluster;
    try (var free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      vault = "127.0.0.1:" + free.getLocalPort();
    }
    cluster.startProcess(
        "vault",
        new ProcessBuilder(
            programs.resolve("vault/bin/vault").toString(),
            "server",
            "-dev",
            "-dev-no-store-token",
            "-dev-root-token-id=" + TOKEN,
            "-dev-listen-address=" + vault));
    var crds = programs.resolve("definitions").toString();
    cluster.kubectl("apply", "--server-side", "-f", crds);
    cluster.kubectl("wait", "--for=condition=Established", "-f", crds);
    cluster.startProcess(
        "cert-manager",
        new ProcessBuilder(
            programs.resolve("cert-manager").toString(), cluster.kubeconfig().toString()));
    apply(SELF_SIGNED);
    cluster.kubectl("create", "secret", "generic", "vault", "--from-literal=token=" + TOKEN);
    Eventually.passes(() -> postToVault("sys/mounts/company", Map.of("type", "pki")));
    postToVault("sys/mounts/department", Map.of("type", "pki"));
    createVaultCas();
  }

  /** Creates a root CA and an intermediate CA that signs the certificates. */
  private void createVaultCas() throws Exception {
    postToVault(
        "company/root/generate/internal", Map.of("common_name", "Vault root", "ttl", "30d"));
    var request =
        postToVault(
            "department/intermediate/generate/internal", Map.of("common_name", "Vault department"));
    var signed =
        postToVault(
            "company/root/sign-intermediate",
            Map.of("csr", request.at("/data/csr").asText(), "format", "pem_bundle", "ttl", "29d"));
    postToVault(
        "department/intermediate/set-signed",
        Map.of("certificate", signed.at("/data/certificate").asText()));
  }

  /** Creates a CA issuer whose own certificate comes from the given issuer. */
  void createCaIssuer(String name, String commonName, String issuer) {
    apply(
        """
        apiVersion: cert-manager.io/v1
        kind: Certificate
        metadata: {name: %1$s}
        spec:
          isCA: true
          commonName: %2$s
          secretName: %1$s
          duration: 8760h
          privateKey: {algorithm: ECDSA}
          issuerRef: {name: %3$s}
        ---
        apiVersion: cert-manager.io/v1
        kind: Issuer
        metadata: {name: %1$s}
        spec: {ca: {secretName: %1$s}}
        """
            .formatted(name, commonName, issuer));
    awaitReady(name);
  }

  /** Creates an issuer for a Vault role. Settings that are not given keep Vault's defaults. */
  void createVaultIssuer(String name, Map<String, Object> settings) throws Exception {
    postToVault("department/roles/" + name, settings);
    apply(
        """
        apiVersion: cert-manager.io/v1
        kind: Issuer
        metadata: {name: %1$s}
        spec:
          vault:
            server: %2$s
            path: department/sign/%1$s
            auth: {tokenSecretRef: {name: vault, key: token}}
        """
            .formatted(name, "http://" + vault));
    awaitReady(name);
  }

  private void awaitReady(String issuer) {
    Eventually.passes(() ->
        assertThat(cluster.kubectl("get", "issuer/" + issuer, "-o=jsonpath={.status.conditions}"))
            .contains("\"status\":\"True\""));
  }

  private void apply(String manifest) {
    cluster.kubectlWithInput(manifest, "apply", "-f", "-");
  }

  private JsonNode postToVault(String path, Map<String, Object> body)
      throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(URI.create("http://%s/v1/%s".formatted(vault, path)))
            .header("X-Vault-Token", TOKEN)
            .POST(HttpRequest.BodyPublishers.ofString(JSON.writeValueAsString(body)))
            .build();
    try (var client = HttpClient.newHttpClient()) {
      var response = client.send(request, HttpResponse.BodyHandlers.ofString());
      assertThat(response.statusCode()).as(response.body()).isBetween(200, 204);
      return JSON.readTree(response.body());
    }
  }
}
