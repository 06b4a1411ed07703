package dev.quorate.cli.adopt;

import static dev.quorate.testing.SourceKind.CLOUD_PIRATES;
import static dev.quorate.testing.SourceKind.OFFICIAL_IMAGE;
import static dev.quorate.testing.SourceKind.PRAVEGA;
import static dev.quorate.testing.SourceKind.PULSAR;
import static dev.quorate.testing.SourceKind.STANDALONE;
import static dev.quorate.testing.SourceKind.WEIGHTED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import dev.quorate.cli.adopt.source.Sources;
import dev.quorate.cli.text.ColorMode;
import dev.quorate.model.quorum.ServerMode;
import io.fabric8.kubernetes.api.model.OwnerReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests that {@code adopt check} asks only for steps that work, and in an order that works. */
class AdoptionAdviceTest {
  private static final String QUESTION = "Is it safe to restart the source? ";
  private static final String SHORT_NAMES = "zk-%d.zk-headless";

  private static Sources shortNames() {
    return Sources.handWritten(OFFICIAL_IMAGE, "short-names").hosts(SHORT_NAMES);
  }

  private static Sources logWithoutVolume() {
    return Sources.handWritten(STANDALONE, "log-without-volume");
  }

  private static Sources withoutVolumes() {
    return Sources.of(OFFICIAL_IMAGE).edit(set -> set.getSpec().getVolumeClaimTemplates().clear());
  }

  private static String screen(AdoptionCheck check) {
    return String.join(" ", new AdoptionScreen(check, ColorMode.PLAIN).lines())
        .replaceAll(" +", " ");
  }

  static Stream<Arguments> restartAnswers() {
    return Stream.of(
        arguments(logWithoutVolume(), "No. The directory /datalog is on no persistent volume"),
        arguments(withoutVolumes(), "Only one server at a time. The directories /data and"),
        arguments(shortNames(), "Only one server at a time. The directory /datalog is on no"),
        arguments(Sources.of(PULSAR).notServing("zk-1"), "No. zk-1 is not serving"),
        arguments(
            Sources.of(CLOUD_PIRATES).version("3.9.3"), "No. The source runs ZooKeeper 3.9.3"),
        arguments(Sources.of(WEIGHTED), "Only with an outage. server.1 is a quorum on its own"),
        arguments(Sources.of(STANDALONE), "Only with an outage. The data stays"),
        arguments(Sources.of(PULSAR).process("-server", "dataDir=data"), "That is unknown"),
        arguments(Sources.of(PULSAR), "Yes, one server at a time"));
  }

  @ParameterizedTest(name = "{1}")
  @MethodSource("restartAnswers")
  void firstSectionSaysWhetherARestartIsSafe(Sources source, String answer) {
    assertThat(screen(source.check()).replaceFirst("^.*?\\): [a-z ]+(Layout: [a-z ]+)?", ""))
        .startsWith(QUESTION + answer);
  }

  /** An operator would set its own strategy again. */
  @Test
  void rollingUpdateIsStoppedBeforeAnEditUnlessAnOperatorOwnsTheSource() {
    var owned =
        Sources.of(PRAVEGA)
            .edit(set -> set.getMetadata().getOwnerReferences().add(new OwnerReference()));

    assertThat(screen(shortNames().check())).containsSubsequence("OnDelete", "Fix these problems");
    assertThat(screen(owned.check())).doesNotContain("OnDelete");
  }

  @Test
  void logOfAStandaloneServerIsCopiedWhileItRuns() {
    var check = logWithoutVolume().check();

    assertThat(screen(check))
        .contains("must be migrated offline")
        .containsSubsequence(
            "Stop all clients",
            "zk-0:/data/version-2",
            "zk-0:/datalog/version-2",
            "adopt import",
            "--manifest",
            "kubectl zk restore ensemble")
        .doesNotContain("template named data", "adopt start", "adopt cutover", "adopt finish");
    assertThat(check.manifest().yaml()).contains("replicas: 1").doesNotContain("migrateFrom");
    assertThat(check.manifest().violations()).isEmpty();
  }

  /** Applying the manifest would shrink an existing ensemble with that name to one voter. */
  @Test
  void offlineStepsNeverChangeAnExistingEnsemble() {
    assertThat(screen(logWithoutVolume().check()))
        .contains("--manifest | kubectl create ")
        .doesNotContain("kubectl apply");
  }

  @Test
  void offlineStepsSayThatStandaloneServersHaveDifferentData() {
    var three = logWithoutVolume().edit(set -> set.getSpec().setReplicas(3));

    assertThat(screen(three.check())).contains("3 pods", "own data", "only those of zk-0");
    assertThat(screen(logWithoutVolume().check())).doesNotContain("own data");
  }

  /** Two servers that are added without data can form a quorum of their own. */
  @Test
  void onlyVoterIsMigratedOfflineInsteadOfScaled() {
    var source = Sources.of(OFFICIAL_IMAGE).edit(set -> set.getSpec().setReplicas(1));

    assertThat(screen(source.checkMigrationTo("new")))
        .contains("must be migrated offline")
        .doesNotContain("Scale the source", "adopt prepare");
    assertThat(source.check().mode().inPlace()).isTrue();
    assertThat(source.withUnsupportedServerLine().checkMigrationTo("new").mode().isOffline())
        .isTrue();
  }

  @ParameterizedTest
  @EnumSource(names = {"LEADER", "FOLLOWER"})
  void statefulSetForEachServerIsMigratedOfflineOrLikeMachines(ServerMode mode) {
    assertThat(screen(Sources.of(OFFICIAL_IMAGE).onlyOnePod(mode).check()))
        .contains("must be migrated offline", "--servers")
        .doesNotContain("finished scaling", "restore the quorum");
  }

  /** With a different myid, the server would find no client port after a rollback. */
  @ParameterizedTest
  @CsvSource({"0, 0", "1,", "2, 2", "200,"})
  void standaloneServerKeepsTheIdOfItsServerLine(int id, Integer firstServerId) {
    var check =
        Sources.of(STANDALONE)
            .process("-server", "server.%d=localhost:2888:3888;2181".formatted(id))
            .check();

    assertThat(check.blockers()).isEmpty();
    assertThat(check.manifest().resource().getSpec().firstServerId()).isEqualTo(firstServerId);
  }

  @Test
  void sourceWithoutAVolumeIsMigratedOfflineUnlessItNeedsNoRestart() {
    assertThat(screen(withoutVolumes().check()))
        .contains("must be migrated offline", "adopt import");
    assertThat(withoutVolumes().prepared().check().blockers()).isEmpty();
  }

  @Test
  void changingADirectoryIsNeverTheRemedyForAMisnamedVolume() {
    var source = Sources.of(OFFICIAL_IMAGE).env("ZOO_DATA_LOG_DIR", "/data/log");

    assertThat(source.check().mode().inPlaceBlockers())
        .singleElement()
        .asString()
        .contains("Do not change dataDir or dataLogDir");
  }

  @Test
  void shortHostNamesComeBeforeThePreparation() {
    var check = shortNames().check();

    assertThat(check.blockers())
        .satisfiesExactly(
            names ->
                assertThat(names)
                    .contains("zk-0.zk-headless, zk-1.zk-headless", "ZOO_SERVERS")
                    .endsWith("kubectl zk adopt prepare zk -n ns"),
            preparation -> assertThat(preparation).contains("reconfigEnabled"));
    assertThat(screen(check))
        .containsSubsequence("Next steps", "Back up", "in their order", "adopt check zk -n ns")
        .doesNotContain("adopt start", "adopt cutover");
  }

  @Test
  void remedyForAPreparedSourceTurnsDynamicReconfigurationOffFirst() {
    assertThat(
            shortNames().prepared().env("ZOO_CFG_EXTRA", "reconfigEnabled=true").check().blockers())
        .singleElement()
        .asString()
        .contains("two rolling restarts", "adopt prepare");
    assertThat(Sources.of(PULSAR).prepared().hosts(SHORT_NAMES).check().blockers())
        .singleElement()
        .asString()
        .contains("fully qualified", "disable reconfigEnabled")
        .doesNotContain("adopt prepare");
  }

  /** A leader that has not followed since its start has the server list of its last snapshot. */
  @Test
  void serverListFromTheConfigZnodeMayBeOutdated() {
    String remedy = "add conf to 4lw.commands.whitelist";

    assertThat(
            Stream.of(
                Sources.of(PULSAR).hosts(SHORT_NAMES),
                Sources.of(PULSAR).withUnsupportedServerLine(),
                Sources.of(PULSAR).edit(set -> set.getSpec().setReplicas(2))))
        .allSatisfy(source -> {
          assertThat(screen(source.check())).contains(remedy);
          assertThat(screen(source.prepared().check())).doesNotContain(remedy);
        });
  }

  /** An owner undoes all edits, and a prepared source ignores those of its server list. */
  @Test
  void ownerComesFirstAndThePreparationLast() {
    var owner = new OwnerReference("example.com/v1", true, true, "Stack", "shop", "1");
    var source =
        Sources.of(PULSAR)
            .version("3.5.9")
            .hosts(SHORT_NAMES)
            .process("-server", "enforce.auth.enabled=true")
            .edit(set -> set.getMetadata().getOwnerReferences().add(owner))
            .edit(set -> set.getSpec().setReplicas(2));

    assertThat(String.join("\n", source.check().blockers()))
        .containsSubsequence(
            "Stack shop", "Upgrade", "enforce.auth", "Scale", "fully qualified", "reconfigEnabled");
  }

  @Test
  void sourceThatCanSendALogWithAGapIsAWarningUntilItHasTheSetting() {
    var source = Sources.of(PULSAR).prepared();
    assertThat(source.check().warnings()).anyMatch(text -> text.contains("ZOOKEEPER-2846"));

    var check = source.process("-Dzookeeper.snapshotSizeFactor=-1", "").check();

    assertThat(check.warnings()).noneMatch(text -> text.contains("ZOOKEEPER-2846"));
    assertThat(check.manifest().yaml()).doesNotContain("snapshotSizeFactor");
  }
}
