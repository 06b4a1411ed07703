package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.Probed;
import dev.quorate.model.quorum.MemberId;
import dev.quorate.zookeeper.fourletter.FourLetterClient;
import dev.quorate.zookeeper.fourletter.MemberProbe;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

/** A probe that cannot succeed would delay the next step until its timeout. */
class FourLetterWordProbesTest {
  @Test
  void terminatingPodIsNotProbedAfterItsServerHasExited() {
    var id = new MemberId(1);
    var pod =
        PodReaderTest.read(
            "deletionTimestamp: '2026-07-01T12:01:00Z'",
            "status: {podIP: 127.0.9.1, containerStatuses: [{name: zookeeper, state: {terminated: {exitCode: 143}}}]}");
    var timeout = Duration.ofSeconds(1);
    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      var probes =
          new FourLetterWordProbes(
              new MemberProbe(new FourLetterClient(timeout)), executor, timeout);

      assertThat(probes.probe(new TreeMap<>(Map.of(id, pod))))
          .containsEntry(id, Probed.unknown("the pod is terminating, and its server has exited"));
    }
  }
}
