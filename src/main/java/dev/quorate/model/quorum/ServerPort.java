package dev.quorate.model.quorum;

import java.util.List;

/**
 * A named port of a ZooKeeper member, with constants for all ports. The numbers are fixed, because
 * every stored configuration contains them.
 */
public record ServerPort(String name, int number) {
  public static final int ADMIN = 8080;
  public static final int METRICS = 7000;

  /**
   * Server-side apply identifies a port by number and protocol, so the protocol must be explicit.
   */
  public static final String PROTOCOL = "TCP";

  public static final ServerPort CLIENT = new ServerPort("client", ServerLine.CLIENT_PORT);

  /** Exists only if TLS is enabled. */
  public static final ServerPort TLS_CLIENT =
      new ServerPort("client-tls", ServerLine.TLS_CLIENT_PORT);

  public static final ServerPort QUORUM = new ServerPort("quorum", ServerLine.QUORUM_PORT);
  public static final ServerPort ELECTION = new ServerPort("election", ServerLine.ELECTION_PORT);

  public static final List<ServerPort> ALL =
      List.of(
          CLIENT,
          QUORUM,
          ELECTION,
          new ServerPort("admin", ADMIN),
          new ServerPort("metrics", METRICS));

  /**
   * The metrics port of a pod that serves metrics only over TLS. The name tells monitors which
   * scheme to use for each pod, also during a rolling restart.
   */
  public static final ServerPort TLS_METRICS = new ServerPort("metrics-tls", METRICS);
}
