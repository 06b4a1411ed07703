package dev.quorate.model.quorum;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * One server entry of ZooKeeper's dynamic configuration: {@code
 * server.<id>=<host>:<quorum>:<election>:<role>;<clientHost>:<clientPort>;<clientHost>:<secureClientPort>}
 * (see the ZooKeeper Dynamic Reconfiguration guide). Only ZooKeeper 3.10 and later can parse the
 * last part.
 *
 * @param client the plaintext client address; empty if there is none or if the server's static
 *     configuration defines it
 * @param secureClient the TLS client address, if the line has one
 */
public record ServerLine(
    MemberId id,
    String host,
    int quorumPort,
    int electionPort,
    Role role,
    Optional<ClientPort> client,
    Optional<ClientPort> secureClient) {

  public static final int QUORUM_PORT = 2888;
  public static final int ELECTION_PORT = 3888;
  public static final int CLIENT_PORT = 2181;

  /** The TLS-only client port. The operator never writes it into a server line. */
  public static final int TLS_CLIENT_PORT = 2281;

  private static final String WILDCARD = "0.0.0.0";

  /** The wildcard addresses in the forms that ZooKeeper writes. */
  private static final Set<String> WILDCARD_ADDRESSES = Set.of(WILDCARD, "::", "0:0:0:0:0:0:0:0");

  private static final Pattern LINE =
      Pattern.compile(
          "server\\.(\\d{1,3})=(\\[[^]]+]|[^:;\\[]+):(\\d{1,5}):(\\d{1,5})(?::(participant|observer))?"
              + "(?:;([^;]+)(?:;([^;]+))?|;;([^;]+)|;)?");

  /** A client port and the address that the server binds it to. */
  public record ClientPort(String host, int number) {
    private static final Pattern PORT = Pattern.compile("(?:(\\[[^]]+]|[^:;\\[]+):)?(\\d{1,5})");

    /** Parses {@code port} or {@code host:port}. Returns empty for any other text. */
    public static Optional<ClientPort> parse(String text) {
      var matcher = PORT.matcher(text);
      return matcher.matches()
          ? Optional.of(
              new ClientPort(
                  matcher.group(1) == null ? WILDCARD : withoutBrackets(matcher.group(1)),
                  Integer.parseInt(matcher.group(2))))
          : Optional.empty();
    }

    /** Returns {@code host:port} as used in a connection string. */
    public String address() {
      return HostName.withPort(host, number);
    }
  }

  /** Creates a line with only a plaintext client address, the format before ZooKeeper 3.10. */
  public ServerLine(
      MemberId id,
      String host,
      int quorumPort,
      int electionPort,
      Role role,
      String clientHost,
      int clientPort) {
    this(
        id,
        host,
        quorumPort,
        electionPort,
        role,
        Optional.of(new ClientPort(clientHost, clientPort)),
        Optional.empty());
  }

  /** Creates the line of an operator-managed member, which uses the same DNS name for all ports. */
  public static ServerLine of(MemberId id, String host, Role role) {
    return new ServerLine(id, host, QUORUM_PORT, ELECTION_PORT, role, host, CLIENT_PORT);
  }

  /** Parses a server line. Returns empty if the text is not valid. */
  public static Optional<ServerLine> parse(String text) {
    var matcher = LINE.matcher(text.strip());
    if (!matcher.matches()) {
      return Optional.empty();
    }
    int id = Integer.parseInt(matcher.group(1));
    var clients = Optional.ofNullable(matcher.group(6));
    var secureClients =
        Optional.ofNullable(matcher.group(7)).or(() -> Optional.ofNullable(matcher.group(8)));
    var client = clients.flatMap(ClientPort::parse);
    var secureClient = secureClients.flatMap(ClientPort::parse);
    if (id < MemberId.MIN_VALUE
        || id > MemberId.MAX_VALUE
        || clients.isPresent() != client.isPresent()
        || secureClients.isPresent() != secureClient.isPresent()) {
      return Optional.empty();
    }
    return Optional.of(
        new ServerLine(
            new MemberId(id),
            withoutBrackets(matcher.group(2)),
            Integer.parseInt(matcher.group(3)),
            Integer.parseInt(matcher.group(4)),
            "observer".equals(matcher.group(5)) ? Role.OBSERVER : Role.VOTER,
            client,
            secureClient));
  }

  private static String withoutBrackets(String host) {
    return host.startsWith("[") ? host.substring(1, host.length() - 1) : host;
  }

  /**
   * Returns the address for plaintext connections. A wildcard bind address is replaced with the
   * server's host name.
   */
  public Optional<ClientPort> plaintextEndpoint() {
    return client.map(port ->
        WILDCARD_ADDRESSES.contains(port.host()) ? new ClientPort(host, port.number()) : port);
  }

  public ServerLine withHost(String newHost) {
    return new ServerLine(id, newHost, quorumPort, electionPort, role, client, secureClient);
  }

  /**
   * Returns whether the line has no client port, which means that the server's static configuration
   * defines the ports.
   */
  public boolean lacksClientPorts() {
    return client.isEmpty() && secureClient.isEmpty();
  }

  public ServerLine withoutClientPorts() {
    return new ServerLine(
        id, host, quorumPort, electionPort, role, Optional.empty(), Optional.empty());
  }

  /** Returns a copy that accepts clients on the default port of all addresses. */
  public ServerLine withWildcardClientAddress() {
    return new ServerLine(id, host, quorumPort, electionPort, role, WILDCARD, CLIENT_PORT);
  }

  /** Renders the line as ZooKeeper writes it, without a line break. */
  public String render() {
    return renderServerPart()
        + (lacksClientPorts() ? "" : ";")
        + client.map(ClientPort::address).orElse("")
        + secureClient.map(port -> ";" + port.address()).orElse("");
  }

  /**
   * Renders the line for a server that has not yet received the configuration from its peers. The
   * format has only one client port, so that versions before 3.10 can parse it. The start script
   * finds the role by the semicolon that follows it.
   */
  public String renderForJoiners() {
    return renderServerPart()
        + ";"
        + client.or(() -> secureClient).map(ClientPort::address).orElse("");
  }

  private String renderServerPart() {
    return "server.%d=%s:%d:%d:%s"
        .formatted(
            id.value(), HostName.bracketIfIpv6(host), quorumPort, electionPort, role.keyword());
  }

  /** Returns the IDs of the voters among the servers, in the same order. */
  public static List<MemberId> voterIds(List<ServerLine> servers) {
    return servers.stream()
        .filter(server -> server.role == Role.VOTER)
        .map(ServerLine::id)
        .toList();
  }
}
