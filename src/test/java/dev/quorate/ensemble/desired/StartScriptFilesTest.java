package dev.quorate.ensemble.desired;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.testing.MemberVolume;
import dev.quorate.testing.ScriptedEnsemble;
import dev.quorate.testing.StaticZooCfg;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which dynamic configuration file the start script selects, which files it keeps, and what
 * it writes to the configuration directory.
 */
@Tag("slow")
class StartScriptFilesTest extends MemberScriptTestBase {
  @ParameterizedTest
  @ValueSource(strings = {"a00000000", "1000000000", "7fffffffffffffff", "ffffffffffffffff"})
  void dynamicConfigWithTheHighestVersionIsUsed(String newest) throws Exception {
    MemberVolume.ofMember(member, "900000005", serverLines)
        .withDynamicConfig(newest, serverLines)
        .withDynamicConfig("9", serverLines);

    member.startAndAwaitExit();

    assertThat(dynamicConfigFileLine()).endsWith("dynamic." + newest);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "",
        "\n",
        "server.1=zk-0:2888:3888:participant;zk-0:2181\nserver.2=zk-1:2888:3888:partic",
        "server.1=zk-0:2888:3888:participant;zk-0:2181\nserver.2=zk-1:2888:3888:participant;zk-1:218",
        "server.1=zk-0:2888:3888:observer;zk-0:2181\nserver.2=zk-1:2888:3888:observer;zk-1:2181",
        "server.2=zk-1:2888:3888:participant;zk-1:2181\n\0\0\0\0"
      })
  void incompleteDynamicConfigIsSetAsideAndThePreviousOneIsUsed(String text) throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines).withRawDynamicConfig("200000003", text);

    var start = member.startAndAwaitExit();

    assertThat(start.scriptMessages().getFirst())
        .startsWith(
            "the dynamic configuration zoo.cfg.dynamic.200000003 is incomplete; moved it to ");
    assertThat(dynamicConfigFileLine()).endsWith("dynamic.100000000");
    var folder = member.listFiles(member.dataDir(), "set-aside-*").getFirst();
    assertThat(member.dataDir().resolve(folder).resolve("zoo.cfg.dynamic.200000003"))
        .content()
        .isEqualTo(text);
  }

  @Test
  void dynamicConfigMayEndWithANewline() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines)
        .withRawDynamicConfig("200000003", String.join("\n", serverLines) + "\n");

    member.startAndAwaitExit();

    assertThat(dynamicConfigFileLine()).endsWith("dynamic.200000003");
  }

  @Test
  void memberWithoutACompleteDynamicConfigRejoins() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines)
        .withRawDynamicConfig("100000000", "server.1=zk");

    var start = member.startAndAwaitExit();

    assertThat(start.output())
        .contains("joins as an observer: the volume has no complete dynamic configuration");
    assertThat(member.dataDir().resolve("version-2")).doesNotExist();
  }

  @Test
  void onlyTheNewestFiveDynamicConfigsAreKept() throws Exception {
    var volume = MemberVolume.ofMember(member, "100000000", serverLines);
    for (var version : List.of("100000003", "200000000", "300000000", "a00000000", "b00000000")) {
      volume.withDynamicConfig(version, serverLines);
    }
    volume.withDynamicConfig("1000000000", serverLines);

    member.startAndAwaitExit();

    assertThat(member.listFiles(member.confDir(), "zoo.cfg.dynamic*"))
        .containsExactly(
            "zoo.cfg.dynamic.1000000000",
            "zoo.cfg.dynamic.200000000",
            "zoo.cfg.dynamic.300000000",
            "zoo.cfg.dynamic.a00000000",
            "zoo.cfg.dynamic.b00000000");
  }

  @Test
  void proposedDynamicConfigSurvivesARestart() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines)
        .withRawDynamicConfig("next", String.join("\n", serverLines) + "\nversion=200000001");

    member.startAndAwaitExit();

    assertThat(member.confDir().resolve("zoo.cfg.dynamic.next")).exists();
  }

  @Test
  void podSpecificSettingsAreAppendedToZooCfg() throws Exception {
    member.withLogVolume().bootstrapping().startAndAwaitExit();

    assertThat(member.confDir().resolve("zoo.cfg"))
        .content()
        .isEqualTo(
            StaticZooCfg.TEXT
                + """

                dataDir=%s
                dataLogDir=%s
                admin.serverAddress=%s
                metricsProvider.httpHost=%s
                snapshotSizeFactor=-1
                DigestAuthenticationProvider.superDigest=%s
                dynamicConfigFile=%s/zoo.cfg.dynamic
                """
                    .formatted(
                        member.dataDir(),
                        member.dataLogDir(),
                        member.address(),
                        member.address(),
                        ScriptedEnsemble.superuserDigest(),
                        member.confDir()));
    assertThat(member.confDir().resolve("logback.xml"))
        .hasSameTextualContentAs(ensemble.configDir().resolve("logback.xml"));
  }

  /** If a key appears twice, ZooKeeper uses the last value. */
  @Test
  void adminServerCanBeBoundToLoopback() throws Exception {
    member.withEnv(AdminServerAddress.ENV_VAR, "127.0.0.1").bootstrapping().startAndAwaitExit();

    assertThat(Files.readAllLines(member.confDir().resolve("zoo.cfg")))
        .filteredOn(line -> line.startsWith("admin.serverAddress="))
        .last()
        .isEqualTo("admin.serverAddress=127.0.0.1");
  }

  @Test
  void superuserDigestIsReadableOnlyByTheOwner() throws Exception {
    var start = member.bootstrapping().startAndAwaitExit();

    assertThat(permissions(member.confDir())).isEqualTo("rwx------");
    assertThat(permissions(member.confDir().resolve("zoo.cfg"))).isEqualTo("rw-------");
    assertThat(start.output()).doesNotContain(ScriptedEnsemble.superuserDigest());
  }

  @Test
  void superuserDigestIsNotKeptInSetAsideData() throws Exception {
    member.bootstrapping().startAndAwaitExit();
    member.replacePod();
    member.startAndAwaitExit();

    var folder =
        member.dataDir().resolve(member.listFiles(member.dataDir(), "set-aside-*").getFirst());
    assertThat(member.listFiles(folder.resolve("conf"), "*"))
        .containsExactly("logback.xml", "started-as", "zoo.cfg.dynamic");
  }

  @Test
  void everyStartRewritesZooCfgFromThePodConfiguration() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    member.startAndAwaitExit();
    ensemble.writeZooCfg("tickTime=3000"); // the file has no trailing newline

    member.startAndAwaitExit();

    assertThat(member.confDir().resolve("zoo.cfg"))
        .content()
        .startsWith("tickTime=3000\ndataDir=")
        .doesNotContain("tickTime=2000");
  }

  @Test
  void earlierSetAsideDataIsNeverOverwritten() throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    ensemble.membership(List.of(serverLines.get(0)));
    member.startAndAwaitExit();
    MemberVolume.ofMember(member, "100000000", serverLines);
    Files.delete(member.confDir().resolve("started-as"));

    member.startAndAwaitExit();

    assertThat(member.listFiles(member.dataDir(), "set-aside-*")).hasSize(2);
  }

  @Test
  void volumeWithOnlyLostAndFoundCountsAsEmpty() throws Exception {
    Files.createDirectories(member.dataDir().resolve("lost+found"));
    member.bootstrapping();

    assertThat(member.startAndAwaitExit().scriptMessages().getFirst())
        .contains("the volume is empty");
    assertThat(member.dataDir().resolve("lost+found")).exists();
    assertThat(member.listFiles(member.dataDir(), "set-aside-*")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"100%, 1, true", "99%, 1, false", "100%, 0, false"})
  void fullVolumeIsPurgedUnlessAutopurgeIsOff(String used, int interval, boolean purged)
      throws Exception {
    MemberVolume.ofMember(member, "100000000", serverLines);
    ensemble.writeZooCfg("autopurge.snapRetainCount=5\nautopurge.purgeInterval=" + interval);
    member.withStubProgram("df", "echo " + used);
    member.withStubProgram("zkCleanup.sh", "echo cleanup $*; exit 1");

    var output = member.startAndAwaitExit().output();

    assertThat(output.contains("cleanup -n 5")).isEqualTo(purged);
    assertThat(output).contains("starting ZooKeeper");
  }

  private String dynamicConfigFileLine() throws Exception {
    return Files.readAllLines(member.confDir().resolve("zoo.cfg")).stream()
        .filter(line -> line.startsWith("dynamicConfigFile="))
        .findFirst()
        .orElseThrow();
  }

  private static String permissions(Path file) throws Exception {
    return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
  }
}
