package dev.quorate.member;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.function.BiFunction;
import javax.security.sasl.SaslException;
import javax.security.sasl.SaslServer;
import org.apache.zookeeper.metrics.Counter;
import org.apache.zookeeper.server.ServerMetrics;

/** Counts failed SASL logins, which none of ZooKeeper's own metrics includes. */
final class LoginFailures {
  private LoginFailures() {}

  /** Returns the counter, which the first call creates. */
  static Counter counter() {
    return ServerMetrics.getMetrics()
        .getMetricsProvider()
        .getRootContext()
        .getCounter("sasl_login_failures");
  }

  /**
   * Returns a server that behaves like the given one, and counts its failures.
   *
   * @param explanation returns the exception that ZooKeeper logs, given the client's response and
   *     the original exception
   */
  static SaslServer counting(
      SaslServer server, BiFunction<byte[], SaslException, SaslException> explanation) {
    return (SaslServer)
        Proxy.newProxyInstance(
            LoginFailures.class.getClassLoader(),
            new Class<?>[] {SaslServer.class},
            (proxy, method, arguments) -> {
              try {
                return method.invoke(server, arguments);
              } catch (InvocationTargetException e) {
                if (method.getName().equals("evaluateResponse")
                    && e.getCause() instanceof SaslException) {
                  counter().add(1);
                  throw explanation.apply((byte[]) arguments[0], (SaslException) e.getCause());
                }
                throw e.getCause();
              }
            });
  }
}
