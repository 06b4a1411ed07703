package dev.quorate.ensemble.execute;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.api.TlsMetrics;
import dev.quorate.ensemble.certificate.CertificateReader;
import dev.quorate.ensemble.certificate.ExternalServerCertificate;
import dev.quorate.ensemble.certificate.Pkcs12Stores;
import dev.quorate.ensemble.desired.CertificateHostNames;
import dev.quorate.ensemble.plan.WriteResult;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.model.spec.CertificateSource;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.ExternalCa;
import dev.quorate.testing.OpenSslClient;
import dev.quorate.testing.RequiresLinux;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.io.ByteArrayInputStream;
import java.net.InetAddress;
import java.security.KeyPairGenerator;
import java.security.KeyStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Executors;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Changes certificates and CAs, and makes TLS handshakes with the files that the operator writes.
 */
@RequiresLinux
@Tag("slow")
class CertificateChangesTest extends ApiServerTestBase {
  private static final String HOST = "zk.example.com";
  private static final String END = "-----END CERTIFICATE-----\n";

  private Ensemble ensemble = ensemble(Optional.empty(), HOST);
  private final SortedSet<String> hosts = CertificateHostNames.all(ensemble);
  private Instant now = Instant.now();
  private Map<String, String> provided = Map.of();
  private ExternalCa company;

  private static Ensemble ensemble(Optional<Instant> switchAt, String... names) {
    var source = Optional.of(new CertificateSource("company", Optional.empty()));
    return Ensembles.of(3)
        .inNamespace("default")
        .tls(
            new TlsSettings(
                true, new TreeSet<>(List.of(names)), source, false, TlsMetrics.PLAINTEXT))
        .renewCasAt(switchAt)
        .build();
  }

  @BeforeEach
  void createCompanyCa() throws Exception {
    company = new ExternalCa("EC");
  }

  @Test
  void oldRootStaysTrustedWhileMembersPresentItsCertificate() throws Exception {
    var first = withIntermediateInCaFile(viaIntermediate(company));
    provide(first);
    // Earlier releases stored the certificate without its intermediate CA.
    var members = new TreeMap<>(secret("zk-tls"));
    members.put(ResourceKeys.SERVER_PEM, first.get("tls.key") + first.get("tls.crt"));
    restore("zk-tls", members);
    provide(new ExternalCa("EC").issueSecret(hosts));
    assertPresented(first);
    assertHandshake(publishedCas());
  }

  @Test
  void runningClientThatTrustsOnlyTheRootSurvivesAChangeOfTheFileLayout() throws Exception {
    var first = viaIntermediate(company);
    provide(first);
    var loadedAtStartup = publishedCas();
    provide(withIntermediateInCaFile(first));
    write();
    assertHandshake(loadedAtStartup);
  }

  @Test
  void renewalWithoutAConfiguredNameIsNotPresented() throws Exception {
    provide(company.issueSecret(hosts));
    hosts.remove(HOST);
    provide(company.issueSecret(hosts));
    assertHandshake(publishedCas());
    ensemble = ensemble(Optional.empty());
    write();
    assertPresented(provided);
  }

  @Test
  void nameThatNeverWorkedDoesNotStopRenewals() throws Exception {
    provide(company.issueSecret(hosts));
    ensemble = ensemble(Optional.empty(), HOST, "new.example.com");
    provide(company.issueSecret(hosts));
    assertPresented(provided);
  }

  @Test
  void certificateWithoutItsRootDoesNotReplaceOneThatHasIt() throws Exception {
    provide(company.issueSecret(hosts));
    var next = viaIntermediate(new ExternalCa("EC"));
    var root = next.remove("ca.crt");
    provide(next);
    now = now.plus(Duration.ofDays(31));
    write();
    assertHandshake(publishedCas());
    next.put("ca.crt", root);
    provide(next);
    now = now.plus(Duration.ofDays(31));
    write();
    assertPresented(next);
    assertHandshake(publishedCas());
  }

  /** Each number is how many steps of a CA rotation had run. */
  @ParameterizedTest
  @CsvSource({"0, 2", "0, 3", "1, 3", "2, 3"})
  void outdatedCaSecretChangesNoFile(int backedUpAfter, int restoredAfter) {
    write();
    rotate(backedUpAfter);
    var backup = secret("zk-ca");
    rotate(restoredAfter - backedUpAfter);
    var working = List.of(secret("zk-tls"), secret("zk-client-tls"));
    restore("zk-ca", backup);
    assertThat(write()).isInstanceOf(WriteResult.Failed.class);
    assertThat(List.of(secret("zk-tls"), secret("zk-client-tls"))).isEqualTo(working);
    client.secrets().withName("zk-tls").delete();
    assertThat(write()).isInstanceOf(WriteResult.Failed.class);
  }

  @ParameterizedTest
  @ValueSource(strings = {"zk-tls", "zk-client-tls"})
  void outdatedCopyOfAnIssuedSecretIsReplaced(String name) {
    write();
    var backup = secret(name);
    rotate(3);
    restore(name, backup);
    write();
    assertThat(secret(name).get("ca.pem")).isEqualTo(secret("zk-ca").get("ca.pem"));
  }

  /** A request for a step of a CA rotation must be newer than the member certificate. */
  @Test
  void renewalsDoNotPostponeACaRotation() throws Exception {
    provide(company.issueSecret(hosts));
    rotate(1);
    var stepTime = memberCertificateTime();
    provide(company.issueSecret(hosts));
    assertPresented(provided);
    assertThat(memberCertificateTime()).isEqualTo(stepTime);
  }

  @Test
  void requestedSwitchToANewCaDoesNotAlsoRequestACaRotation() throws Exception {
    provide(company.issueSecret(hosts));
    provide(new ExternalCa("EC").issueSecret(hosts));
    var requested = now.plusSeconds(1);
    ensemble = ensemble(Optional.of(requested), HOST);
    write();
    assertPresented(provided);
    assertThat(memberCertificateTime()).isAfter(requested);
  }

  @Test
  void reversedChainIsNotReportedAsAWrongKey() throws Exception {
    var files = viaIntermediate(company);
    var chain = files.get("tls.crt").split("(?<=" + END + ")", 2);
    files.put("tls.crt", chain[1] + chain[0]);
    assertThatThrownBy(() -> ExternalServerCertificate.read(files, now))
        .hasMessageContaining("order the chain");
  }

  @Test
  void rsaKeyOfADifferentSizeIsReportedAsAWrongKey() throws Exception {
    var generator = KeyPairGenerator.getInstance("RSA");
    generator.initialize(1024);
    var key =
        Base64.getMimeEncoder()
            .encodeToString(generator.generateKeyPair().getPrivate().getEncoded());
    var files = new ExternalCa("RSA").issueSecret(hosts);
    files.put("tls.key", files.get("tls.key").replaceFirst("\\n[^-]+", "\n" + key + "\n"));
    assertThatThrownBy(() -> ExternalServerCertificate.read(files, now))
        .hasMessageContaining("does not match the certificate");
  }

  private Map<String, String> viaIntermediate(ExternalCa root) throws Exception {
    return root.issueSecretViaIntermediate(hosts, now.plus(Duration.ofDays(500)), true);
  }

  private static Map<String, String> withIntermediateInCaFile(Map<String, String> files) {
    var chain = files.get("tls.crt").split("(?<=" + END + ")", 2);
    return Map.of(
        "tls.key",
        files.get("tls.key"),
        "tls.crt",
        chain[0],
        "ca.crt",
        chain[1] + files.get("ca.crt"));
  }

  private void provide(Map<String, String> files) {
    provided = files;
    assertThat(write()).isEqualTo(WriteResult.changed());
  }

  private void rotate(int steps) {
    for (int i = 0; i < steps; i++) {
      writer().write(CertificateWriter::advanceCaRotation, now.plusSeconds(60));
      assertThat(write()).isEqualTo(WriteResult.changed());
    }
  }

  /** Lets enough time pass that a new CA no longer counts as part of the initial setup. */
  private WriteResult write() {
    now = now.plus(Duration.ofHours(2));
    return writer().write(CertificateWriter::createCertificates, now);
  }

  private CertificateWriter writer() {
    var external = new SecretBuilder().withData(SecretData.encode(provided)).build();
    return new CertificateWriter(
        ensemble,
        name ->
            Optional.ofNullable(
                name.equals("company") ? external : client.secrets().withName(name).get()),
        client);
  }

  private Map<String, String> secret(String name) {
    return SecretData.decodeAll(client.secrets().withName(name).get().getData());
  }

  private void restore(String name, Map<String, String> data) {
    client
        .secrets()
        .withName(name)
        .edit(live -> live.edit().withData(SecretData.encode(data)).build());
  }

  private String publishedCas() {
    return secret("zk-client-tls").get("ca.crt");
  }

  private Instant memberCertificateTime() {
    return CertificateReader.read(secret("zk-tls").get(ResourceKeys.MEMBER_PEM)).createdAt();
  }

  private void assertPresented(Map<String, String> files) {
    assertThat(secret("zk-tls").get(ResourceKeys.SERVER_PEM)).contains(files.get("tls.crt"));
  }

  private void assertHandshake(String trustedCas) throws Exception {
    var password = "test";
    var store = KeyStore.getInstance("PKCS12");
    store.load(
        new ByteArrayInputStream(
            Pkcs12Stores.createKeyStore(secret("zk-tls").get(ResourceKeys.SERVER_PEM), password)),
        password.toCharArray());
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, password.toCharArray());
    var context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), null, null);
    try (var executor = Executors.newSingleThreadExecutor();
        var listener =
            context
                .getServerSocketFactory()
                .createServerSocket(0, 1, InetAddress.ofLiteral("127.0.0.1"))) {
      var _ =
          executor.submit(() -> {
            try (var socket = listener.accept()) {
              return socket.getInputStream().read();
            }
          });
      OpenSslClient.assertAccepts("127.0.0.1:" + listener.getLocalPort(), HOST, trustedCas);
    }
  }
}
