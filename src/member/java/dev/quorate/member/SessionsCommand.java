package dev.quorate.member;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zookeeper.server.ServerCnxn;
import org.apache.zookeeper.server.ZooKeeperServer;
import org.apache.zookeeper.server.admin.CommandResponse;
import org.apache.zookeeper.server.admin.GetCommand;

/**
 * The AdminServer command {@code sasl_sessions}, which reports the clients with and without a
 * login. No command of ZooKeeper does.
 */
final class SessionsCommand extends GetCommand {
  private static final int MAX_ADDRESSES = 10;

  SessionsCommand() {
    super(List.of("sasl_sessions"));
  }

  @Override
  public CommandResponse runGet(ZooKeeperServer server, Map<String, String> arguments) {
    List<ServerCnxn> sessions = new ArrayList<>();
    Stream.of(server.getServerCnxnFactory(), server.getSecureServerCnxnFactory())
        .filter(Objects::nonNull)
        .forEach(factory -> factory.getConnections().forEach(sessions::add));
    sessions.removeIf(session ->
        session.getSessionId() == 0 || session.getAuthInfo().contains(OperatorAdmission.ADMITTED));
    var response = initializeResponse();
    response.put("with_login", describe(sessions, session -> has(session, "sasl")));
    response.put(
        "without_login",
        describe(sessions, session -> !has(session, "sasl") && !has(session, "x509")));
    return response;
  }

  private static boolean has(ServerCnxn session, String scheme) {
    return session.getAuthInfo().stream().anyMatch(id -> id.getScheme().equals(scheme));
  }

  /** Returns the number of sessions and some of their addresses. */
  private static String describe(List<ServerCnxn> sessions, Predicate<ServerCnxn> filter) {
    var addresses =
        sessions.stream()
            .filter(filter)
            .map(ServerCnxn::getRemoteSocketAddress)
            .filter(Objects::nonNull)
            .map(address -> address.getAddress().getHostAddress())
            .sorted()
            .collect(Collectors.toList());
    return addresses.size()
        + addresses.stream()
            .distinct()
            .limit(MAX_ADDRESSES)
            .collect(Collectors.joining(" ", " [", "]"));
  }
}
