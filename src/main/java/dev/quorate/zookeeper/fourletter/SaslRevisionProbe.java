package dev.quorate.zookeeper.fourletter;

import dev.quorate.model.quorum.ServerLine;
import java.net.URI;
import java.time.Duration;
import java.util.OptionalLong;

/**
 * Queries which revision of the Secret with the SASL logins a member has. Trying a login instead
 * would count as a failed authentication.
 */
public record SaslRevisionProbe(Duration timeout) {
  /**
   * Returns empty if the member does not answer.
   *
   * @param server the plaintext or TLS client port, as {@code host:port}
   */
  public OptionalLong read(String server) {
    var address = URI.create("//" + server);
    var client = new FourLetterClient(timeout);
    var response =
        (address.getPort() == ServerLine.TLS_CLIENT_PORT ? client.overTls() : client)
            .send(address.getHost(), address.getPort(), FourLetterCommand.MNTR, timeout);
    return MntrReport.read(response) instanceof ParsedResponse.Report<MntrReport>(MntrReport report)
        ? report.value("sasl_users_revision").stream()
            .mapToLong(revision -> (long) revision)
            .findFirst()
        : OptionalLong.empty();
  }
}
