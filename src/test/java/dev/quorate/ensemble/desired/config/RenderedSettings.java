package dev.quorate.ensemble.desired.config;

import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.Topologies;
import java.util.Map;
import java.util.stream.Collectors;

/** Gives tests in other packages the zoo.cfg of a member that has reached its spec. */
public final class RenderedSettings {
  private RenderedSettings() {}

  public static Map<String, String> of(Ensemble ensemble) {
    var tls = ensemble.tls().isPresent() ? TlsStage.REQUIRED : TlsStage.PLAIN;
    var sasl =
        ensemble
            .auth()
            .sasl()
            .map(
                settings -> settings.required() ? AuthStage.Sasl.REQUIRED : AuthStage.Sasl.ACCEPTED)
            .orElse(AuthStage.Sasl.OFF);
    var auth =
        new AuthStage(sasl, "", AuthStage.PreviousCertificate.NONE, AuthStage.PreviousLogin.NONE);
    return ZooCfg.of(ensemble, Topologies.security(tls, auth))
        .lines()
        .map(line -> line.split("=", 2))
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
  }
}
