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
    Commands.registerCommand(new SessionsCommand());
    ServerMetrics.getMetrics()
        .getMetricsProvider()
        .getRootContext()
        .registerGauge("sasl_users_revision", Passwords::revision);
  }
}
