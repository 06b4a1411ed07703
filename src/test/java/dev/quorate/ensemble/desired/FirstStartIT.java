package dev.quorate.ensemble.desired;

import static dev.quorate.testing.MemberModes.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.quorate.ensemble.desired.config.ConfigFiles;
import dev.quorate.ensemble.desired.config.MemberScripts;
import dev.quorate.ensemble.desired.pod.JvmFlags;
import dev.quorate.local.process.ZooKeeperDistribution;
import dev.quorate.model.kubernetes.MemberMount;
import dev.quorate.model.quorum.Topology.Security;
import dev.quorate.model.spec.Ensemble;
import dev.quorate.testing.EnsembleSession;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.MemberModes;
import dev.quorate.testing.MemberVolume;
import dev.quorate.testing.ScriptedEnsemble;
import dev.quorate.testing.ScriptedMember;
import dev.quorate.zookeeper.fourletter.FourLetterCommand;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import org.apache.zookeeper.KeeperException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.AfterParameterizedClassInvocation;
import org.junit.jupiter.params.BeforeParameterizedClassInvocation;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Starts three new voters with the files and JVM options that the operator renders, one of them
 * with a separate log volume, on the oldest and the newest ZooKeeper version. Checks the files that
 * they create and that the settings take effect.
 */
@ParameterizedClass
@MethodSource("releases")
class FirstStartIT {
  private static ScriptedEnsemble ensemble;
  private static List<ScriptedMember> voters;

  @Parameter ZooKeeperDistribution release;

  static List<ZooKeeperDistribution> releases() {
    return List.of(ZooKeeperDistribution.oldest(), ZooKeeperDistribution.newest());
  }

  @BeforeParameterizedClassInvocation
  static void formEnsemble(ZooKeeperDistribution release, @TempDir Path folder) throws Exception {
    ensemble = ScriptedEnsemble.of(release, folder.resolve(release.version()));
    var rendered = ensembleSpec(release);
    ensemble.writeConfigFiles(
        ConfigFiles.of(rendered, Security.NONE, MemberScripts.fromClasspath()).contents());
    var options =
        JvmFlags.of(rendered)
            .replace(MemberMount.CONFIG.path(), ensemble.configDir().toString())
            .replace(MemberMount.LOGS.path(), folder.toString());
    voters = ensemble.voters(3);
    voters.get(2).withLogVolume();
    for (var voter : voters) {
      voter.withEnv("SERVER_JVMFLAGS", options).bootstrapping().start();
    }
    await(voters, "follower", "follower", "leader");
  }

  private static Ensemble ensembleSpec(ZooKeeperDistribution release) {
    return Ensembles.of(3)
        .version(release.version())
        .jvm(96, "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1")
        .build();
  }

  @AfterParameterizedClassInvocation
  static void stopProcesses() {
    ensemble.close();
  }

  @Test
  void membersRunTheExpectedVersion() {
    Eventually.passes(() ->
        assertThat(voters)
            .allSatisfy(voter ->
                assertThat(MemberModes.query(voter, FourLetterCommand.SRVR))
                    .startsWith("Zookeeper version: " + release.version() + "-")));
  }

  @Test
  void livenessAndReadinessProbesSucceed() {
    for (var voter : voters) {
      Eventually.holds("it is alive", () -> voter.probe("alive"));
      Eventually.holds("it is ready", () -> voter.probe("ready"));
    }
  }

  @Test
  void initializeMarkerIsRemovedAndZooKeeperWritesTheDynamicConfig() throws Exception {
    var serverLines = voters.stream().map(voter -> voter.serverLine("participant")).toList();
    long epoch = voters.stream().mapToLong(v -> MemberModes.epoch(v.address())).max().orElseThrow();
    var version = Long.toHexString(epoch << Integer.SIZE);
    for (var voter : voters) {
      assertThat(voter.dataDir().resolve("initialize")).doesNotExist();
      assertThat(voter.dataLogDir().resolve("initialize")).doesNotExist();
      Eventually.passes(() ->
          assertThat(new MemberVolume(voter).dynamicConfigFile(version))
              .content()
              .isEqualTo(String.join("\n", serverLines)));
    }
  }

  @Test
  void transactionLogIsWrittenToItsOwnVolume() throws Exception {
    try (var session = EnsembleSession.anonymous(voters)) {
      session.write("/something");
    }
    var separate = voters.get(2);
    assertThat(separate.listFiles(separate.dataLogDir().resolve("version-2"), "log.*"))
        .isNotEmpty();
    assertThat(separate.listFiles(separate.dataDir().resolve("version-2"), "log.*")).isEmpty();
  }

  /** ACLs are enforced, and the operator's superuser can still reconfigure. */
  @Test
  void onlyTheSuperuserCanChangeTheMembership() throws Exception {
    var observer = ensemble.observer(0);
    try (var anonymous = EnsembleSession.anonymous(voters);
        var superuser = EnsembleSession.superuser(voters)) {
      assertThatThrownBy(() -> anonymous.addServer(observer.serverLine("observer")))
          .isInstanceOf(KeeperException.NoAuthException.class);

      superuser.addServer(observer.serverLine("observer"));
      assertThat(anonymous.config()).contains(observer.serverLine("observer"));
      superuser.removeServer(observer.id());
      assertThat(anonymous.config()).doesNotContain(observer.serverLine("observer"));
    }
  }

  @Test
  void superuserDigestIsNotInArgumentsEnvironmentOrLog() throws Exception {
    for (var voter : voters) {
      var process = Path.of("/proc", Long.toString(voter.process().pid()));
      assertThat(Files.readString(process.resolve("cmdline")))
          .containsSubsequence("GuardedMain", "QuorumPeerMain")
          .doesNotContain(ScriptedEnsemble.superuserDigest());
      assertThat(Files.readString(process.resolve("environ")))
          .doesNotContain(ScriptedEnsemble.superuserDigest());
      assertThat(voter.process().output()).doesNotContain(ScriptedEnsemble.superuserDigest());
    }
  }

  /** Other addresses cannot always be bound. This has not been tested with a service mesh. */
  @Test
  void everyListenerBindsToThePodAddress() {
    for (var voter : voters) {
      for (int port : List.of(2181, 3888, 7000, 8080)) {
        Eventually.passes(() ->
            assertThat(listeningSockets())
                .anyMatch(socket -> socket.endsWith(hex(voter.address(), port))));
      }
    }
  }

  @Test
  void settingsThatBecomeSystemPropertiesHaveTheZookeeperPrefix() {
    Eventually.passes(() ->
        assertThat(get(voters.getFirst(), 8080, "/commands/system_properties"))
            .contains("\"zookeeper.db.autocreate\" : \"false\"")
            .contains("\"zookeeper.electionPortBindRetry\" : \"0\"")
            .contains("\"zookeeper.admin.serverAddress\""));
    assertThat(voters.getFirst().process().output())
        .contains("Election port bind maximum retries is infinite")
        .containsPattern("autopurge.purgeInterval set to (1h?|3600000)\\b");
  }

  @Test
  void metricsAreServed() {
    Eventually.passes(() ->
        assertThat(get(voters.getFirst(), 7000, "/metrics"))
            .contains("jvm_threads_current", "quorum_size 3"));
  }

  @Test
  void allWhitelistedFourLetterWordCommandsAreAnswered() {
    // A new ensemble has no digests yet, so 'hash' returns an empty response.
    Eventually.passes(() ->
        assertThat(EnumSet.complementOf(EnumSet.of(FourLetterCommand.HASH)))
            .allSatisfy(fourLetterCommand ->
                assertThat(MemberModes.query(voters.getFirst(), fourLetterCommand)).isNotEmpty()));
  }

  private static String get(ScriptedMember member, int port, String path) throws Exception {
    try (var http = HttpClient.newHttpClient()) {
      var uri = URI.create("http://" + member.address() + ":" + port + path);
      return http.send(HttpRequest.newBuilder(uri).build(), BodyHandlers.ofString()).body();
    }
  }

  private static List<String> listeningSockets() throws Exception {
    var sockets = new ArrayList<String>();
    for (var table : List.of(Path.of("/proc/net/tcp"), Path.of("/proc/net/tcp6"))) {
      if (Files.exists(table)) {
        Files.readAllLines(table).stream()
            .map(line -> line.strip().split(" +"))
            .filter(columns -> columns[3].equals("0A"))
            .forEach(columns -> sockets.add(columns[1]));
      }
    }
    return sockets;
  }

  /** Formats an address and a port as in /proc/net/tcp. */
  private static String hex(String address, int port) {
    var text = new StringBuilder();
    for (var part : address.split("\\.", -1)) {
      text.insert(0, "%02X".formatted(Integer.parseInt(part)));
    }
    return text + ":%04X".formatted(port);
  }
}
