package dev.quorate.carryover;

import dev.quorate.model.Ensemble;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.ArrayList;
import java.util.List;

/**
 * What keeps a running ensemble from being taken over, by the CLI as well as by the pravega
 * controller.
 */
public final class TakeoverBlockers {
  private static final String BUILT_IN_PROVIDERS =
      "x509|org\\.apache\\.zookeeper\\.server\\.auth\\.(SASL|X509|Digest|IP)AuthenticationProvider";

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
              "sessionRequireClientSASLAuth|enforce\\.auth\\.enabled",
              "The operator must read from the old servers without a login. Disable the setting on the source, which keeps its ACLs"
                  + " in force, and set spec.sasl.clients or spec.tls.clients to Required after the adoption."),
          new Feature(
              "uses a custom authentication provider or TLS context",
              "authProvider\\..*|ssl\\.authProvider|ssl\\.(quorum\\.)?context\\.supplier\\.class",
              "Move its clients and ACLs to SASL, certificates or the digest scheme, and remove the setting."),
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
    var enabled =
        settings.config().keySet().stream()
            .filter(settings::isEnabled)
            .filter(key -> !settings.config().get(key).matches(BUILT_IN_PROVIDERS))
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
    return blockers;
  }
}
