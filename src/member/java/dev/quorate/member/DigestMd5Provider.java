package dev.quorate.member;

import java.security.Provider;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import javax.security.sasl.SaslServerFactory;

/**
 * Makes the server use {@link DigestMd5Server} for clients. ZooKeeper itself reads the passwords
 * only when it starts.
 */
public final class DigestMd5Provider extends Provider implements SaslServerFactory {
  static final String MECHANISM = "DIGEST-MD5";

  public DigestMd5Provider() {
    super("Quorate", "1", "DIGEST-MD5 with passwords from a Secret");
    put("SaslServerFactory." + MECHANISM, DigestMd5Provider.class.getName());
  }

  /** Returns null for logins between servers, which leaves them to the JDK. */
  @Override
  public SaslServer createSaslServer(
      String mechanism,
      String protocol,
      String serverName,
      Map<String, ?> properties,
      CallbackHandler unused)
      throws SaslException {
    return protocol.equals("zookeeper")
        ? LoginFailures.counting(
            new DigestMd5Server(protocol, serverName), (token, failure) -> failure)
        : null;
  }

  @Override
  public String[] getMechanismNames(Map<String, ?> properties) {
    return new String[] {MECHANISM};
  }
}
