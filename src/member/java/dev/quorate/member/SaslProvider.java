package dev.quorate.member;

import java.security.Security;
import org.apache.zookeeper.server.ServerMetrics;
import org.apache.zookeeper.server.admin.Commands;
import org.apache.zookeeper.server.auth.SASLAuthenticationProvider;

/**
 * ZooKeeper's SASL provider. The server creates it before it accepts clients, so it also installs
 * the rest of the extension.
 */
public final class SaslProvider extends SASLAuthenticationProvider {
  static {
    Security.insertProviderAt(new DigestMd5Provider(), 1);
    Security.insertProviderAt(new KerberosProvider(), 1);
    // The operator can only see an increase of a counter that exists before the first failure.
    LoginFailures.counter().add(0);
    Commands.registerCommand(new SessionsCommand());
    ServerMetrics.getMetrics()
        .getMetricsProvider()
        .getRootContext()
        .registerGauge("sasl_users_revision", Passwords::revision);
  }

  /** ZooKeeper lets the name {@code super} pass every ACL, and a KDC can issue that name. */
  @Override
  public boolean matches(String id, String aclExpression) {
    return id.equals(aclExpression);
  }
}
