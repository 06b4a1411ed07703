package dev.quorate.ensemble.diagnosis.client;

import dev.quorate.ensemble.state.ClientPod;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A ZooKeeper client that did not reconnect with all its sessions after an interruption, such as an
 * election or a member's restart.
 *
 * @param usualSessions the number of its sessions before the interruption
 * @param currentSessions the number of its sessions now
 * @param pod the pod with this address, or empty for a client outside the pod network
 */
public record MissingClient(
    String address, int usualSessions, int currentSessions, Optional<ClientPod> pod) {

  private static final Pattern DESCRIPTION =
      Pattern.compile("([^\\s(]+)(?: \\(pod [^)]*\\))?: \\d+ of \\d+ session");

  /** Returns the addresses of the clients whose descriptions are in the message. */
  public static List<String> addressesIn(String message) {
    return DESCRIPTION.matcher(message).results().map(found -> found.group(1)).toList();
  }

  /** Returns, for example, {@code 10.0.3.7 (pod shop/orders-0, user orders): 0 of 2 sessions}. */
  public String describe() {
    return "%s%s: %d of %d %s"
        .formatted(
            address,
            pod.map(MissingClient::describe).orElse(""),
            currentSessions,
            usualSessions,
            usualSessions == 1 ? "session" : "sessions");
  }

  private static String describe(ClientPod pod) {
    return " (pod %s%s)"
        .formatted(
            pod.name(),
            pod.users().stream().map(user -> ", user " + user).collect(Collectors.joining()));
  }
}
