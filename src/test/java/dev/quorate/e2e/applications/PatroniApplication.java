package dev.quorate.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/**
 * Two PostgreSQL nodes under Patroni, with synchronous replication and a client that inserts rows.
 */
record PatroniApplication(ApplicationHost host) implements StandbyApplication {
  @Override
  public void start() throws IOException {
    host.start("node 1", "node 2", "client");
  }

  @Override
  public boolean isActive(int instance) {
    return host.run("http_status primary " + instance).equals("200");
  }

  @Override
  public boolean isStandby(int instance) {
    return host.run("http_status synchronous " + instance).equals("200");
  }

  @Override
  public long activations() throws IOException {
    return host.countLogLines("initialized a new cluster", "node 1", "node 2")
        + host.countLogLines("promoted self to leader", "node 1", "node 2");
  }

  @Override
  public void assertUndisturbed() throws IOException {
    assertThat(activations()).as("primaries").isOne();
    assertThat(host.countLogLines("Demoting self", "node 1", "node 2")).as("demotions").isZero();
  }

  @Override
  public void kill(int instance) {
    host.kill("node " + instance);
  }

  @Override
  public List<String> storedWork() {
    return host.run("stored").lines().toList();
  }
}
