package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ExternalCa;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Members must present a certificate from cert-manager to clients. The test plays the role of
 * cert-manager.
 */
@Tag("apiserver")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class CertManagerApiServerIT {
  private static final String CERTIFICATE_CRD =
      """
      apiVersion: apiextensions.k8s.io/v1
      kind: CustomResourceDefinition
      metadata: {name: certificates.cert-manager.io}
      spec:
        group: cert-manager.io
        names: {kind: Certificate, plural: certificates, singular: certificate}
        scope: Namespaced
        versions:
          - name: v1
            served: true
            storage: true
            schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}
      """;

  @AutoClose private ControlPlaneCluster cluster;
  private ControlPlaneEnsemble zk;

  @BeforeAll
  void start() {
    cluster = ControlPlaneCluster.start();
    cluster.startOperator();
    zk = new ControlPlaneEnsemble(cluster, "zk");
    zk.apply(1, "tls: {clients: Accepted, certificate: {issuerRef: {name: company}}}");
  }

  private void awaitBlockerMessage(String text) {
    zk.await(() ->
        assertThat(zk.resource().get().getStatus().blocked())
            .anySatisfy(blocked -> assertThat(blocked.message()).contains(text)));
  }

  private Secret memberSecret() {
    return cluster.client().secrets().inNamespace("default").withName("zk-tls").get();
  }

  /** Members start with a certificate that the operator has issued. */
  @Test
  @Order(1)
  void missingPermissionAndMissingCertManagerAreReported() {
    awaitBlockerMessage("apply deploy/cert-manager.yaml");
    cluster.kubectl("apply", "-f", "deploy/cert-manager.yaml");
    awaitBlockerMessage("cert-manager is not installed");
    zk.await("it serves", () -> zk.condition("QuorumAvailable").startsWith("True"));
  }

  @Test
  @Order(2)
  void certificateResourceContainsMemberNames() {
    cluster.kubectlWithInput(CERTIFICATE_CRD, "apply", "-f", "-");
    zk.await(() ->
        assertThat(cluster.tryKubectl("get", "certificate/zk-server-tls", "-o", "yaml").text())
            .contains("zk-client.default.svc.cluster.local", "name: company", "server auth"));
  }

  @Test
  @Order(3)
  void issuedCertificateReachesMembers() throws Exception {
    var hosts = CertificateHostNames.all(Ensembles.of(1).inNamespace("default").tls(false).build());
    var issued = new ExternalCa("EC").issueSecret(hosts);
    var secret =
        new SecretBuilder()
            .withNewMetadata()
            .withName("zk-server-tls")
            .withNamespace("default")
            .withLabels(Labels.commonLabels("zk"))
            .endMetadata()
            .withData(SecretData.encode(issued))
            .build();
    cluster.client().resource(secret).create();
    zk.await(() ->
        assertThat(
                SecretData.decode(memberSecret().getData(), ResourceKeys.SERVER_PEM).orElseThrow())
            .endsWithIgnoringCase(issued.get(ResourceKeys.TLS_CERTIFICATE)));
    zk.await(
        () -> assertThat(zk.resource().get().getStatus().tls().issuer()).isEqualTo("CN=company"));
    zk.awaitReady();
  }

  @Test
  @Order(4)
  void certificateResourceOfTheUserIsNotOverwritten() {
    cluster.kubectl(
        "patch",
        "certificate/zk-server-tls",
        "--type=merge",
        "-p",
        "{\"metadata\":{\"labels\":null},\"spec\":{\"secretName\":\"mine\"}}");
    zk.apply(1, "tls: {clients: Accepted, certificate: {issuerRef: {name: other}}}");
    awaitBlockerMessage("does not manage the Certificate");
    assertThat(cluster.kubectl("get", "certificate/zk-server-tls", "-o", "yaml"))
        .contains("secretName: mine");
  }
}
