package dev.quorate.local.process;

import static dev.quorate.local.process.BareServer.CLIENT_PORT;

import dev.quorate.zookeeper.Answer;
import dev.quorate.zookeeper.FourLetterWords;
import dev.quorate.zookeeper.Word;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

/**
 * The classes of a release's server as its JVM has prepared them once: with them, a start takes
 * half of the processor time. Made by the first that asks, beside the release's jars.
 */
final class ServerStartCache {
  /** A busy machine needs minutes to write it. */
  private static final int PATIENCE_MINUTES = 30;

  private static final int PERIOD_MILLIS = 100;
  private static final int MOST_LOOKS = 2400;

  private ServerStartCache() {}

  /** The cache of a release; made now if it is not there. */
  static synchronized Path of(ZooKeeperDistribution release) {
    var cache = release.home().resolve("server.aot");
    if (!Files.exists(cache)) {
      try {
        record(release, cache);
      } catch (IOException | InterruptedException e) {
        throw new IllegalStateException("no start cache for ZooKeeper " + release.version(), e);
      }
    }
    return cache;
  }

  /** Moved into place in one step, because several test JVMs may make it at once. */
  private static void record(ZooKeeperDistribution release, Path cache)
      throws IOException, InterruptedException {
    var partial = Files.createTempFile(release.home(), "server", ".aot");
    Files.delete(partial);
    var host = BareServer.freeNetwork() + ".1";
    var server = new BareServer(release, Files.createTempDirectory("server"), 1, host);
    var line = "server.1=%s:2888:3888:participant;%s:%d".formatted(host, host, CLIENT_PORT);
    server.configure(BareServer.SETTINGS, List.of(line));
    var process = start(release, server, partial);
    try {
      awaitServing(process, server);
      process.destroy();
      if (!process.waitFor(PATIENCE_MINUTES, TimeUnit.MINUTES)) {
        throw new IOException("the server did not end");
      }
      Files.move(partial, cache, StandardCopyOption.ATOMIC_MOVE);
      server.remove();
    } catch (IOException e) {
      throw new IOException("see " + server.log(), e);
    } finally {
      ProcessEnd.kill(process);
    }
  }

  private static void awaitServing(Process process, BareServer server)
      throws IOException, InterruptedException {
    var words = new FourLetterWords(Duration.ofSeconds(1));
    for (int looks = 0; looks < MOST_LOOKS; looks++) {
      var answer = words.ask(server.host(), CLIENT_PORT, Word.SRVR, Duration.ofSeconds(2));
      if (answer instanceof Answer.Text(var text) && text.contains("\nMode: ")) {
        return;
      }
      if (process.waitFor(PERIOD_MILLIS, TimeUnit.MILLISECONDS)) {
        throw new IOException("the server ended with " + process.exitValue());
      }
    }
    throw new IOException("the server does not serve");
  }

  /** Uses the launcher, which sets the class path. A folder with files on it prevents a cache. */
  private static Process start(ZooKeeperDistribution release, BareServer server, Path cache) {
    try {
      var builder =
          new ProcessBuilder(
              release.bin().resolve("zkServer.sh").toString(),
              "start-foreground",
              server.folder().resolve("zoo.cfg").toString());
      builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
      var empty = Files.createDirectories(server.folder().resolve("empty"));
      builder.environment().put("ZOOCFGDIR", empty.toString());
      builder.environment().put("ZOO_LOG_DIR", server.folder().toString());
      builder.environment().put("SERVER_JVMFLAGS", "-XX:+UseSerialGC -XX:AOTCacheOutput=" + cache);
      return builder.redirectErrorStream(true).redirectOutput(server.log().toFile()).start();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
