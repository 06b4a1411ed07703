package dev.quorate.ensemble.validation;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the errors for SASL settings and for the credentials of adopted servers. */
class SaslValidationTest {
  private static final String KERBEROS =
      "version: 3.9.7\nsasl: {clients: Accepted, kerberos: {%s}}";

  static Stream<Arguments> invalidSpecs() {
    return Stream.of(
        Arguments.of("sasl: {}", "spec.sasl.clients", "is required"),
        Arguments.of("version: 3.8.7\nsasl: {clients: Accepted}", "spec.sasl", "ZOOKEEPER-4839"),
        Arguments.of("version: 3.9.2\nsasl: {clients: Accepted}", "spec.sasl", "ZOOKEEPER-4839"),
        Arguments.of(
            KERBEROS
                .formatted("principal: zookeeper/zk@A.COM, secretName: k")
                .replace("3.9.7", "3.9.6"),
            "spec.sasl",
            "CVE-2026-100252"),
        Arguments.of(
            KERBEROS.formatted("principal: zookeeper@A.COM, secretName: k"),
            "spec.sasl.kerberos.principal",
            "with a host and a realm"),
        Arguments.of(
            KERBEROS.formatted("principal: zookeeper/_HOST@A.COM, secretName: k"),
            "spec.sasl.kerberos.principal",
            "all members share it"),
        Arguments.of(
            KERBEROS.formatted("principal: 'zookeeper/${user.name}@A.COM', secretName: k"),
            "spec.sasl.kerberos.principal",
            "is not one"),
        Arguments.of(
            KERBEROS.formatted("principal: zookeeper/zk@A.COM"),
            "spec.sasl.kerberos.secretName",
            "not a valid name"),
        Arguments.of(
            KERBEROS.formatted(
                "principal: zookeeper/zk@A.COM, secretName: k, rules: ['RULE:[1:$1](a)s/[/b/']"),
            "spec.sasl.kerberos.rules",
            "auth_to_local"),
        Arguments.of(
            "tls: {clients: Accepted, trustedCAs: [{secretName: My CA}]}",
            "spec.tls.trustedCAs",
            "not a valid name"),
        Arguments.of(
            "adopt: {from: StatefulSet, members: {}}", "spec.adopt.members", "requires spec.tls"),
        Arguments.of(
            "tls: {clients: Required}\nadopt: {from: StatefulSet, members: {}}",
            "spec.adopt.members",
            "Accepted"),
        Arguments.of(
            "tls: {clients: Accepted}\nadopt: {from: StatefulSet, tlsClientPort: 2181}",
            "spec.adopt.tlsClientPort",
            "different purpose"),
        Arguments.of(
            "adopt: {from: StatefulSet, logins: [kafka]}",
            "spec.adopt.logins",
            "requires spec.sasl"));
  }

  @ParameterizedTest
  @MethodSource("invalidSpecs")
  void errorNamesTheFieldAndTheCause(String spec, String field, String cause) {
    assertThat(ValidationFixture.violations(spec + ValidationFixture.STORAGE))
        .singleElement()
        .satisfies(violation -> assertThat(violation.field()).isEqualTo(field))
        .asString()
        .contains(cause);
  }

  @Test
  void pastedWhitespaceAndAnExplicitDefaultRuleChangeNothing() {
    var clean =
        KERBEROS.formatted("principal: zookeeper/zk@A.COM, secretName: k, rules: ['RULE:[1:$1]']");
    var pasted =
        KERBEROS.formatted(
            "principal: ' zookeeper/zk@A.COM ', secretName: 'k ', names: Short, rules: [' RULE:[1:$1]', DEFAULT]");

    assertThat(ValidationFixture.validEnsemble(pasted + ValidationFixture.STORAGE).auth())
        .isEqualTo(ValidationFixture.validEnsemble(clean + ValidationFixture.STORAGE).auth());
  }
}
