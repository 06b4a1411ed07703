package dev.quorate.ensemble.diagnosis.rule;

import dev.quorate.ensemble.diagnosis.sample.LogSignature;
import java.util.Optional;

/** The symptom and the remedy for each cause of failed SASL logins that a member's log shows. */
public final class LoginFailureAdvice {
  private LoginFailureAdvice() {}

  /** Returns empty if the signature does not identify such a cause. */
  public static Optional<Evaluation.AdviceOverride> of(LogSignature signature) {
    return switch (signature) {
      case KEY_VERSION_MISSING ->
          advice(
              "rejects Kerberos logins because its keytab is outdated",
              "Compare the key version in the message with status.sasl.keyVersions, and store a"
                  + " keytab with the KDC's current key in the Secret that"
                  + " spec.sasl.kerberos.secretName names. Then restart the clients that failed");
      case WRONG_PRINCIPAL ->
          advice(
              "rejects Kerberos logins with tickets for a different principal",
              "Set zookeeper.server.principal in the client to status.sasl.principal, or make the"
                  + " principal in the message an alias of it. If it is an alias already, update"
                  + " the keytab to the key version in the message");
      case CLOCK_SKEW ->
          advice(
              "rejects Kerberos logins because of clock skew",
              "Synchronize the clocks of this member's node, the clients and the KDC with NTP."
                  + " Then restart the clients that failed");
      case WRONG_MECHANISM ->
          advice(
              "rejects SASL logins that do not use Kerberos",
              "Give the client the jaas.conf of a ZookeeperUser with a Kerberos principal. An"
                  + " ensemble with Kerberos does not accept DIGEST-MD5");
      case UNKNOWN_LOGIN ->
          advice(
              "rejects SASL logins with an unknown user name",
              "Use jaas.conf from the Secret of the client's ZookeeperUser, or create a"
                  + " ZookeeperUser of type Sasl with this name as spec.login");
      case WRONG_PASSWORD ->
          advice(
              "rejects SASL logins with a wrong password",
              "Restart the client with jaas.conf from the current Secret of its ZookeeperUser. A"
                  + " replaced password expires one day after the rotation");
      default -> Optional.empty();
    };
  }

  private static Optional<Evaluation.AdviceOverride> advice(String symptom, String remedy) {
    return Optional.of(new Evaluation.AdviceOverride(symptom, remedy));
  }
}
