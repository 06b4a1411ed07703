package dev.quorate.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;

/**
 * Two NameNodes with their failover controllers (ZKFC), a DataNode, and a client that writes files.
 */
record HdfsApplication(ApplicationHost host) implements StandbyApplication {
  @Override
  public void start() throws IOException {
    host.run("format");
    host.start("namenode 1", "namenode 2", "zkfc 1", "zkfc 2", "datanode", "client");
  }

  @Override
  public boolean isActive(int instance) {
    return host.run("state " + instance).contains("\"active\"");
  }

  @Override
  public boolean isStandby(int instance) throws IOException {
    return host.run("state " + instance).contains("\"standby\"")
        && host.countLogLines("to standby state", "zkfc " + instance) > 0;
  }

  @Override
  public long activations() throws IOException {
    return host.countLogLines(
        "Starting services required for active state", "namenode 1", "namenode 2");
  }

  @Override
  public void assertUndisturbed() throws IOException {
    assertThat(activations()).as("active NameNodes").isOne();
  }

  @Override
  public void kill(int instance) {
    // Without its ZKFC, only the expiry of the session can start the failover.
    host.kill("zkfc " + instance);
    host.kill("namenode " + instance);
  }

  @Override
  public List<String> storedWork() {
    return host.run("stored").lines().toList();
  }
}
