package dev.quorate.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.util.List;

/** Two Nimbus instances, a Supervisor, and a topology that stores the numbers of its spout. */
record StormApplication(ApplicationHost host) implements StandbyApplication {
  @Override
  public void start() throws IOException {
    host.run("configure");
    host.start("nimbus 1");
    Eventually.holds("Nimbus leads", () -> isActive(1));
    host.start("nimbus 2", "supervisor first 1");
    Eventually.holds("the second Nimbus has started", () -> isStandby(2));
    host.run("submit");
  }

  @Override
  public boolean isActive(int instance) throws IOException {
    return host.countLogLines("gained leadership", "nimbus " + instance)
        > host.countLogLines("lost leadership", "nimbus " + instance);
  }

  @Override
  public boolean isStandby(int instance) throws IOException {
    return !isActive(instance)
        && host.countLogLines("Queued up for leader lock", "nimbus " + instance) > 0;
  }

  @Override
  public long activations() throws IOException {
    return host.countLogLines("gained leadership", "nimbus 1", "nimbus 2");
  }

  @Override
  public void assertUndisturbed() throws IOException {
    assertThat(host.read("workers").lines()).as("worker processes").hasSize(1);
  }

  @Override
  public void kill(int instance) throws IOException {
    // The work continues only if the other Nimbus assigns it to the new Supervisor.
    host.kill("nimbus " + instance);
    host.kill("supervisor first 1");
    host.start("supervisor second " + (instance == 1 ? 2 : 1));
  }

  @Override
  public List<String> storedWork() throws IOException {
    return host.read("stored").lines().toList();
  }
}
