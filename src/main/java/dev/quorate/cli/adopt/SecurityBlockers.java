package dev.quorate.cli.adopt;

import dev.quorate.cli.adopt.source.SourceEnsemble;
import dev.quorate.cli.adopt.source.SourceInstaller;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/**
 * Finds the authentication and TLS settings of a source, with which its servers could not
 * communicate with members, or its clients could not use them.
 */
final class SecurityBlockers {
  private static final String JAAS_OPTION = "-Djava.security.auth.login.config";
  private static final String DISABLE_TLS =
      "Disable it on the source first, and set spec.tls after the migration; or import the data offline (docs/how-to/migrate-offline.md).";
  private static final String OPEN_ACLS =
      "ACLs remain when SASL is disabled, and clients then get NoAuth. Replace all sasl entries with setAcl while a SASL login still works";

  /**
   * A feature that members cannot take over.
   *
   * @param keys a regular expression for the settings that enable it
   */
  private record Feature(String description, String keys, String remedy) {}

  private static final List<Feature> FEATURES =
      List.of(
          new Feature("uses TLS between its servers", "sslQuorum|portUnification", DISABLE_TLS),
          new Feature(
              "accepts TLS connections from clients",
              "secureClientPort|client\\.portUnification",
              DISABLE_TLS),
          new Feature(
              "uses SASL between its servers",
              "quorum\\.auth\\.enableSasl",
              "Disable it on the source first."),
          new Feature(
              "authenticates clients with SASL or a custom provider",
              "authProvider\\..*|requireClientAuthScheme|sessionRequireClientSASLAuth|enforce\\.auth\\.enabled|"
                  + JAAS_OPTION,
              OPEN_ACLS
                  + ". Then disable it on the source and in its clients. After the migration, use ZookeeperUser resources."),
          new Feature(
              "has a superuser",
              "DigestAuthenticationProvider\\.superDigest|(X509AuthenticationProvider\\.)?superUser",
              "Clients that log in as that user would get NoAuth. Give them access through ACLs, and remove the setting."));

  private SecurityBlockers() {}

  static List<String> of(SourceEnsemble source) {
    var settings = source.settings();
    var enabled =
        Stream.concat(
                settings.config().keySet().stream().filter(settings::isEnabled),
                settings.jvmOptions().stream().map(option -> option.replaceFirst("=.*", "")))
            .distinct()
            .toList();
    List<String> blockers = new ArrayList<>();
    for (var feature : FEATURES) {
      var keys = enabled.stream().filter(key -> key.matches(feature.keys())).toList();
      if (!keys.isEmpty()) {
        blockers.add(
            "The source %s (%s), which the members cannot take over. %s"
                .formatted(feature.description(), String.join(", ", keys), feature.remedy()));
      }
    }
    var withSasl = new ArrayList<>(source.acls().withSasl());
    // Bitnami's image restricts this znode to its SASL users at the first start.
    if (source.installer() == SourceInstaller.BITNAMI && source.acls().denied().contains("/")) {
      withSasl.add("/");
    }
    if (!withSasl.isEmpty()) {
      blockers.add(
          "The ACLs of %s require SASL. %s.".formatted(String.join(", ", withSasl), OPEN_ACLS));
    }
    return blockers;
  }
}
