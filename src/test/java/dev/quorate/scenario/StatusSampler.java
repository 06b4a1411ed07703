package dev.quorate.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.MemberModes;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Samples the real state of the servers and the status five times per second, so that tests can
 * compare them.
 */
public final class StatusSampler implements AutoCloseable {
  private static final Duration PERIOD = Duration.ofMillis(200);

  private final RunningCluster cluster;
  private final LiveMembers liveMembers;
  private final String ensemble;
  private final List<StatusSample> samples = new ArrayList<>();
  private final Thread thread;
  private volatile boolean stopped;

  private StatusSampler(RunningCluster cluster, String ensemble) {
    this.cluster = cluster;
    this.liveMembers = cluster.liveMembers(ensemble);
    this.ensemble = ensemble;
    this.thread = Thread.ofVirtual().name("witness").start(this::sampleUntilStopped);
  }

  public static StatusSampler of(RunningCluster cluster, String ensemble) {
    return new StatusSampler(cluster, ensemble);
  }

  private void sampleUntilStopped() {
    while (!stopped) {
      takeSample();
      try {
        Thread.sleep(PERIOD);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return;
      }
    }
  }

  /** Discards a sample in which a server timed out, because it proves nothing. */
  private void takeSample() {
    SortedMap<String, String> modes = new TreeMap<>();
    var addresses = liveMembers.addresses();
    addresses.forEach((pod, address) ->
        MemberModes.modeUnlessTimedOut(address).ifPresent(mode -> modes.put(pod, mode)));
    int unsyncedVoters = liveMembers.unsyncedVoters();
    boolean ready = liveMembers.podsAreReady();
    int reconciles = cluster.operatorMetrics().successfulReconciles();
    if (modes.keySet().equals(addresses.keySet())) {
      cluster
          .user()
          .status(ensemble)
          .ifPresent(status ->
              addSample(new StatusSample(modes, unsyncedVoters, ready, reconciles, status)));
    }
  }

  private synchronized void addSample(StatusSample sample) {
    samples.add(sample);
  }

  public synchronized List<StatusSample> samples() {
    return List.copyOf(samples);
  }

  /** Waits for a new sample that matches. The state must last until it is sampled. */
  public void awaitSample(String description, Predicate<StatusSample> condition) {
    int before = samples().size();
    cluster.await(() ->
        assertThat(samples().subList(before, samples().size()))
            .as(description)
            .anyMatch(condition));
  }

  @Override
  public void close() {
    stopped = true;
    try {
      thread.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
