package dev.quorate.bench;

import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.model.quorum.ServerMode;
import dev.quorate.zookeeper.fourletter.FourLetterClient;
import dev.quorate.zookeeper.fourletter.MemberProbe;
import dev.quorate.zookeeper.fourletter.ParsedResponse;
import dev.quorate.zookeeper.fourletter.SrvrReport;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * An ensemble of three members on a real cluster, on which {@link HeadlineBench} runs operations.
 * Each operation returns when the ensemble is healthy again.
 */
interface SizedEnsemble {
  /** Returns the name, which is also the prefix of the pod names. */
  String name();

  /** Creates the ensemble with the memory limit and the {@code initLimit} of each member. */
  void create(int memoryMebibytes, int initLimit);

  /** Returns a fixed IP address for each of the first three members, ordered by ordinal. */
  List<String> addresses();

  void awaitHealthy();

  void rollingRestart();

  /** Returns the name of a pod whose server has this mode. */
  default String awaitPod(ServerMode mode) {
    return BenchAwait.untilPresent(
        "a " + mode,
        () ->
            Optional.of(modes().indexOf(Optional.of(mode)))
                .filter(ordinal -> ordinal >= 0)
                .map(ordinal -> name() + "-" + ordinal));
  }

  default void awaitAllServing() {
    BenchAwait.untilWithSlowPolling(
        "a leader and two followers",
        () -> Collections.frequency(modes(), Optional.of(ServerMode.FOLLOWER)) == 2);
  }

  /** Returns the mode of each member; empty for one that does not serve. */
  private List<Optional<ServerMode>> modes() {
    var timeout = Duration.ofSeconds(1);
    var probe = new MemberProbe(new FourLetterClient(timeout));
    return addresses().stream()
        .map(address ->
            probe.srvr(address, ZooKeeperProcess.CLIENT_PORT, timeout)
                    instanceof ParsedResponse.Report<SrvrReport>(var report)
                ? Optional.of(report.mode())
                : Optional.<ServerMode>empty())
        .toList();
  }
}
