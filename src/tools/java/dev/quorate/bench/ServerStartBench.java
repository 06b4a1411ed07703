package dev.quorate.bench;

import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.ScriptedEnsemble;
import dev.quorate.testing.ScriptedMember;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * What of a follower's start is script, and what the JVM, without and with an archive of its
 * classes in turn. {@code -Dbench.java} names the home of the servers' Java; the official image has
 * 17.
 */
final class ServerStartBench implements Benchmark {
  private static final int ROUNDS = 7;
  private static final String JAVA =
      System.getProperty("quorate.bench.java", System.getProperty("java.home"));
  private static final String OPTIONS = "-Xms96m -XX:+UseG1GC ";

  private final Map<String, List<Duration>> rows = new LinkedHashMap<>();

  @Override
  public void measure(Table table) throws Exception {
    var folder = Files.createTempDirectory("server-start");
    try (var ensemble = ScriptedEnsemble.of(ZooKeeperDistribution.usual(), folder)) {
      var follower = follower(ensemble);
      var archive = folder.resolve("classes.jsa");
      String classes = folder.resolve("classes").toString();
      start(follower, "-XX:DumpLoadedClassList=" + classes, "while its classes are listed");
      var began = Instant.now();
      follower
          .with(
              "SERVER_JVMFLAGS",
              "-Xshare:dump -XX:SharedClassListFile=%s -XX:SharedArchiveFile=%s"
                  .formatted(classes, archive))
          .startAndEnd();
      rows.clear();
      add("making the archive", Duration.between(began, Instant.now()));
      for (int round = 0; round < ROUNDS; round++) {
        start(follower, OPTIONS, "as it is");
        start(
            follower, OPTIONS + "-Xshare:on -XX:SharedArchiveFile=" + archive, "with the archive");
      }
      rows.forEach((what, times) -> table.add(what, Samples.millis(times)));
      table.add("size of the archive", Samples.of("MB", Files.size(archive) / 1e6));
    } finally {
      ScriptedMember.delete(folder);
    }
  }

  /** One that has ended, of an ensemble that goes on. */
  private static ScriptedMember follower(ScriptedEnsemble ensemble) throws IOException {
    var voters = ensemble.voters(3);
    for (var voter : voters) {
      voter.with("JAVA_HOME", JAVA).with("JDK_JAVA_OPTIONS", ensemble.network().jvmOption());
      voter.bootstrapping().start();
    }
    voters.forEach(ServerStartBench::awaitServing);
    ensemble.formed(true);
    var follower =
        voters.stream()
            .filter(voter -> MemberModes.at(voter.address()).equals("follower"))
            .findFirst()
            .orElseThrow();
    follower.kill();
    return follower;
  }

  private static void awaitServing(ScriptedMember member) {
    Until.holds("it serves", () -> member.process().output().contains(" - broadcast"));
  }

  private void start(ScriptedMember member, String options, String variant) throws IOException {
    var began = Instant.now();
    var process = member.with("SERVER_JVMFLAGS", options).start();
    Until.holds("the script is done", () -> process.output().contains("Using config"));
    var server = Instant.now();
    add("the scripts", Duration.between(began, server));
    awaitServing(member);
    add("the JVM, until it follows, " + variant, Duration.between(server, Instant.now()));
    add(
        "its processor time, " + variant,
        ProcessHandle.of(process.pid()).orElseThrow().info().totalCpuDuration().orElseThrow());
    member.kill();
  }

  private void add(String what, Duration time) {
    rows.computeIfAbsent(what, _ -> new ArrayList<>()).add(time);
  }
}
