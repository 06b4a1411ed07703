package dev.quorate.ensemble.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.diagnosis.sample.DiagnosticMetric;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The log lines are those of ZooKeeper 3.9.7, the JDK and the member extension. */
class SaslLoginFailuresTest {
  private static final String REFUSED =
      "WARN  [NIOWorkerThread-3] ZooKeeperServer - Client /127.0.0.1:49580 failed to SASL authenticate: {}";

  private static Problem afterOneFailure(String... log) {
    return new DiagnosisDriver()
        .addSamplesForMinutes(
            2,
            () ->
                EnsembleSampleBuilder.healthy().withMetric(DiagnosticMetric.SASL_LOGIN_FAILURES, 0))
        .addSamples(
            1,
            () ->
                EnsembleSampleBuilder.healthy()
                    .withMetric(1, DiagnosticMetric.SASL_LOGIN_FAILURES, 1)
                    .withLog(1, log))
        .problem("SaslLoginFailures");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "keytab is outdated  | keyVersions      | javax.security.sasl.SaslException: the keytab lacks the key of the ticket for zookeeper/zk-client.default.svc.cluster.local@EXAMPLE.COM, key version 3",
        "different principal | server.principal | javax.security.sasl.SaslException: the ticket is for a different principal: zookeeper/other@EXAMPLE.COM, key version 2",
        "clock skew          | NTP              | Caused by: sun.security.krb5.internal.KrbApErrException: Clock skew too great (37)",
        "do not use Kerberos | jaas.conf        | Caused by: org.ietf.jgss.GSSException: Defective token detected (Mechanism level: GSSHeader did not find the right tag)",
        "unknown user name   | spec.login       | javax.security.sasl.SaslException: DIGEST-MD5: cannot acquire password for nobody in realm : zk-sasl-md5",
        "wrong password      | current Secret   | javax.security.sasl.SaslException: DIGEST-MD5: digest response format violation. Mismatched response.",
      })
  void causeInTheLogSelectsTheAdvice(String symptom, String remedy, String line) {
    var problem = afterOneFailure(REFUSED, line, REFUSED);

    assertThat(problem.message()).startsWith("zk-0 rejects").contains(symptom + " (", line);
    assertThat(problem.remedy()).contains(remedy);
  }

  @Test
  void failureWithoutAKnownCauseNamesTheClient() {
    assertThat(afterOneFailure(REFUSED).message())
        .startsWith("zk-0 rejects SASL logins (")
        .contains("Client /127.0.0.1:49580");
  }
}
