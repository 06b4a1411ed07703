package dev.quorate.model;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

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

  /**
   * Returns the port of an existing Service that leads to the plaintext client port, whatever its
   * own number is.
   */
  public static Optional<ServicePort> findClientPort(Service service) {
    var clientPort = Pattern.compile("2181|(tcp-|zk-)?client").asMatchPredicate();
    var ports = service.getSpec().getPorts();
    return Stream.of(
            ports.stream().filter(port -> port.getPort() == ServerLine.CLIENT_PORT),
            ports.stream()
                .filter(port ->
                    port.getTargetPort() != null
                        && clientPort.test(String.valueOf(port.getTargetPort().getValue()))),
            ports.stream().filter(port -> clientPort.test(String.valueOf(port.getName()))))
        .flatMap(candidates -> candidates)
        .findFirst();
  }
}
