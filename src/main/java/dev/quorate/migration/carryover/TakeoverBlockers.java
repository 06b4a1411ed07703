package dev.quorate.migration.carryover;

import dev.quorate.model.spec.Ensemble;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;

/**
 * What keeps a running ensemble from being taken over, by the CLI as well as by the pravega
 * controller.
 */
public final class TakeoverBlockers {
  static final String REQUIRES_LOGIN = "sessionRequireClientSASLAuth|enforce\\.auth\\.enabled";

  /** The providers and the digest algorithm that members have too. */
  private static final String BUILT_IN_VALUES =
      "(?i:SHA-?1?)|x509|org\\.apache\\.zookeeper\\.server\\.auth\\.(SASL|X509|Digest|IP)AuthenticationProvider";

  /**
   * A feature that members cannot take over.
   *
   * @param keys a regular expression for the settings that enable it
   */
  private record Feature(String description, String keys, String remedy) {}

  private static final List<Feature> FEATURES =
      List.of(
          new Feature(
              "rejects clients without a login",
              REQUIRES_LOGIN,
              "The operator must read from the old servers without a login. Disable the setting on the source, which keeps its ACLs"
                  + " in force, and set spec.sasl.clients or spec.tls.clients to Required after the adoption."),
          new Feature(
              "uses a custom authentication provider or TLS context",
              "authProvider\\..*|ssl\\.authProvider|ssl\\.(quorum\\.)?context\\.supplier\\.class",
              "Move its clients and ACLs to SASL, certificates or the digest scheme, and remove the setting."),
          new Feature(
              "hashes digest passwords with a different algorithm than SHA-1",
              "DigestAuthenticationProvider\\.digestAlg",
              "Clients would get NoAuth. Add an entry with the SHA-1 hash to each digest ACL, and then remove the setting."),
          new Feature(
              "checks whether certificates are revoked",
              "ssl\\.(quorum\\.)?(crl|ocsp)",
              "Members would accept revoked certificates. Replace the CA if any has not expired, and remove the setting."),
          new Feature(
              "has a superuser",
              "DigestAuthenticationProvider\\.superDigest|(X509AuthenticationProvider\\.)?superUser(\\..*)?|letAnySaslUserDoX"
                  + "|SASLAuthenticationProvider\\.superPassword",
              "Clients that log in as that user would get NoAuth. Give them access through ACLs, and remove the setting."));

  private TakeoverBlockers() {}

  /** Returns a message with the remedy for each obstacle to adopting the StatefulSet's pods. */
  public static List<String> inStatefulSet(StatefulSet source) {
    int replicas = source.getSpec().getReplicas();
    if (replicas % 2 == 0 || replicas > Ensemble.MAX_VOTERS) {
      return List.of(
          ("The source has %d members, but Quorate requires an odd number up to %d. Set"
                  + " spec.replicas to %d in the previous operator's resource first.")
              .formatted(
                  replicas,
                  Ensemble.MAX_VOTERS,
                  Math.clamp(replicas - 1L, 1, Ensemble.MAX_VOTERS)));
    }
    return replicas == 1 && source.getSpec().getVolumeClaimTemplates().isEmpty()
        ? List.of(
            "The only member has no persistent volume, so a restart would delete its data."
                + " Scale the source to 3 members with the previous operator first.")
        : List.of();
  }

  /** Returns a message with the settings and the remedy for each feature that is in use. */
  public static List<String> inSettings(ServerSettings settings) {

    List<String> blockers = new ArrayList<>();
    for (var feature : FEATURES) {
      var keys =
          settings.enabledKeys(feature.keys()).stream()
              .filter(key -> !settings.config().get(key).matches(BUILT_IN_VALUES))
              .toList();
      if (!keys.isEmpty()) {
        blockers.add(
            "The source %s (%s), which the members cannot take over. %s"
                .formatted(feature.description(), String.join(", ", keys), feature.remedy()));
      }
    }
    return blockers;
  }
}
