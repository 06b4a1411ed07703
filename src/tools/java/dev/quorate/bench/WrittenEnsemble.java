package dev.quorate.bench;

import static java.util.stream.Collectors.toMap;

import dev.quorate.local.process.BareServer;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.BareEnsemble;

/** Three servers without an operator, and clients that write to them without a pause. */
record WrittenEnsemble(BareEnsemble servers, ClientLoad load) implements AutoCloseable {

  /**
   * @param delay milliseconds that followers wait before they try a new leader again
   */
  static WrittenEnsemble start(int delay, String... jvmOptions) throws Exception {
    var ensemble =
        BareEnsemble.of(
                ZooKeeperDistribution.usual(),
                3,
                0,
                "leaderConnectDelayDuringRetryMs=" + delay,
                "leader.maxTimeToWaitForEpoch=2000")
            .start(jvmOptions);
    var addresses =
        ensemble.servers().stream()
            .collect(toMap(server -> "server-" + server.id(), BareServer::host));
    return new WrittenEnsemble(ensemble, ClientLoad.on(() -> addresses));
  }

  /** Until another server leads, and clients write again. */
  void awaitSuccessor(BareServer leader) {
    Until.holds(
        "another leader",
        () -> servers.withMode("leader").stream().anyMatch(l -> l.id() != leader.id()));
    int before = load.acknowledged();
    Until.holds("another write", () -> load.acknowledged() > before + 5);
  }

  @Override
  public void close() {
    load.close();
    servers.close();
  }
}
