package dev.quorate.testing;

import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.model.quorum.PodDnsMode;
import dev.quorate.model.quorum.Role;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.quorum.Topology;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/**
 * Creates {@link Topology} values for tests. All desired voters are in the dynamic configuration.
 */
public final class Topologies {
  private Topologies() {}

  /** Returns the topology before the first quorum. */
  public static Topology forming(Ensemble ensemble) {
    return new Topology(
        ensemble.voters(),
        0,
        servers(ensemble),
        false,
        0,
        Collections.emptySortedMap(),
        new Security(ensemble.tlsStage(), clientTls(ensemble), AuthStage.NONE, Set.of()),
        Topology.StoredData.UNKNOWN,
        PodDnsMode.POD_ADDRESS);
  }

  /** Returns the topology after the ensemble has formed. One voter may be unavailable. */
  public static Topology formed(Ensemble ensemble) {
    return new Topology(
        ensemble.voters(),
        ensemble.observers().replicas(),
        servers(ensemble),
        true,
        1,
        Collections.emptySortedMap(),
        new Security(ensemble.tlsStage(), clientTls(ensemble), saslStage(ensemble), Set.of())
            .with(
                Security.Flag.SERVER_CERTIFICATE,
                ensemble.tls().flatMap(TlsSettings::certificate).isPresent()),
        Topology.StoredData.UNKNOWN,
        PodDnsMode.POD_ADDRESS);
  }

  /** Returns the settings of pods that accept TLS from clients if their stage has TLS. */
  public static Security security(TlsStage tls, AuthStage auth) {
    return new Security(tls, ClientTls.impliedBy(tls), auth, Set.of());
  }

  private static ClientTls clientTls(Ensemble ensemble) {
    return ensemble.tls().isPresent() ? ClientTls.OPEN : ClientTls.NONE;
  }

  private static AuthStage saslStage(Ensemble ensemble) {
    return ensemble
        .auth()
        .sasl()
        .map(sasl ->
            new AuthStage(
                sasl.required() ? AuthStage.Sasl.REQUIRED : AuthStage.Sasl.ACCEPTED,
                sasl.mechanism(),
                AuthStage.PreviousCertificate.NONE,
                AuthStage.PreviousLogin.NONE))
        .orElse(AuthStage.NONE);
  }

  /** Returns a copy of the topology whose pods are at the given TLS stage. */
  public static Topology withTlsStage(TlsStage tls, Topology topology) {
    return new Topology(
        topology.voterReplicas(),
        topology.observerReplicas(),
        topology.servers(),
        topology.formed(),
        topology.maxUnavailable(),
        topology.addresses(),
        new Security(tls, ClientTls.impliedBy(tls), topology.auth(), topology.security().flags()),
        topology.data(),
        PodDnsMode.POD_ADDRESS);
  }

  /** Returns the server line of each voter. */
  public static List<ServerLine> servers(Ensemble ensemble) {
    return ensemble.voterIds().stream()
        .map(id -> ensemble.names().serverLine(id, Role.VOTER))
        .toList();
  }
}
