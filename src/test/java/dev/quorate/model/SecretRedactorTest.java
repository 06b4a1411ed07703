package dev.quorate.model;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that secrets are masked and that the information needed for troubleshooting is kept. */
class SecretRedactorTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      value = {
        "ssl.keyStore.password=pw, port 2181|ssl.keyStore.password=***, port 2181",
        "{\"password\":\"pw\",\"port\":1}|{\"password\":\"***\",\"port\":1}",
        "{\\\"token\\\": \\\"pw\\\"}|{\\\"token\\\": \\\"***\\\"}",
        "-Dzookeeper.superDigest=super:pw -Xmx1g|-Dzookeeper.superDigest=*** -Xmx1g",
        "jdbc://joe:pw@db:1/x|jdbc://joe:***@db:1/x",
        "Authorization: Basic am9lOnB3|Authorization: Basic ***",
        "Bearer abcdefghijklmnopqrstuvw.x|Bearer ***",
        "Server { user_kafka=\"pw\"; };|Server { user_kafka=\"***\"; };",
        "password=\"two words;more\" port=1|password=\"***\" port=1",
        "-Ddd.api-key=pw -Xmx1g|-Ddd.api-key=*** -Xmx1g",
        "-Dnewrelic.config.license_key=pw|-Dnewrelic.config.license_key=***",
        "client_secret = pw|client_secret = ***",
      })
  void secretsAreMaskedAndMaskingIsIdempotent(String text, String redacted) {
    assertThat(SecretRedactor.redact(text)).isEqualTo(redacted);
    assertThat(SecretRedactor.redact(redacted)).as("twice").isEqualTo(redacted);
  }

  @Test
  void multilinePrivateKeyIsMasked() {
    assertThat(
            SecretRedactor.redact(
                "a\n-----BEGIN RSA PRIVATE KEY-----\nMIIE\nabc\n-----END RSA PRIVATE KEY-----\nb"))
        .isEqualTo("a\n-----BEGIN RSA PRIVATE KEY-----***-----END RSA PRIVATE KEY-----\nb");
    assertThat(SecretRedactor.redact("-----BEGIN PRIVATE KEY-----\nMIIE, and cut off here"))
        .isEqualTo("-----BEGIN PRIVATE KEY-----***");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "Cannot open channel to 2 at election address zk-1:3888",
        "automountServiceAccountToken: false",
        "server.1=zk-0.zk-members.ns.svc:2888:3888:participant;2181",
        "the password is wrong",
        "topologyKey: kubernetes.io/hostname",
        "http://zk-0:8080/commands",
        "zxid 0x300000a17, basic authentication is off",
      })
  void textWithoutSecretsIsUnchanged(String text) {
    assertThat(SecretRedactor.redact(text)).isEqualTo(text);
  }

  @Test
  void valueIsMaskedWhenItsNameSuggestsASecret() {
    assertThat(SecretRedactor.redactValue("KEYSTORE_PASSWORD", "pw")).isEqualTo("***");
    assertThat(SecretRedactor.redactValue("secretName", "zk-superuser")).isEqualTo("zk-superuser");
    assertThat(SecretRedactor.redactValue("JVMFLAGS", "-Dx.password=pw"))
        .isEqualTo("-Dx.password=***");
  }

  @ParameterizedTest
  @ValueSource(strings = {"DD_API_KEY", "NEW_RELIC_LICENSE_KEY", "KEYSTORE_PASS", "MYSQL_PWD"})
  void commonVariablesOfSidecarsAreMasked(String name) {
    assertThat(SecretRedactor.redactValue(name, "pw")).isEqualTo("***");
  }
}
