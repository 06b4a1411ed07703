package dev.quorate.operator;

import dev.quorate.ensemble.certificate.CertificateReloadProbe;
import dev.quorate.ensemble.observe.SessionsAtRiskCounter;
import dev.quorate.ensemble.observe.TlsReader;
import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.ClientTls;
import dev.quorate.zookeeper.fourletter.AdminServerClient;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Queries members for the certificates that they have loaded and for their plaintext sessions. The
 * operator uses the answers to decide when a certificate rotation or a switch to TLS can continue.
 *
 * @param timeout the timeout of each query
 * @param plaintextCounter reads the session count of members whose AdminServer listens only on the
 *     loopback interface
 */
record MemberTlsProbes(Duration timeout, SessionsAtRiskCounter plaintextCounter)
    implements TlsReader.TlsProbes {
  @Override
  public boolean hasLoadedCertificates(
      String address, ClientTls clientTls, Map<String, String> secretData) {
    var probe = new CertificateReloadProbe(timeout);
    return clientTls.hasPort()
        ? probe.hasReloaded(address, secretData)
        : probe.hasReloadedForMembers(address, secretData);
  }

  @Override
  public Probed<Integer> sessionsAtRisk(String address) {
    return switch (new AdminServerClient()
        .connectionsWithoutCertificate(address, AdminServerClient.PORT, timeout)) {
      case ParsedResponse.Report<?>(List<?> sessions) -> Probed.known(sessions.size());
      case ParsedResponse.Unreadable<?>(String reason) -> Probed.unknown(reason);
      default -> Probed.unknown("its admin server does not respond");
    };
  }

  @Override
  public Probed<Integer> sessionsAtRisk(String namespace, String pod) {
    return plaintextCounter.count(namespace, pod);
  }
}
