package dev.quorate.local.process;

import static dev.quorate.local.process.ZooKeeperProcess.CLIENT_PORT;

import dev.quorate.zookeeper.fourletter.FourLetterClient;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import dev.quorate.zookeeper.fourletter.FourLetterResponse;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * Creates the JVM's ahead-of-time (AOT) cache for the server of a ZooKeeper release, which halves
 * the CPU time of a server start in tests. The cache is created on first use, next to the release's
 * jars.
 */
final class ServerAotCache {
  /** A busy machine needs minutes to write the cache. */
  private static final int WRITE_TIMEOUT_MINUTES = 30;

  private static final int POLL_INTERVAL_MILLIS = 100;
  private static final int MAX_POLLS = 2400;

  private ServerAotCache() {}

  /** Returns the cache of a release, and creates it if it is missing. */
  static synchronized Path getOrCreate(ZooKeeperDistribution distribution) {
    var cache = distribution.home().resolve("server.aot");
    if (!Files.exists(cache)) {
      try {
        create(distribution, cache);
      } catch (IOException | InterruptedException e) {
        throw new IllegalStateException(
            "no start cache for ZooKeeper " + distribution.version(), e);
      }
    }
    return cache;
  }

  /**
   * Moves the finished cache into place atomically, because several test JVMs may create it
   * simultaneously.
   */
  private static void create(ZooKeeperDistribution distribution, Path cache)
      throws IOException, InterruptedException {
    var partial = Files.createTempFile(distribution.home(), "server", ".aot");
    Files.delete(partial);
    var host = ZooKeeperProcess.findFreeNetwork() + ".1";
    var server = new ZooKeeperProcess(distribution, Files.createTempDirectory("server"), 1, host);
    var serverLine = "server.1=%s:2888:3888:participant;%s:%d".formatted(host, host, CLIENT_PORT);
    server.configure(ZooKeeperProcess.DEFAULT_ZOO_CFG, List.of(serverLine));
    var process = startTrainingRun(distribution, server, partial);
    try {
      awaitServing(process, server);
      process.destroy();
      if (!process.waitFor(WRITE_TIMEOUT_MINUTES, TimeUnit.MINUTES)) {
        throw new IOException("the server did not end");
      }
      Files.move(partial, cache, StandardCopyOption.ATOMIC_MOVE);
      server.killAndDelete();
    } catch (IOException e) {
      throw new IOException("see " + server.logFile(), e);
    } finally {
      ProcessWaiter.killAndAwait(process);
    }
  }

  private static void awaitServing(Process process, ZooKeeperProcess server)
      throws IOException, InterruptedException {
    var fourLetterClient = new FourLetterClient(Duration.ofSeconds(1));
    for (int polls = 0; polls < MAX_POLLS; polls++) {
      var fourLetterResponse =
          fourLetterClient.send(
              server.host(), CLIENT_PORT, FourLetterCommand.SRVR, Duration.ofSeconds(2));
      if (fourLetterResponse instanceof FourLetterResponse.Text(var text)
          && text.contains("\nMode: ")) {
        return;
      }
      if (process.waitFor(POLL_INTERVAL_MILLIS, TimeUnit.MILLISECONDS)) {
        throw new IOException("the server ended with " + process.exitValue());
      }
    }
    throw new IOException("the server does not serve");
  }

  /**
   * Starts the server with the launcher script, which sets the class path. The configuration
   * directory must be empty, because a non-empty directory on the class path prevents the JVM from
   * writing a cache.
   */
  private static Process startTrainingRun(
      ZooKeeperDistribution distribution, ZooKeeperProcess server, Path cache) {
    try {
      var builder =
          new ProcessBuilder(
              distribution.bin().resolve("zkServer.sh").toString(),
              "start-foreground",
              server.directory().resolve("zoo.cfg").toString());
      builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
      var empty = Files.createDirectories(server.directory().resolve("empty"));
      builder.environment().put("ZOOCFGDIR", empty.toString());
      builder.environment().put("ZOO_LOG_DIR", server.directory().toString());
      builder.environment().put("SERVER_JVMFLAGS", "-XX:+UseSerialGC -XX:AOTCacheOutput=" + cache);
      return builder.redirectErrorStream(true).redirectOutput(server.logFile().toFile()).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
