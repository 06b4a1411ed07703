package org.apache.zookeeper.server;

import io.netty.bootstrap.ServerBootstrap;
import io.netty.handler.ssl.SslHandler;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.zookeeper.data.Id;

/**
 * The connection factory of members with TLS. It reports how each client uses TLS, and opens the
 * TLS port of an adopted ensemble. It is in ZooKeeper's package because the constructor of its
 * superclass is not public.
 */
public final class QuorateCnxnFactory extends NettyServerCnxnFactory {
  /** Clients of both TLS ports get the same handlers, limits and list of connections. */
  @Override
  public void start() {
    super.start();
    var port = System.getenv("QUORATE_SECOND_TLS_PORT");
    if (secure && port != null) {
      bootstrap()
          .bind(new InetSocketAddress(getLocalAddress().getAddress(), Integer.parseInt(port)))
          .syncUninterruptibly();
    }
  }

  private ServerBootstrap bootstrap() {
    try {
      var field = NettyServerCnxnFactory.class.getDeclaredField("bootstrap");
      field.setAccessible(true);
      return (ServerBootstrap) field.get(this);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(
          "this ZooKeeper version cannot open the port of spec.adopt.tlsClientPort", e);
    }
  }

  /**
   * Adds the field {@code tls} to each session in the AdminServer's list: {@code none}, {@code
   * anonymous}, or the subject of the client's certificate.
   */
  @Override
  public Iterable<Map<String, Object>> getAllConnectionInfo(boolean brief) {
    List<Map<String, Object>> all = new ArrayList<>();
    for (var connection : getConnections()) {
      // The session id is read first, so that every listed session has the field.
      var info = connection.getConnectionInfo(brief);
      if (connection.getSessionId() != 0) {
        info.put("tls", describeTls((NettyServerCnxn) connection));
      }
      all.add(info);
    }
    return all;
  }

  private static String describeTls(NettyServerCnxn connection) {
    return connection.getAuthInfo().stream()
        .filter(id -> id.getScheme().equals("x509"))
        .map(Id::getId)
        .findFirst()
        .orElse(
            connection.getChannel().pipeline().get(SslHandler.class) == null
                ? "none"
                : "anonymous");
  }
}
