package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.TlsClients;
import dev.quorate.api.TlsMetrics;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.Timestamps;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.HostName;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.SortedSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Validates {@code spec.tls} and the TLS annotations, and rejects changes that would lock out
 * existing ZookeeperUsers.
 */
public final class TlsRules {
  static final String SECRET_NAME_PATTERN = "[a-z0-9]([-a-z0-9.]{0,251}[a-z0-9])?";

  private static final int MAX_USERS_IN_MESSAGE = 3;

  private TlsRules() {}

  public static void checkHostNames(ValidationInput input, ValidationReport report) {
    var tls = input.spec().tls();
    if (tls != null && tls.names() != null) {
      tls.names().stream()
          .filter(name -> name == null || HostName.normalize(name).isEmpty())
          .forEach(name ->
              report.reject(
                  "spec.tls.names",
                  MessageValues.quote(name) + " is not a valid host name or IP address",
                  "use a value without a port, such as zk.example.com or 203.0.113.7"));
    }
  }

  public static void checkClientsModePresent(ValidationInput input, ValidationReport report) {
    var tls = input.spec().tls();
    if (tls != null && tls.clients() == null && !report.hasRejected("spec.tls.clients")) {
      report.reject(
          "spec.tls.clients",
          "is required",
          "use Required to reject plaintext clients, or Accepted to allow both TLS and plaintext");
    }
  }

  public static void checkMemberTlsEnabled(ValidationInput input, ValidationReport report) {
    if (input.spec().tls() != null && !input.spec().memberTls()) {
      report.reject(
          "spec.memberTls",
          "cannot be false while spec.tls is set, because clients' data would travel in plaintext between members",
          "remove one of the two");
    }
  }

  /** An older server would serve the metrics in plaintext. */
  public static void checkMetricsTlsSupported(ValidationInput input, ValidationReport report) {
    var tls = input.spec().tls();
    if (tls != null && tls.metrics() != null && tls.metrics() != TlsMetrics.PLAINTEXT) {
      VersionRules.desiredVersion(input)
          .filter(version -> version.compareTo(ZooKeeperVersion.V3_10) < 0)
          .ifPresent(version ->
              report.reject(
                  "spec.tls.metrics",
                  "requires ZooKeeper %s or later, but spec.version is %s"
                      .formatted(ZooKeeperVersion.V3_10, version),
                  "remove the field, or upgrade to " + ZooKeeperVersion.V3_10));
    }
  }

  /** Rejects a change after which the next connection of a user would fail to authenticate. */
  public static void checkUsersNotLockedOut(ValidationInput input, ValidationReport report) {
    var tls = input.spec().tls();
    var users = input.users();
    if (tls == null && !users.byCertificate().isEmpty()) {
      report.reject(
          "spec.tls",
          "cannot be removed while ZookeeperUsers authenticate with a certificate: "
              + summarize(users.byCertificate()),
          withStartAdvice(input, "change their spec.type to Password first"));
    }
    var annotations = SpecValues.sortedMapOrEmpty(input.metadata().getAnnotations());
    boolean isForced = "true".equals(annotations.get(Labels.REFUSE_PLAINTEXT));
    if (isTlsRequiredForClients(input) && !users.byPassword().isEmpty() && !isForced) {
      report.reject(
          "spec.tls.clients",
          "Required rejects clients without a certificate, which would lock out the"
              + " ZookeeperUsers that authenticate with a password: "
              + summarize(users.byPassword()),
          withStartAdvice(input, "change their spec.type to Certificate first, or use Accepted"));
    }
    users
        .incompleteReason()
        .filter(_ -> tls == null || !isForced)
        .ifPresent(cause ->
            report.reject(
                tls == null ? "spec.tls" : "spec.tls.clients",
                "the operator cannot check whether this change locks out ZookeeperUsers: " + cause,
                "apply the RBAC permissions of this release, or revert the change"));
  }

  /** Returns whether clients must use TLS with a client certificate. */
  public static boolean isTlsRequiredForClients(ValidationInput input) {
    var tls = input.spec().tls();
    return tls != null && tls.clients() == TlsClients.REQUIRED;
  }

  /** The users of a stopped ensemble are not reconciled, and an invalid spec cannot start it. */
  static String withStartAdvice(ValidationInput input, String changeOfUsers) {
    return input.runningVersion().isPresent()
        ? changeOfUsers
        : changeOfUsers
            + "; a user's type changes only while the ensemble runs, so if it is stopped, revert"
            + " this edit and start it first";
  }

  static String summarize(SortedSet<String> users) {
    return users.stream().limit(MAX_USERS_IN_MESSAGE).collect(Collectors.joining(", "))
        + (users.size() > MAX_USERS_IN_MESSAGE
            ? " and %d more".formatted(users.size() - MAX_USERS_IN_MESSAGE)
            : "");
  }

  public static void checkCertificateSource(ValidationInput input, ValidationReport report) {
    var certificate = input.spec().tls() == null ? null : input.spec().tls().certificate();
    if (certificate == null) {
      return;
    }
    if (certificate.secretName() != null && certificate.issuerRef() != null) {
      report.reject(
          "spec.tls.certificate", "has both issuerRef and secretName", "keep only one of them");
    }
    if (certificate.secretName() != null) {
      checkUserProvidedSecret(input, certificate.secretName(), report);
    }
  }

  private static void checkUserProvidedSecret(
      ValidationInput input, String secret, ValidationReport report) {
    var resourceNames = new ResourceNames("", input.metadata().getName(), "");
    if (Stream.of(
            resourceNames.caSecret(), resourceNames.tlsSecret(), resourceNames.clientTlsSecret())
        .anyMatch(secret::equals)) {
      report.reject(
          "spec.tls.certificate.secretName",
          MessageValues.quote(secret) + " is the name of a Secret that the operator manages",
          "use a Secret with a different name, or omit spec.tls.certificate to use the"
              + " operator's certificates");
    } else if (!secret.matches(SECRET_NAME_PATTERN)) {
      report.reject(
          "spec.tls.certificate.secretName",
          MessageValues.quote(secret) + " is not a valid Secret name",
          "use the name of a Secret in the namespace of the ZookeeperCluster");
    }
  }

  public static void checkCaRenewalAnnotation(ValidationInput input, ValidationReport report) {
    var text =
        SpecValues.sortedMapOrEmpty(input.metadata().getAnnotations())
            .get(Labels.RENEW_AUTHORITIES);
    if (text != null && Timestamps.parse(text).isEmpty()) {
      report.reject(
          "metadata.annotations." + Labels.RENEW_AUTHORITIES,
          MessageValues.quote(text) + " is not a timestamp with a time zone",
          "use a value such as 2026-01-31T12:00:00Z");
    }
  }
}
