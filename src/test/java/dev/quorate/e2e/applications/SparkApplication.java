package dev.quorate.e2e.applications;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.util.List;

/** Two standalone Spark masters, a worker, and a driver that runs one job after another. */
record SparkApplication(ApplicationHost host) implements StandbyApplication {
  @Override
  public void start() throws IOException {
    host.start("master 1", "master 2");
    Eventually.holds("a master leads", () -> activations() > 0);
    host.start("worker", "driver");
  }

  @Override
  public boolean isActive(int instance) {
    // An active master has recovered the worker and the application.
    return host.run("state " + instance).equals("ALIVE workers=1 applications=1");
  }

  @Override
  public boolean isStandby(int instance) {
    return host.run("state " + instance).startsWith("STANDBY");
  }

  @Override
  public long activations() throws IOException {
    return host.countLogLines("I have been elected leader", "master 1", "master 2");
  }

  @Override
  public void assertUndisturbed() throws IOException {
    assertThat(host.countLogLines("Asked to launch executor", "worker")).as("executors").isOne();
  }

  @Override
  public void kill(int instance) {
    host.kill("master " + instance);
  }

  @Override
  public List<String> storedWork() {
    return host.run("stored").lines().toList();
  }
}
