package dev.quorate.testing;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.local.process.ZooKeeperProcess;
import dev.quorate.zookeeper.fourletter.FourLetterClient;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import dev.quorate.zookeeper.fourletter.FourLetterResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;

/**
 * A real ZooKeeper ensemble that runs without Kubernetes or the operator. Each server has its own
 * JVM and loopback address, and uses the same settings as managed members. All files are temporary.
 */
public final class BareEnsemble implements AutoCloseable {
  public static final int CLIENT_PORT = ZooKeeperProcess.CLIENT_PORT;
  private static final int FIRST_OBSERVER = 101;

  private final Path folder;
  private final List<ZooKeeperProcess> servers;

  private BareEnsemble(Path folder, List<ZooKeeperProcess> servers) {
    this.folder = folder;
    this.servers = servers;
  }

  /**
   * Configures an ensemble without starting it.
   *
   * @param settings additional zoo.cfg lines
   */
  public static BareEnsemble of(
      ZooKeeperDistribution release, int voters, int observers, String... settings) {
    var folder = createTempFolder();
    var network = ZooKeeperProcess.findFreeNetwork();
    List<Integer> ids = new ArrayList<>(IntStream.rangeClosed(1, voters).boxed().toList());
    IntStream.range(0, observers).forEach(i -> ids.add(FIRST_OBSERVER + i));
    List<ZooKeeperProcess> servers = new ArrayList<>();
    for (int id : ids) {
      servers.add(
          new ZooKeeperProcess(release, folder.resolve("server-" + id), id, network + "." + id));
    }
    List<String> zooCfg = new ArrayList<>(ZooKeeperProcess.DEFAULT_ZOO_CFG);
    zooCfg.addAll(List.of(settings));
    var lines = servers.stream().map(BareEnsemble::serverLine).toList();
    servers.forEach(server -> server.configure(zooCfg, lines));
    return new BareEnsemble(folder, servers);
  }

  /**
   * Configures, but does not start, a server that joins an existing ensemble. The server has an
   * empty database and is an observer until a reconfig promotes it.
   *
   * @param folder the folder for the server's files
   * @param voters the server lines of the existing voters
   */
  public static ZooKeeperProcess joiner(Path folder, int id, String host, List<String> voters) {
    var server = new ZooKeeperProcess(ZooKeeperDistribution.defaultRelease(), folder, id, host);
    List<String> lines = new ArrayList<>(voters);
    lines.add("server.%d=%s:2888:3888:observer;%s:%d".formatted(id, host, host, CLIENT_PORT));
    server.configure(ZooKeeperProcess.DEFAULT_ZOO_CFG, lines);
    return server;
  }

  private static String serverLine(ZooKeeperProcess server) {
    var role = server.id() >= FIRST_OBSERVER ? "observer" : "participant";
    return "server.%d=%s:2888:3888:%s;%s:%d"
        .formatted(server.id(), server.host(), role, server.host(), CLIENT_PORT);
  }

  /** Starts all servers and waits until each one is serving. */
  public BareEnsemble start(String... jvmOptions) {
    servers.forEach(server -> server.start(jvmOptions));
    servers.forEach(this::awaitServing);
    return this;
  }

  public List<ZooKeeperProcess> servers() {
    return servers;
  }

  public ZooKeeperProcess server(int id) {
    return servers.stream().filter(server -> server.id() == id).findFirst().orElseThrow();
  }

  /** Returns the current leader. */
  public ZooKeeperProcess leader() {
    return serversWithMode("leader").getFirst();
  }

  /** Returns the servers whose {@code srvr} response currently reports the given mode. */
  public List<ZooKeeperProcess> serversWithMode(String mode) {
    return servers.stream().filter(s -> srvr(s).contains("\nMode: " + mode + "\n")).toList();
  }

  public void awaitServing(ZooKeeperProcess server) {
    awaitSrvrContains(server, "\nMode: ");
  }

  /** Waits until the server's {@code srvr} response contains the given text. */
  public void awaitSrvrContains(ZooKeeperProcess server, String text) {
    Eventually.holds(
        text.strip() + " from server " + server.id(), () -> srvr(server).contains(text));
  }

  private static String srvr(ZooKeeperProcess server) {
    var client = new FourLetterClient(Duration.ofSeconds(1));
    return client.send(server.host(), CLIENT_PORT, FourLetterCommand.SRVR, Duration.ofSeconds(2))
            instanceof FourLetterResponse.Text(var text)
        ? text
        : "";
  }

  private static Path createTempFolder() {
    try {
      return Files.createTempDirectory("ensemble");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    servers.forEach(ZooKeeperProcess::killAndDelete);
    try {
      Files.delete(folder);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
