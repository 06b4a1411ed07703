package dev.quorate.cli.adopt.source;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.SourceKind;
import io.fabric8.kubernetes.api.model.EnvFromSourceBuilder;
import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.VolumeMount;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the changes to a source's pod template. The end-to-end tests start servers with them. */
class SourcePreparationTest {

  private static PodTemplateSpec prepare(Sources source) {
    var template = SourcePreparation.prepare(source.template()).orElseThrow();
    source.edit(statefulSet -> statefulSet.getSpec().setTemplate(template));
    return template;
  }

  @ParameterizedTest
  @EnumSource(names = "MACHINES", mode = EnumSource.Mode.EXCLUDE)
  void preparingTwiceChangesNothing(SourceKind kind) {
    var source = Sources.of(kind);

    assertThat(prepare(source)).isEqualTo(prepare(source));
  }

  @ParameterizedTest
  @EnumSource(names = {"CLOUD_PIRATES", "OFFICIAL_IMAGE", "BITNAMI", "PULSAR", "WEIGHTED"})
  void serversNeverSendTheirLogFiles(SourceKind kind) {
    assertThat(Sources.JSON.asJson(prepare(Sources.of(kind)))).contains("snapshotSizeFactor=-1");
  }

  /** The probes of Pinot's chart need ruok. */
  @Test
  void existingValuesAreKept() {
    var source = Sources.of(SourceKind.OFFICIAL_IMAGE).env("ZOO_CFG_EXTRA", "enforceQuota=true");
    prepare(source);

    assertThat(source.template().environment())
        .containsEntry(
            "ZOO_CFG_EXTRA",
            "enforceQuota=true reconfigEnabled=true leaderConnectDelayDuringRetryMs=200 leader.maxTimeToWaitForEpoch=2000 snapshotSizeFactor=-1")
        .containsEntry("ZOO_4LW_COMMANDS_WHITELIST", "srvr,mntr,ruok,conf");
  }

  @Test
  void valuesThatCannotBeReadAreNotReplaced() {
    var source =
        Sources.of(SourceKind.OFFICIAL_IMAGE)
            .server(server ->
                server
                    .getEnvFrom()
                    .add(new EnvFromSourceBuilder().withNewSecretRef("extra", false).build()));

    assertThat(SourcePreparation.prepare(source.template())).isEmpty();
  }

  @Test
  void mountedConfigurationIsCopiedToAWritableDirectory() {
    var pod = prepare(Sources.of(SourceKind.CLOUD_PIRATES)).getSpec();

    assertThat(pod.getContainers().getFirst().getVolumeMounts())
        .extracting(VolumeMount::getMountPath)
        .containsExactly("/data", "/conf");
    assertThat(pod.getInitContainers().getFirst().getCommand())
        .anyMatch(word -> word.contains("'reconfigEnabled=true'"));
  }

  @Test
  void scriptThatWritesTheConfigurationLosesItsWeights() {
    var command =
        prepare(Sources.of(SourceKind.WEIGHTED)).getSpec().getContainers().getFirst().getCommand();

    assertThat(command.getLast())
        .containsSubsequence(
            "/^weight",
            "'reconfigEnabled=true'",
            ">>/conf/zoo.cfg && zkServer.sh start-foreground");
  }

  @ParameterizedTest
  @CsvSource({
    "group.1=1:2:3, true",
    "group.1=1:2:3 weight.1=10, true",
    "group.1=1:2:3 weight.1=2, false",
    "group.1=1 group.2=2:3, false"
  })
  void hierarchyIsReplacedOnlyIfOldAndNewQuorumsOverlap(String lines, boolean expected) {
    var membership =
        SourceMembership.parse(
            ("server.1=a:1:2 server.2=b:1:2 server.3=c:1:2 " + lines + " version=0")
                .replace(' ', '\n'));

    assertThat(membership.orElseThrow().canChangeToMajority()).isEqualTo(expected);
  }

  @Test
  void dataVolumeIsNotReplacedByTheCopyOfTheConfiguration() {
    var source =
        Sources.of(SourceKind.CLOUD_PIRATES)
            .server(server -> server.getVolumeMounts().getLast().setMountPath("/data/zoo.cfg"));

    assertThat(SourcePreparation.prepare(source.template())).isEmpty();
  }
}
