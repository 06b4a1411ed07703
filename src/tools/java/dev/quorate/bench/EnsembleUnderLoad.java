package dev.quorate.bench;

import static java.util.stream.Collectors.toMap;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.scenario.load.ClientLoad;
import dev.quorate.testing.BareEnsemble;
import org.apache.zookeeper.ClientCnxn;
import org.slf4j.LoggerFactory;

/**
 * Three ZooKeeper servers without an operator, and clients that write to them continuously.
 * Benchmarks use it to measure write gaps during elections.
 */
record EnsembleUnderLoad(BareEnsemble servers, ClientLoad load) implements AutoCloseable {

  /** Starts the servers and the clients. */
  static EnsembleUnderLoad start(String... jvmOptions) throws Exception {
    // In an election, each client logs a stack trace for every connection attempt.
    ((Logger) LoggerFactory.getLogger(ClientCnxn.class)).setLevel(Level.ERROR);
    var ensemble =
        BareEnsemble.of(
                ZooKeeperDistribution.defaultRelease(), 3, 0, "leader.maxTimeToWaitForEpoch=2000")
            .start(jvmOptions);
    var addresses =
        ensemble.servers().stream()
            .collect(toMap(server -> "server-" + server.id(), ZooKeeperProcess::host));
    return new EnsembleUnderLoad(ensemble, ClientLoad.start(() -> addresses));
  }

  /** Waits until a different server is the leader and the clients are writing again. */
  void awaitNewLeader(ZooKeeperProcess leader) {
    BenchAwait.until(
        "a new leader",
        () -> servers.serversWithMode("leader").stream().anyMatch(l -> l.id() != leader.id()));
    int before = load.acknowledged();
    BenchAwait.until("another write", () -> load.acknowledged() > before + 5);
  }

  @Override
  public void close() {
    load.close();
    servers.close();
  }
}
