package dev.quorate.ensemble.diagnosis.client;

import dev.quorate.ensemble.state.ClientPod;
import java.util.Optional;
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
