package dev.quorate.ensemble.desired.config;

import dev.quorate.api.KerberosNames;
import dev.quorate.model.Jaas;
import dev.quorate.model.quorum.AuthStage;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.KerberosSettings;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The zoo.cfg keys and the JAAS section for an {@link AuthStage}. The start script adds the paths
 * of the files.
 */
public final class AuthConfig {
  private static final ZooKeeperVersion V3_9_6 = new ZooKeeperVersion(3, 9, 6);

  private AuthConfig() {}

  /** Returns the keys, which override those of {@link TlsConfig}. */
  static SortedMap<String, String> of(Ensemble ensemble, Security security) {
    var stage = security.auth();
    var keys = betweenServers(stage);
    if (!stage.servesSasl()) {
      return keys;
    }
    keys.put("authProvider.sasl", "dev.quorate.member.SaslProvider");
    keys.put("authProvider.digest", "dev.quorate.member.OperatorAdmission");
    ensemble
        .auth()
        .kerberos()
        .ifPresentOrElse(
            kerberos -> addKerberos(kerberos, keys),
            () -> addDigestMd5(ensemble, security.tls(), keys));
    // Adding sasl to the scheme of tls.clients: Required would admit plaintext again.
    if (stage.sasl() == AuthStage.Sasl.REQUIRED
        && !TlsConfig.rejectsPlaintext(ensemble, security)) {
      keys.put("enforce.auth.enabled", "true");
      keys.put("enforce.auth.schemes", security.clientTls().hasPort() ? "sasl,x509" : "sasl");
    }
    return keys;
  }

  private static void addKerberos(KerberosSettings kerberos, Map<String, String> keys) {
    keys.put(
        "kerberos.removeHostFromPrincipal",
        Boolean.toString(kerberos.names() == KerberosNames.SHORT));
    keys.put(
        "kerberos.removeRealmFromPrincipal",
        Boolean.toString(kerberos.names() != KerberosNames.FULL));
    keys.put("security.auth_to_local", kerberos.rulesText());
  }

  /**
   * FIPS mode disables DIGEST-MD5. Without that mode, older releases verify host names by reverse
   * DNS.
   */
  private static void addDigestMd5(Ensemble ensemble, TlsStage tls, Map<String, String> keys) {
    keys.put("fips-mode", "false");
    if (tls.usesTls() && ensemble.version().compareTo(V3_9_6) < 0) {
      keys.put(TlsConfig.HOSTNAME_VERIFICATION_KEY, "false");
    }
  }

  /**
   * Returns the keys with which a server can communicate with the servers of an adopted ensemble.
   */
  public static SortedMap<String, String> betweenServers(AuthStage stage) {
    var keys = new TreeMap<String, String>();
    if (stage.trustsPreviousCa()) {
      // The previous certificate may have an RSA key, and need not name the members.
      keys.put(
          "ssl.quorum.ciphersuites", TlsConfig.CIPHER_SUITES + "," + TlsConfig.RSA_CIPHER_SUITES);
      keys.put(TlsConfig.HOSTNAME_VERIFICATION_KEY, "false");
    }
    if (stage.acceptsPreviousLogin()) {
      keys.put("fips-mode", "false");
      keys.put(TlsConfig.HOSTNAME_VERIFICATION_KEY, "false");
      keys.put("quorum.auth.enableSasl", "true");
      keys.put(
          "quorum.auth.learnerRequireSasl",
          Boolean.toString(stage.login() != AuthStage.PreviousLogin.ACCEPTED));
      keys.put(
          "quorum.auth.serverRequireSasl",
          Boolean.toString(stage.login() == AuthStage.PreviousLogin.REQUIRED));
    }
    return keys;
  }

  /**
   * Returns the JAAS section for client logins. With {@code isInitiator=false}, a member never
   * contacts the KDC.
   */
  static String serverSection(Ensemble ensemble) {
    return ensemble
        .auth()
        .kerberos()
        .map(kerberos ->
            Jaas.section(
                "Server",
                Jaas.KERBEROS_MODULE,
                Map.of(
                    "principal",
                    kerberos.principal().toString(),
                    "keyTab",
                    "${quorate.keytab}",
                    "useKeyTab",
                    "true",
                    "storeKey",
                    "true",
                    "doNotPrompt",
                    "true",
                    "isInitiator",
                    "false")))
        .orElseGet(() -> Jaas.section("Server", Jaas.DIGEST_MODULE, Map.of()));
  }
}
