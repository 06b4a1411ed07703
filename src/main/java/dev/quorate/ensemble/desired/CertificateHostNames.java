package dev.quorate.ensemble.desired;

import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.spec.Ensemble;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Lists the host names and addresses at which clients reach the members over TLS. The server
 * certificate must cover them.
 */
public final class CertificateHostNames {
  private CertificateHostNames() {}

  public static SortedSet<String> all(Ensemble ensemble) {
    var namespace = ensemble.names().namespace();
    SortedSet<String> hosts = new TreeSet<>(List.of("localhost"));
    for (String service : services(ensemble.names())) {
      hosts.add(service + "." + namespace + ".svc");
      hosts.add(service + "." + namespace);
      hosts.add(service);
    }
    hosts.addAll(fullyQualified(ensemble));
    return hosts;
  }

  /**
   * Returns the names for the member certificate. Without {@code spec.tls}, it keeps its current
   * names, because only clients verify them, and may still be switching to plaintext.
   */
  public static SortedSet<String> forMembers(Ensemble ensemble, SortedSet<String> current) {
    return ensemble.tls().isEmpty() && !current.isEmpty() ? current : all(ensemble);
  }

  /**
   * Returns the fully qualified Service names that clients are given, and the external hosts from
   * the spec.
   */
  public static SortedSet<String> fullyQualified(Ensemble ensemble) {
    var resourceNames = ensemble.names();
    SortedSet<String> hosts = new TreeSet<>();
    for (String service : services(resourceNames)) {
      hosts.add(qualify(service, resourceNames));
    }
    additionalHosts(ensemble).forEach(hosts::add);
    return hosts;
  }

  private static List<String> services(ResourceNames resourceNames) {
    List<String> services =
        new ArrayList<>(
            List.of(
                "*." + resourceNames.membersService(),
                resourceNames.clientService(),
                resourceNames.observerClientService()));
    resourceNames
        .firstVoterIds(Ensemble.MAX_VOTERS)
        .forEach(id -> services.add(resourceNames.memberService(id)));
    return services;
  }

  /**
   * Returns a host name that clients are given but that a certificate does not cover, so that
   * hostname verification would fail.
   *
   * @param isCovered whether the certificate is valid for a host
   * @param worksNow whether the certificate in use is valid for a host. An additional name that
   *     does not work yet must not stop a renewal.
   * @param isRenewal whether it replaces an external certificate without a grace period. It must
   *     then keep the short names, unless cert-manager issues it as the spec asks.
   */
  public static Optional<String> findUncoveredHost(
      Ensemble ensemble,
      Predicate<String> isCovered,
      Predicate<String> worksNow,
      boolean isRenewal) {
    var names = ensemble.names();
    var required = new ArrayList<String>();
    var additional = new ArrayList<>(additionalHosts(ensemble).toList());
    var issuer = ensemble.tls().flatMap(tls -> tls.certificate()).flatMap(from -> from.issuer());
    if (isRenewal && issuer.isEmpty()) {
      additional.add(names.clientService());
      additional.add(names.clientService() + "." + names.namespace());
    }
    // The clients of an adopted ensemble keep the names that its certificate was issued for.
    if (ensemble.auth().previousTlsPort().isEmpty()) {
      required.add(qualify(names.clientService(), names));
      for (var id : ensemble.voterIds()) {
        required.add(qualify(names.memberService(id), names));
        // Curator switches to the host names of the dynamic configuration.
        additional.add(names.host(id));
      }
    }
    return Stream.concat(required.stream(), additional.stream().filter(worksNow))
        .filter(Predicate.not(isCovered))
        .findFirst();
  }

  /**
   * Returns the hosts of {@code spec.tls.names}, the external addresses and the observers' Service.
   */
  private static Stream<String> additionalHosts(Ensemble ensemble) {
    var names = ensemble.names();
    var hosts = new TreeSet<String>();
    ensemble.tls().ifPresent(tls -> hosts.addAll(tls.externalNames()));
    ensemble.access().clientService().externalHosts().forEach(hosts::add);
    if (ensemble.observers().replicas() > 0) {
      hosts.add(qualify(names.observerClientService(), names));
    }
    return hosts.stream();
  }

  private static String qualify(String service, ResourceNames names) {
    return service + "." + names.namespace() + ".svc." + names.clusterDomain();
  }
}
