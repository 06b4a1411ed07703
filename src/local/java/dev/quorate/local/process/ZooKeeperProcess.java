package dev.quorate.local.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.Stream;

/**
 * One ZooKeeper server in a separate JVM, started without a pod and without the operator's start
 * script. Tests use it to check the behavior of ZooKeeper itself.
 */
public final class ZooKeeperProcess implements AutoCloseable {
  public static final int CLIENT_PORT = 2181;

  /** The zoo.cfg settings that the operator's members also use. */
  public static final List<String> DEFAULT_ZOO_CFG =
      List.of(
          "tickTime=1000",
          "initLimit=20",
          "syncLimit=5",
          "standaloneEnabled=false",
          "reconfigEnabled=true",
          "electionPortBindRetry=0",
          "admin.enableServer=false",
          "preAllocSize=1024",
          "4lw.commands.whitelist=srvr, mntr, ruok, isro, conf, hash");

  private final ZooKeeperDistribution distribution;
  private final Path directory;
  private final int id;
  private final String host;
  private Process process;

  /**
   * Creates a server that is not started yet.
   *
   * @param directory the directory for its files
   */
  public ZooKeeperProcess(ZooKeeperDistribution distribution, Path directory, int id, String host) {
    this.distribution = distribution;
    this.directory = directory;
    this.id = id;
    this.host = host;
  }

  /** Returns the first three octets of an unused loopback network. */
  public static String findFreeNetwork() {
    var random = ThreadLocalRandom.current();
    return Stream.generate(
            () -> "127.%d.%d".formatted(random.nextInt(100, 200), random.nextInt(256)))
        .filter(ZooKeeperProcess::isFree)
        .findFirst()
        .orElseThrow();
  }

  private static boolean isFree(String network) {
    try (var socket = new ServerSocket(CLIENT_PORT, 1, InetAddress.ofLiteral(network + ".1"))) {
      return socket.isBound();
    } catch (IOException e) {
      return false;
    }
  }

  public int id() {
    return id;
  }

  /** Returns the server's loopback address. Clients connect to port 2181. */
  public String host() {
    return host;
  }

  public Path directory() {
    return directory;
  }

  /** Returns a place on the class path for an additional jar. */
  public Path extensionJar() {
    return directory.resolve("extension.jar");
  }

  public Path dataDirectory() {
    return directory.resolve("data");
  }

  /**
   * Writes the configuration files and the {@code initialize} marker, which allows the first start
   * with an empty database.
   */
  public void configure(List<String> zooCfg, List<String> servers) {
    List<String> lines = new ArrayList<>(zooCfg);
    lines.add("dataDir=" + dataDirectory());
    lines.add("dynamicConfigFile=" + directory.resolve("zoo.cfg.dynamic"));
    try {
      Files.createDirectories(dataDirectory());
      Files.write(directory.resolve("zoo.cfg"), lines);
      Files.write(directory.resolve("zoo.cfg.dynamic"), servers);
      Files.writeString(directory.resolve("logback.xml"), LOGBACK_XML);
      Files.writeString(dataDirectory().resolve("myid"), Integer.toString(id));
      Files.createFile(dataDirectory().resolve("initialize"));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Starts the JVM and returns without waiting until the server is serving. */
  public void start(String... jvmOptions) {
    List<String> command = new ArrayList<>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(List.of("-Xmx96m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    command.addAll(
        List.of("-Dzookeeper.jmx.log4j.disable=true", "-Dzookeeper.db.autocreate=false"));
    command.addAll(List.of("-cp", directory + ":" + distribution.lib() + "/*:" + extensionJar()));
    command.addAll(List.of(jvmOptions));
    command.add("org.apache.zookeeper.server.quorum.QuorumPeerMain");
    command.add(directory.resolve("zoo.cfg").toString());
    try {
      process =
          new ProcessBuilder(command)
              .directory(directory.toFile())
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.appendTo(logFile().toFile()))
              .start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the file with the server's output from all its starts. */
  public Path logFile() {
    return directory.resolve("server.log");
  }

  public boolean isAlive() {
    return process != null && process.isAlive();
  }

  /** Sends a signal, such as {@code STOP}, to the JVM. */
  public void signal(String name) {
    Signals.send(name, process.pid());
  }

  /** Kills the JVM and waits until it has exited. */
  public void kill() {
    if (process != null) {
      ProcessWaiter.killAndAwait(process);
    }
  }

  /** Deletes the data of a killed server, but keeps its {@code myid} file. */
  public void wipeData() {
    deleteRecursively(dataDirectory().resolve("version-2"));
  }

  /** Kills the server and deletes its files. */
  public void killAndDelete() {
    kill();
    deleteRecursively(directory);
  }

  private static void deleteRecursively(Path directory) {
    try (var files = Files.walk(directory)) {
      for (var file : files.sorted(Comparator.reverseOrder()).toList()) {
        Files.delete(file);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    kill();
  }

  private static final String LOGBACK_XML =
      """
      <configuration>
        <appender name="OUT" class="ch.qos.logback.core.ConsoleAppender">
          <encoder><pattern>%d{HH:mm:ss.SSS} %-5level [%thread] %logger{1} - %msg%n</pattern></encoder>
        </appender>
        <root level="INFO"><appender-ref ref="OUT"/></root>
      </configuration>
      """;
}
