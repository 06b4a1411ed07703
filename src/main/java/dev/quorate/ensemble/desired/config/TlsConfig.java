package dev.quorate.ensemble.desired.config;

import dev.quorate.api.TlsMetrics;
import dev.quorate.model.quorum.ServerLine;
import dev.quorate.model.quorum.ServerPort;
import dev.quorate.model.quorum.TlsStage;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.model.spec.TlsSettings;
import dev.quorate.model.spec.ZooKeeperVersion;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The zoo.cfg keys for a {@link TlsStage}, which is one step of the switch between plaintext and
 * TLS. Settings whose defaults differ between ZooKeeper versions are always written, because an
 * upgrade could otherwise lock clients out. The start script adds the paths of the certificates.
 */
public final class TlsConfig {
  /**
   * The protocols, and below the cipher suites, that servers and clients of all supported versions
   * share.
   */
  private static final String PROTOCOLS = "TLSv1.3,TLSv1.2";

  static final String CIPHER_SUITES =
      String.join(
          ",",
          "TLS_AES_256_GCM_SHA384",
          "TLS_AES_128_GCM_SHA256",
          "TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384",
          "TLS_ECDHE_ECDSA_WITH_AES_128_GCM_SHA256");

  static final String CLIENT_CIPHER_SUITES_KEY = "ssl.ciphersuites";

  /** Needed for user-provided certificates with RSA keys. */
  static final String RSA_CIPHER_SUITES =
      String.join(
          ",", "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384", "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");

  /**
   * A connecting member is identified by its IP address, which no certificate contains. ZooKeeper
   * 3.8 has only one switch for verifying both clients and servers.
   */
  static final String CLIENT_HOSTNAME_VERIFICATION_KEY = "ssl.quorum.clientHostnameVerification";

  static final String HOSTNAME_VERIFICATION_KEY = "ssl.quorum.hostnameVerification";

  /**
   * The first version of each release series in which members verify host names even in FIPS mode.
   */
  private static final List<ZooKeeperVersion> FIRST_VERIFYING_VERSIONS =
      List.of(new ZooKeeperVersion(3, 8, 7), new ZooKeeperVersion(3, 9, 6));

  private static final ZooKeeperVersion V3_9 = new ZooKeeperVersion(3, 9, 0);

  private TlsConfig() {}

  static boolean verifiesHostnames(ZooKeeperVersion version) {
    return FIRST_VERIFYING_VERSIONS.stream()
        .filter(first -> first.releaseSeries().equals(version.releaseSeries()))
        .findFirst()
        .map(first -> version.compareTo(first) >= 0)
        .orElse(version.compareTo(V3_9) > 0);
  }

  /** Returns whether servers close plaintext sessions. */
  public static boolean rejectsPlaintext(Ensemble ensemble, Security security) {
    return security.tls() == TlsStage.REQUIRED
        && !security.has(Security.Flag.CLIENT_TLS_INCOMPLETE)
        && ensemble.tls().filter(TlsSettings::required).isPresent();
  }

  /** Returns whether metrics are served only over TLS. */
  public static boolean isMetricsTlsOnly(Ensemble ensemble, TlsStage stage) {
    return stage.usesTls()
        && ensemble
            .tls()
            .filter(tlsSettings -> tlsSettings.metrics() == TlsMetrics.REQUIRED)
            .isPresent();
  }

  public static SortedMap<String, String> of(Ensemble ensemble, Security security) {
    var keys = new TreeMap<String, String>();
    if (!security.tls().usesTls()) {
      return keys;
    }
    addQuorumPorts(security.tls(), keys);
    if (security.clientTls().hasPort()) {
      addClientPorts(ensemble, security, keys);
    } else {
      // All members share one certificate, so its names prove nothing that its CA does not.
      keys.put(HOSTNAME_VERIFICATION_KEY, "false");
    }
    return keys;
  }

  private static void addQuorumPorts(TlsStage stage, SortedMap<String, String> keys) {
    keys.put("sslQuorumReloadCertFiles", "true");
    keys.put("portUnification", Boolean.toString(stage != TlsStage.REQUIRED));
    keys.put("sslQuorum", Boolean.toString(stage != TlsStage.ACCEPTING));
    // Closing a TLS connection can block, which would block the server.
    keys.put("leader.closeSocketAsync", "true");
    keys.put("learner.closeSocketAsync", "true");
    keys.put(CLIENT_HOSTNAME_VERIFICATION_KEY, "false");
    keys.put("ssl.quorum.enabledProtocols", PROTOCOLS);
    keys.put("ssl.quorum.ciphersuites", CIPHER_SUITES);
  }

  private static void addClientPorts(
      Ensemble ensemble, Security security, SortedMap<String, String> keys) {
    keys.put("serverCnxnFactory", "org.apache.zookeeper.server.NettyServerCnxnFactory");
    keys.put("secureClientPort", Integer.toString(ServerLine.TLS_CLIENT_PORT));
    keys.put("client.portUnification", "true");
    // Without this provider, a client that presents a certificate on the unified port is rejected.
    keys.put("authProvider.x509", "org.apache.zookeeper.server.auth.X509AuthenticationProvider");
    keys.put("ssl.clientAuth", "want");
    keys.put("client.certReload", "true");
    // The dedicated member CA decides which peers are members. Hostname verification would need
    // reverse DNS.
    keys.put("fips-mode", "true");
    if (ensemble.version().compareTo(V3_9) < 0) {
      keys.put(HOSTNAME_VERIFICATION_KEY, "false");
    }
    keys.put("ssl.enabledProtocols", PROTOCOLS);
    keys.put(CLIENT_CIPHER_SUITES_KEY, CIPHER_SUITES + "," + RSA_CIPHER_SUITES);
    if (rejectsPlaintext(ensemble, security)) {
      keys.put("enforce.auth.enabled", "true");
      // The digest scheme is not listed, because its provider accepts any user name and password.
      keys.put("enforce.auth.schemes", "x509");
    }
    ensemble
        .tls()
        .map(TlsSettings::metrics)
        .ifPresent(metricsMode -> addMetrics(metricsMode, keys));
  }

  /**
   * HTTP and HTTPS must share one port. With two different ports, servers open only the HTTPS port.
   */
  private static void addMetrics(TlsMetrics metricsMode, SortedMap<String, String> keys) {
    if (metricsMode == TlsMetrics.PLAINTEXT) {
      return;
    }
    keys.put("metricsProvider.httpsPort", Integer.toString(ServerPort.METRICS));
    if (metricsMode == TlsMetrics.REQUIRED) {
      keys.put("metricsProvider.httpPort", "-1");
    }
    keys.put("metricsProvider.ssl.enabledProtocols", PROTOCOLS);
    // Metrics need no client certificate, because that certificate would also give the scraper
    // access to the data.
    keys.put("metricsProvider.ssl.need.client.auth", "false");
    keys.put("metricsProvider.ssl.want.client.auth", "false");
  }
}
