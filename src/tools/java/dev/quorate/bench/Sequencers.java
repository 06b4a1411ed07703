package dev.quorate.bench;

import dev.quorate.scenario.load.Sequencer;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** So many clients with the same connection string that one of them has bad luck. */
final class Sequencers implements AutoCloseable {
  private static final int CLIENTS = 6;

  private final List<Sequencer> clients = new ArrayList<>();

  Sequencers(List<String> hosts) throws IOException {
    for (int i = 0; i < CLIENTS; i++) {
      clients.add(new Sequencer(hosts));
    }
    clients.forEach(Sequencer::awaitNumber);
  }

  /** Of any of them; a pause that goes on is waited for. */
  Duration longestPause(Instant since) {
    clients.forEach(Sequencer::awaitNumber);
    return Collections.max(clients.stream().map(client -> client.longestPause(since)).toList());
  }

  /** Fails when a session was lost. */
  void settle() throws Exception {
    for (var client : clients) {
      client.settle();
    }
  }

  @Override
  public void close() {
    clients.forEach(Sequencer::close);
  }
}
