package dev.quorate.cli.adopt;

import static dev.quorate.testing.SecuredSource.STORE_PASSWORD;
import static dev.quorate.testing.SourceKind.CLOUD_PIRATES;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.adopt.source.Sources;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.Jaas;
import dev.quorate.model.kubernetes.SecretData;
import dev.quorate.testing.SecuredSource;
import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
class SecuredSourceCheckTest {
  private static Sources withLogin(String login, String password) {
    return Sources.of(CLOUD_PIRATES)
        .process("-Djava.security.auth.login.config=/jaas", "")
        .file("/jaas", jaas(login, password));
  }

  private static String jaas(String login, String password) {
    return Jaas.section("Server", Jaas.DIGEST_MODULE, Map.of("user_" + login, password));
  }

  private static Sources withStore(String type, Map<String, String> pem) throws Exception {
    var source =
        Sources.of(CLOUD_PIRATES)
            .process(
                "-Dzookeeper.ssl.keyStore.password=%1$s -Dzookeeper.ssl.trustStore.password=%1$s"
                    .formatted(STORE_PASSWORD),
                "secureClientPort=3181\nssl.keyStore.location=/key\nssl.trustStore.location=/trust");
    return type.equals("PEM")
        ? source
            .file("/key", pem.get("tls.key") + pem.get("tls.crt"))
            .file("/trust", pem.get("ca.crt"))
        : source
            .file("/key", SecuredSource.keyStore(type, pem))
            .file("/trust", SecuredSource.trustStore(type, pem));
  }

  private static void assertBlocked(Sources source, String expected) {
    assertThat(source.check().blockers())
        .singleElement()
        .asString()
        .contains(expected)
        .doesNotContain("hidden");
  }

  @Test
  void passwordIsOnlyInTheSecret() {
    var check = withLogin("kafka", "hidden\"\\").check();

    assertThat(check.blockers()).isEmpty();
    assertThat(check.manifest().yaml()).contains("ZookeeperUser").doesNotContain("hidden");
    assertThat(check.manifest().resource().getSpec().adopt().logins()).containsExactly("kafka");
    assertThat(check.manifest().credentials().secrets())
        .containsEntry(
            "zk-previous-password-kafka", SecretData.encode(Map.of("password", "hidden\"\\")));
  }

  @ParameterizedTest
  @ValueSource(strings = {"JKS", "PKCS12", "PEM"})
  void storesAreConvertedToPem(String type) throws Exception {
    var pem = SecuredSource.issue("ns", Instant.now());
    var check = withStore(type, pem).check();

    assertThat(check.blockers()).isEmpty();
    assertThat(check.manifest().resource().getSpec().adopt().tlsClientPort()).isEqualTo(3181);
    assertThat(
            SecretData.decodeAll(
                check.manifest().credentials().secrets().get("zk-previous-server")))
        .containsEntry("tls.crt", pem.get("tls.crt"))
        .containsEntry("ca.crt", pem.get("ca.crt"));
  }

  @Test
  void unusableCredentialsAreBlockers() throws Exception {
    assertBlocked(withLogin("super", "hidden"), "bypasses all ACLs");
    assertBlocked(withLogin("kafka", "hidden${x}"), "contains ${");
    assertBlocked(
        withLogin("kafka", "hidden").loginResult(Probed.known(false)), "rejects the login");
    assertBlocked(
        withLogin("kafka", "hidden").file("zk-1:/jaas", jaas("kafka", "hidden too")),
        "zk-0 and zk-1 have different logins");
    assertBlocked(withLogin("kafka", "x").file("/jaas", "Server { hidden"), "syntax error");
    assertBlocked(
        withStore("JKS", SecuredSource.issue("ns", Instant.now().minus(Duration.ofDays(100)))),
        "expired");
  }

  private static Sources withKerberos(String principal) throws IOException {
    var entry = new ByteArrayOutputStream();
    var fields = new DataOutputStream(entry);
    fields.writeShort(2);
    for (String part : List.of("EXAMPLE.COM", "zookeeper", "zk")) {
      fields.writeUTF(part);
    }
    fields.write(new byte[] {0, 0, 0, 1, 0, 0, 0, 0, 1, 0, 17}); // name type, time, version, AES
    fields.writeUTF("0123456789abcdef");
    var keytab =
        ByteBuffer.allocate(6 + entry.size()).putShort((short) 0x0502).putInt(entry.size());
    return Sources.of(CLOUD_PIRATES)
        .process(
            "-Djava.security.auth.login.config=/jaas",
            "kerberos.removeRealmFromPrincipal=true\nsecurity.auth_to_local=RULE:[1:$1] DEFAULT")
        .file(
            "/jaas",
            Jaas.section(
                "Server",
                Jaas.KERBEROS_MODULE,
                Map.of("principal", principal, "keyTab", "/keytab")))
        .file("/keytab", keytab.put(entry.toByteArray()).array())
        .file("/etc/krb5.conf", "[libdefaults]\ndefault_realm = EXAMPLE.COM\n");
  }

  @Test
  void kerberosForClientsIsCarriedOver() throws IOException {
    var check = withKerberos("zookeeper/zk").checkWithImage("example.com/zk:3.9.7");

    assertThat(check.blockers()).isEmpty();
    assertThat(check.manifest().yaml())
        .contains("zookeeper/zk@EXAMPLE.COM", "WithoutRealm", "RULE:[1:$1]", "3.9.7");
    assertThat(check.manifest().resource().getSpec().image()).isEqualTo("example.com/zk:3.9.7");
    assertThat(check.manifest().credentials().secrets().get("zk-previous-kerberos"))
        .containsOnlyKeys("keytab", "krb5.conf");
    assertThat(withKerberos("zookeeper/other").check().blockers())
        .anyMatch(blocker -> blocker.contains("keytab without the principal"));
  }

  @Test
  void kerberosSourceNeedsNoImage() throws IOException {
    assertThat(withKerberos("zookeeper/zk").check().blockers()).isEmpty();
  }

  @Test
  void securedSourceCannotMigrateToNewMembers() {
    assertThat(withLogin("kafka", "hidden").checkMigrationTo("new").blockers())
        .anyMatch(blocker -> blocker.contains("can only be adopted in place"));
  }
}
