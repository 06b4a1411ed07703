package dev.quorate.cli;

import java.security.GeneralSecurityException;
import java.security.KeyPairGenerator;
import javax.net.ssl.SSLContext;

/**
 * Initializes TLS on a second core, while the main thread reads the arguments and the kubeconfig.
 */
final class WarmUp {
  private WarmUp() {}

  static void start() {
    Thread.ofPlatform().daemon().start(WarmUp::initializeTls);
  }

  private static void initializeTls() {
    try {
      // The JDK keeps the certificates of its trust store, and a table that each handshake needs
      // for its P-256 key.
      SSLContext.getInstance("TLS").init(null, null, null);
      var generator = KeyPairGenerator.getInstance("EC");
      generator.initialize(256);
      generator.generateKeyPair();
    } catch (GeneralSecurityException _) {
      // A command that needs TLS reports the problem.
    }
  }
}
