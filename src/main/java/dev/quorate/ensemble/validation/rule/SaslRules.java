package dev.quorate.ensemble.validation.rule;

import dev.quorate.api.KerberosSpec;
import dev.quorate.api.TlsClients;
import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.ensemble.validation.context.MessageValues;
import dev.quorate.ensemble.validation.context.SpecValues;
import dev.quorate.ensemble.validation.context.ValidationInput;
import dev.quorate.ensemble.validation.context.ValidationReport;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.AuthToLocalRule;
import dev.quorate.model.spec.KerberosPrincipal;
import dev.quorate.model.spec.ZooKeeperVersion;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Validates {@code spec.sasl}, and the fields that name the credentials of clients and of adopted
 * servers.
 */
public final class SaslRules {
  private static final ZooKeeperVersion FIRST_SAFE_FOR_DIGEST = new ZooKeeperVersion(3, 9, 3);
  private static final ZooKeeperVersion FIRST_SAFE_FOR_KERBEROS = new ZooKeeperVersion(3, 9, 7);
  private static final String MEMBERS = "spec.adopt.members";
  static final String TLS_PORT_REMEDY = "use the secureClientPort of the previous servers";
  private static final String TLS_PORT = "spec.adopt.tlsClientPort";

  private SaslRules() {}

  /** Returns the name without surrounding whitespace; empty if it is absent or invalid. */
  public static Optional<String> secretName(String text) {
    return Optional.ofNullable(text)
        .map(String::strip)
        .filter(name -> name.matches(TlsRules.SECRET_NAME_PATTERN));
  }

  public static Stream<String> trustedCaSecrets(ZookeeperClusterSpec spec) {
    return spec.tls() == null
        ? Stream.empty()
        : SpecValues.listOrEmpty(spec.tls().trustedCAs()).stream()
            .map(ca -> ca == null || ca.secretName() == null ? "" : ca.secretName());
  }

  /** Returns the rules without {@code DEFAULT}, which is always the last one. */
  public static Stream<String> rules(KerberosSpec spec) {
    return OriginRules.strippedValues(spec.rules())
        .filter(rule -> !rule.equals(AuthToLocalRule.DEFAULT));
  }

  public static boolean isForced(ObjectMeta metadata) {
    return "true"
        .equals(
            SpecValues.sortedMapOrEmpty(metadata.getAnnotations()).get(Labels.FORCE_SASL_CHANGE));
  }

  public static void checkSasl(ValidationInput input, ValidationReport report) {
    var sasl = input.spec().sasl();
    if (sasl == null) {
      return;
    }
    if (sasl.clients() == null && !report.hasRejected("spec.sasl.clients")) {
      report.reject(
          "spec.sasl.clients",
          "is required",
          "use Accepted to allow clients without a login, or Required to reject them");
    }
    if (input.spec().migrateFrom() != null) {
      report.reject(
          "spec.sasl",
          "cannot be set during a migration, because the servers in spec.migrateFrom do not know the logins",
          "adopt the ensemble in place (spec.adopt), or set spec.sasl after the migration");
    }
    if (sasl.kerberos() == null) {
      checkVersion(
          input,
          FIRST_SAFE_FOR_DIGEST,
          "a DIGEST-MD5 login can succeed under the name of a different client (ZOOKEEPER-4839)",
          report);
    } else {
      checkVersion(
          input,
          FIRST_SAFE_FOR_KERBEROS,
          "a Kerberos client can act under an identity that it has not proved (CVE-2026-100252)",
          report);
      checkKerberos(input, sasl.kerberos(), report);
    }
  }

  private static void checkVersion(
      ValidationInput input, ZooKeeperVersion firstSafe, String defect, ValidationReport report) {
    VersionRules.desiredVersion(input)
        .filter(version -> version.compareTo(firstSafe) < 0)
        .ifPresent(version ->
            report.reject(
                "spec.sasl",
                "cannot be used with ZooKeeper %s, in which %s".formatted(version, defect),
                "set spec.version to %s or later".formatted(FIRST_SAFE_FOR_KERBEROS)));
  }

  private static void checkKerberos(
      ValidationInput input, KerberosSpec kerberos, ValidationReport report) {
    if (KerberosPrincipal.parse(kerberos.principal())
        .filter(principal -> principal.host().filter(host -> !host.equals("_HOST")).isPresent())
        .isEmpty()) {
      report.reject(
          "spec.sasl.kerberos.principal",
          MessageValues.quote(SpecValues.orDefault(kerberos.principal(), ""))
              + " is not one service principal with a host and a realm",
          "use the form zookeeper/zk-client.default.svc.cluster.local@EXAMPLE.COM; all members share it");
    }
    checkSecretName(
        input,
        "spec.sasl.kerberos.secretName",
        SpecValues.orDefault(kerberos.secretName(), ""),
        report);
    rules(kerberos)
        .filter(rule -> AuthToLocalRule.parse(rule).isEmpty())
        .forEach(rule ->
            report.reject(
                "spec.sasl.kerberos.rules",
                MessageValues.quote(rule) + " is not an auth_to_local rule that ZooKeeper can use",
                "give one rule per item, such as RULE:[1:$1@$0](.*@CORP.COM)s/@.*//, without /L"));
  }

  private static void checkSecretName(
      ValidationInput input, String field, String text, ValidationReport report) {
    var names = new ResourceNames("", input.name(), "");
    var managed = List.of(names.credentialsSecret(), names.saslUsersSecret());
    if (text != null && secretName(text).filter(name -> !managed.contains(name)).isEmpty()) {
      report.reject(
          field,
          MessageValues.quote(text)
              + " is not a valid name, or belongs to a Secret that the operator manages",
          "use the name of your own Secret in the namespace of the ZookeeperCluster");
    }
  }

  /** Members without SASL make every client with a login fail permanently. */
  public static void checkUsersNotLockedOut(ValidationInput input, ValidationReport report) {
    if (input.spec().sasl() == null && !input.users().bySasl().isEmpty()) {
      report.reject(
          "spec.sasl",
          "cannot be removed while ZookeeperUsers log in with SASL: "
              + TlsRules.summarize(input.users().bySasl()),
          TlsRules.withStartAdvice(input, "delete them or change their spec.type first"));
    }
  }

  public static void checkTrustedCas(ValidationInput input, ValidationReport report) {
    trustedCaSecrets(input.spec())
        .forEach(name -> checkSecretName(input, "spec.tls.trustedCAs", name, report));
  }

  public static void checkPreviousServers(ValidationInput input, ValidationReport report) {
    var members = input.spec().adopt() == null ? null : input.spec().adopt().members();
    if (members == null) {
      return;
    }
    checkSecretName(input, MEMBERS + ".tlsSecretName", members.tlsSecretName(), report);
    checkSecretName(input, MEMBERS + ".saslSecretName", members.saslSecretName(), report);
    if (input.spec().tls() == null || input.spec().tls().clients() == TlsClients.REQUIRED) {
      report.reject(
          MEMBERS,
          "requires spec.tls with clients: Accepted, because the operator's certificates replace the credentials of the previous servers",
          "set spec.tls.clients to Accepted until you have removed " + MEMBERS);
    }
  }

  public static void checkPreviousClients(ValidationInput input, ValidationReport report) {
    var adopt = input.spec().adopt();
    if (adopt == null) {
      return;
    }
    if (adopt.tlsClientPort() != null) {
      checkTlsPort(input, adopt.tlsClientPort(), report);
    }
    var sasl = input.spec().sasl();
    if (!SpecValues.listOrEmpty(adopt.logins()).isEmpty()
        && (sasl == null || sasl.kerberos() != null)) {
      report.reject(
          "spec.adopt.logins",
          "requires spec.sasl with DIGEST-MD5",
          "set spec.sasl without kerberos, or remove this field");
    }
  }

  private static void checkTlsPort(ValidationInput input, int port, ValidationReport report) {
    if (ReservedPodSettings.PORTS.contains(port)) {
      report.reject(
          TLS_PORT, "members use port " + port + " for a different purpose", TLS_PORT_REMEDY);
    }
    if (input.spec().tls() == null) {
      report.reject(TLS_PORT, "requires spec.tls", "set spec.tls, or remove this field");
    }
  }
}
