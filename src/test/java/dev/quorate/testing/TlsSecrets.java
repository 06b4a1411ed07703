package dev.quorate.testing;

import dev.quorate.ensemble.state.LiveObject;
import dev.quorate.model.spec.Ensemble;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Fixtures for the TLS Secrets of the ensemble {@code zk}. */
public final class TlsSecrets {
  public static final String CA_SECRET = "zk-ca";
  public static final String MEMBER_SECRET = "zk-tls";
  public static final String CLIENT_SECRET = "zk-client-tls";

  public static final List<LiveObject> ALL =
      Stream.of(CA_SECRET, MEMBER_SECRET, CLIENT_SECRET).map(TlsSecrets::secret).toList();

  private TlsSecrets() {}

  /** Adds all TLS Secrets to the observed state. */
  public static ObservedStates addTo(ObservedStates states, Ensemble ensemble) {
    return addTo(states, ensemble, CA_SECRET, MEMBER_SECRET, CLIENT_SECRET);
  }

  /**
   * Adds the named TLS Secrets to the observed state. The member certificate is far from expiry.
   */
  public static ObservedStates addTo(ObservedStates states, Ensemble ensemble, String... names) {
    var present = List.of(names);
    if (present.contains(MEMBER_SECRET)) {
      var certificates = TlsFactsBuilder.of(ensemble);
      states.certificates(
          (present.contains(CA_SECRET) ? certificates : certificates.withoutCaSecret()).build());
    }
    present.forEach(name -> states.object(secret(name)));
    return states;
  }

  private static LiveObject secret(String name) {
    return new LiveObjectBuilder("Secret", name)
        .uid("uid of " + name)
        .resourceVersion("1")
        .controllerUid(Optional.of(Ensembles.UID))
        .controllerName(Optional.of("zk"))
        .build();
  }
}
