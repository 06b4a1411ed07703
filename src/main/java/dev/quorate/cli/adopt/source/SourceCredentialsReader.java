package dev.quorate.cli.adopt.source;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.migration.carryover.ServerSettings;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;

/** Reads the credentials of all source servers, and verifies that members can use one copy. */
final class SourceCredentialsReader {
  private SourceCredentialsReader() {}

  /** A running server of the source. */
  record Server(String pod, Probed<ServerSettings> settings, ServerFiles files) {}

  /**
   * Reads the servers, of which there is at least one.
   *
   * @param tryLogin returns whether a server accepts a login with a password
   */
  static SourceCredentials read(
      List<Server> servers, BiFunction<String, String, Probed<Boolean>> tryLogin) {
    try {
      var first = read(servers.getFirst());
      for (var server : servers.subList(1, servers.size())) {
        var difference = first.findDifference(read(server));
        if (difference.isPresent()) {
          throw new GeneralSecurityException(
              "%s and %s have different %s, but all members get the same. Give all source servers the same ones first."
                  .formatted(servers.getFirst().pod(), server.pod(), difference.get()));
        }
      }
      var problems = tryLogins(first.passwords().orElseGet(TreeMap::new), tryLogin);
      return problems.isEmpty() ? first : SourceCredentials.unusable(problems);
    } catch (GeneralSecurityException e) {
      return SourceCredentials.unusable(List.of(e.getMessage()));
    }
  }

  private static SourceCredentials read(Server server) throws GeneralSecurityException {
    if (server.settings() instanceof Probed.Unknown<?>(String reason)) {
      throw new GeneralSecurityException(
          ("The source uses SASL or TLS, and the settings of %s could not be read with exec (%s). Run the command with permission"
                  + " for pods/exec, while all servers are running.")
              .formatted(server.pod(), reason));
    }
    var settings = server.settings().ifKnown().orElseThrow();
    var stores = new ServerStores(settings, server.files());
    var logins = new ServerLogins(settings, server.files());
    return new SourceCredentials(
        stores.serverCertificate(),
        stores.clientCas(),
        stores.memberCertificate(),
        logins.memberLogin(),
        logins.passwords(),
        logins.kerberos(),
        List.of());
  }

  /** A server keeps the passwords with which it has started, also when the file changes. */
  private static List<String> tryLogins(
      SortedMap<String, String> passwords, BiFunction<String, String, Probed<Boolean>> tryLogin) {
    List<String> problems = new ArrayList<>();
    for (String login : passwords.keySet()) {
      var accepted = tryLogin.apply(login, passwords.get(login));
      if (accepted instanceof Probed.Unknown<?>(String reason)) {
        problems.add(
            "The login \"%s\" could not be tried at the source: %s. Run the command again when all servers are serving."
                .formatted(login, reason));
      } else if (accepted.equals(Probed.known(false))) {
        problems.add(
            ("The source rejects the login \"%s\" with the password in its JAAS file. Either the file has changed since the servers"
                    + " started, or they run in FIPS mode. Restore the password that clients use, or restart the servers.")
                .formatted(login));
      }
    }
    return problems;
  }
}
