package dev.quorate.member;

import java.security.GeneralSecurityException;
import java.security.Provider;
import java.security.Security;
import java.util.Map;
import javax.security.auth.callback.CallbackHandler;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import javax.security.sasl.SaslServerFactory;

/**
 * Counts and explains failed Kerberos logins. The JDK alone decides whether a login succeeds, but
 * it reports "Checksum failed" for both a wrong principal and a missing key version.
 */
public final class KerberosProvider extends Provider implements SaslServerFactory {
  private static final String MECHANISM = "GSSAPI";

  public KerberosProvider() {
    super("QuorateKerberos", "1", "The JDK's GSSAPI, with explanations of failed logins");
    put("SaslServerFactory." + MECHANISM, KerberosProvider.class.getName());
  }

  @Override
  public SaslServer createSaslServer(
      String mechanism,
      String protocol,
      String serverName,
      Map<String, ?> properties,
      CallbackHandler handler)
      throws SaslException {
    var server =
        jdkFactory().createSaslServer(mechanism, protocol, serverName, properties, handler);
    return server == null
        ? null
        : LoginFailures.counting(
            server, (token, failure) -> explain(protocol + "/" + serverName, token, failure));
  }

  private static SaslServerFactory jdkFactory() throws SaslException {
    var jdk = Security.getProvider("JdkSASL");
    if (jdk == null) {
      throw new SaslException("this Java runtime lacks the module jdk.security.jgss");
    }
    try {
      return (SaslServerFactory) jdk.getService("SaslServerFactory", MECHANISM).newInstance(null);
    } catch (GeneralSecurityException e) {
      throw new SaslException("this Java runtime has no GSSAPI", e);
    }
  }

  /** The operator searches the log for the beginnings of these messages. */
  private static SaslException explain(String ownName, byte[] token, SaslException failure) {
    if (!String.valueOf(failure.getCause()).matches("(?s).*(Checksum failed|Cannot find key).*")) {
      return failure;
    }
    return ServiceTicket.inToken(token)
        .map(ticket ->
            ticket.isFor(ownName)
                ? "the keytab lacks the key of the ticket for " + ticket
                : "the ticket is for a different principal: " + ticket)
        .map(message -> new SaslException(message, failure))
        .orElse(failure);
  }

  @Override
  public String[] getMechanismNames(Map<String, ?> properties) {
    return new String[] {MECHANISM};
  }
}
