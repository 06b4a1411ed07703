package dev.quorate.ensemble.observe;

import dev.quorate.ensemble.state.PodFacts;
import dev.quorate.zookeeper.fourletter.AdminServerClient;
import dev.quorate.zookeeper.fourletter.ClientConnection;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Reads which client addresses have sessions on a member, so that the diagnosis can report clients
 * that did not reconnect. Queries the member's AdminServer, or parses the member's log if the
 * AdminServer listens only on the loopback interface.
 */
public record ClientSessionReader(MemberLogs logs, Duration timeout) {
  private static final Pattern SESSIONS_LINE =
      Pattern.compile("(?m)^quorate: sessions by address: (.*)$");
  private static final Pattern ENTRY = Pattern.compile("(?<!\\S)(\\S{2,60})=([0-9]{1,9})(?!\\S)");

  /** The number of sessions by client address; empty if the member does not report it. */
  public Optional<Map<String, Integer>> sessionsByAddress(String namespace, PodFacts pod) {
    return pod.has(PodFacts.Flag.ADMIN_ON_LOOPBACK)
        ? logs.tail(namespace, pod.name()).ifKnown().flatMap(ClientSessionReader::parseLog)
        : pod.ip().flatMap(this::queryAdminServer);
  }

  private Optional<Map<String, Integer>> queryAdminServer(String podIp) {
    return new AdminServerClient().connections(podIp, AdminServerClient.PORT, timeout)
            instanceof ParsedResponse.Report<List<ClientConnection>>(var connections)
        ? Optional.of(
            connections.stream()
                .collect(Collectors.toMap(ClientConnection::host, _ -> 1, Integer::sum)))
        : Optional.empty();
  }

  /** Parses the last log line that lists the sessions. */
  static Optional<Map<String, Integer>> parseLog(String log) {
    return SESSIONS_LINE
        .matcher(log)
        .results()
        .map(line -> line.group(1))
        .reduce((_, last) -> last)
        .filter(entries -> !entries.startsWith("more than"))
        .map(entries ->
            ENTRY
                .matcher(entries)
                .results()
                .collect(
                    Collectors.toMap(
                        entry -> entry.group(1),
                        entry -> Integer.parseInt(entry.group(2)),
                        Integer::sum)));
  }
}
