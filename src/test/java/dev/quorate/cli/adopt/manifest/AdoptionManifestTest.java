package dev.quorate.cli.adopt.manifest;

import static dev.quorate.testing.SourceKind.BITNAMI;
import static dev.quorate.testing.SourceKind.CLOUD_PIRATES;
import static dev.quorate.testing.SourceKind.OFFICIAL_IMAGE;
import static dev.quorate.testing.SourceKind.PRAVEGA;
import static dev.quorate.testing.SourceKind.PULSAR;
import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperClusterSpec;
import dev.quorate.cli.adopt.AdoptionCheck;
import dev.quorate.cli.adopt.source.Sources;
import dev.quorate.model.DataSize;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.testing.SourceKind;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every setting of a source is in the manifest or is listed, and the operator accepts the manifest.
 */
class AdoptionManifestTest {

  private static ZookeeperClusterSpec spec(AdoptionCheck check) {
    assertThat(check.manifest().violations()).isEmpty();
    return check.manifest().resource().getSpec();
  }

  private static String listed(AdoptionCheck check) {
    return String.join("\n", check.manifest().notCarriedOver());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CLOUD_PIRATES  | "firstServerId":0
          CLOUD_PIRATES  | "quorumListenOnAllIPs":"true"
          OFFICIAL_IMAGE | "adopt":{"from":"StatefulSet","services":["zk"]}
          OFFICIAL_IMAGE | "log":{"size":"1Gi"}
          BITNAMI        | "subPath":"data"
          BITNAMI        | "runAsUser":1001
          BITNAMI        | "labels":{"app.kubernetes.io/instance":"zk"}
          STANDALONE     | "services":["zk"]
          STANDALONE     | "replicas":1
          PRAVEGA        | "adopt":{"from":"PravegaOperator"}
          PULSAR         | "firstServerId":11
          PULSAR         | "jute.maxbuffer":"10485760"
          WEIGHTED       | "jute.maxbuffer":"8388608"
          WEIGHTED       | "initLimit":"30"
          """)
  void layoutAndSettingsAreReadFromThePodTemplate(SourceKind kind, String expectedJson) {
    var check = Sources.of(kind).check();

    assertThat(Sources.JSON.asJson(spec(check))).contains(expectedJson);
    assertThat(check.manifest().yaml()).contains("zookeeper.quorate.dev/v1beta1");
  }

  /** These sources do not allow the command conf, so the operator may not see their directories. */
  @Test
  void manifestConfirmsOnlyALayoutThatTheCheckKnows() {
    var moved = Sources.of(BITNAMI).env("ZOO_DATA_DIR", "/bitnami/zookeeper/other");

    assertThat(Sources.of(BITNAMI).check().manifest().resource().getMetadata().getAnnotations())
        .containsEntry(Labels.CONFIRM_LAYOUT, "true");
    assertThat(moved.check().manifest().yaml()).doesNotContain(Labels.CONFIRM_LAYOUT);
    assertThat(Sources.of(BITNAMI).checkMigrationTo("new").manifest().yaml())
        .doesNotContain(Labels.CONFIRM_LAYOUT);
  }

  @Test
  void settingsOfTheProcessAreCarriedOverOrListed() {
    var check =
        Sources.of(OFFICIAL_IMAGE)
            .process(
                "-Xmx1000m -Dzookeeper.snapCount=500000 -Djute.maxbuffer=8388608 -Xmx2G -XX:+UseG1GC -XX:+ZGenerational -Dtoken=secret-1",
                """
                enforceQuota=true
                extendedTypesEnabled: true
                autopurge.snapRetainCount   10
                tickTime=3000
                maxSessionTimeout=40000
                minSessionTimeout=6000
                syncLimit=2
                forceSync=no
                4lw.commands.whitelist=stat, ruok, wchp
                ssl.keyStore.password=secret-2
                maxTimeToWaitForEpoch=2000
                colour=secret-3
                """)
            .check();

    assertThat(spec(check).config())
        .isEqualTo(
            Map.of(
                "snapCount",
                "500000",
                "jute.maxbuffer",
                "8388608",
                "enforceQuota",
                "true",
                "extendedTypesEnabled",
                "true",
                "autopurge.snapRetainCount",
                "10",
                "tickTime",
                "3000",
                "maxSessionTimeout",
                "40000",
                "4lw.commands.whitelist",
                "stat"));
    assertThat(spec(check).jvm().heap()).isEqualTo("2048Mi");
    assertThat(spec(check).jvm().options()).containsExactly("-XX:+UseG1GC");
    assertThat(listed(check))
        .contains(
            "syncLimit=2",
            "forceSync: ",
            "wchp",
            "ssl.keyStore.password",
            "leader.maxTimeToWaitForEpoch",
            "colour",
            "-XX:+ZGenerational -Dtoken")
        .doesNotContain("secret-");
  }

  /** Members could not read the data without it. */
  @Test
  void invalidSettingThatAffectsStoredDataIsABlocker() {
    assertThat(Sources.of(OFFICIAL_IMAGE).process("-Djute.maxbuffer=lots", "").check().blockers())
        .singleElement()
        .asString()
        .contains("would reject the manifest", "spec.config.jute.maxbuffer");
  }

  @Test
  void memoryLimitIsRaisedToFitTheHeap() {
    var check = Sources.of(BITNAMI).process("-Xmx1024m", "").check();

    assertThat(spec(check).pod().resources().getLimits().get("memory")).hasToString("1707Mi");
    assertThat(listed(check)).contains("memory limit 384Mi: raised to 1707Mi");
  }

  @Test
  void heapComesFromAPercentageOrFromTheChartsVariable() {
    assertThat(
            spec(Sources.of(BITNAMI).process("-XX:MaxRAMPercentage=75.0", "").check()).jvm().heap())
        .isEqualTo("288Mi");
    assertThat(
            spec(Sources.of(PULSAR)
                    .env("SERVER_JVMFLAGS", "")
                    .env("PULSAR_MEM", "-Xms2g -Xmx4g\n")
                    .check())
                .jvm()
                .heap())
        .isEqualTo("4096Mi");
  }

  @Test
  void heapIsComparedWithTheData() {
    var large = new DataSize(1_000_000, 100_000_000, 0);

    assertThat(listed(Sources.of(PULSAR).data(large).check()))
        .contains("128Mi is kept", "at least 1279Mi");
    assertThat(spec(Sources.of(PULSAR).data(large).process("-server", "").check()).jvm().heap())
        .isEqualTo("1279Mi");
  }

  @Test
  void schedulingRulesSelectTheMembers() {
    var check =
        Sources.of(BITNAMI)
            .pod(
                """
                priorityClassName: high
                hostNetwork: true
                affinity:
                  podAntiAffinity:
                    requiredDuringSchedulingIgnoredDuringExecution:
                      - {topologyKey: zone, labelSelector: {matchLabels: {app.kubernetes.io/component: zookeeper}}}
                      - {topologyKey: node, labelSelector: {matchLabels: {app: database}}}
                topologySpreadConstraints:
                  - {maxSkew: 1, topologyKey: rack, whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {app.kubernetes.io/component: zookeeper}}}
                """)
            .edit(set ->
                set.getSpec()
                    .getTemplate()
                    .getMetadata()
                    .setAnnotations(
                        Map.of("sidecar.istio.io/inject", "false", "checksum/config", "1")))
            .check();

    var pod = spec(check).pod();
    var members = Labels.roleSelector("zk", Role.VOTER);
    assertThat(
            pod.affinity().getPodAntiAffinity().getRequiredDuringSchedulingIgnoredDuringExecution())
        .extracting(term -> term.getLabelSelector().getMatchLabels())
        .containsExactly(members, Map.of("app", "database"));
    assertThat(pod.topologySpreadConstraints().getFirst().getLabelSelector().getMatchLabels())
        .isEqualTo(members);
    assertThat(pod.priorityClassName()).isEqualTo("high");
    assertThat(pod.annotations()).containsOnlyKeys("sidecar.istio.io/inject");
    assertThat(listed(check)).contains("hostNetwork", "checksum/config");
  }

  @Test
  void nodeAffinityDoesNotReplaceTheDefaultAntiAffinity() {
    var affinity =
        spec(Sources.of(CLOUD_PIRATES)
                .pod(
                    "affinity: {nodeAffinity: {requiredDuringSchedulingIgnoredDuringExecution: {nodeSelectorTerms: [{matchExpressions: [{key: ssd, operator: Exists}]}]}}}")
                .check())
            .pod()
            .affinity();

    assertThat(affinity.getNodeAffinity()).isNotNull();
    assertThat(affinity.getPodAntiAffinity().getPreferredDuringSchedulingIgnoredDuringExecution())
        .hasSize(1);
  }

  /** With those labels, the source's Services would route to new members that have no data yet. */
  @Test
  void newMembersDoNotGetTheLabelsThatSelectTheSource() {
    var check =
        Sources.of(PULSAR)
            .edit(set -> set.getSpec().getTemplate().getMetadata().getLabels().put("team", "shop"))
            .check();

    assertThat(spec(check).pod().labels()).containsOnlyKeys("team");
  }

  @Test
  void serverIsTheContainerWithTheClientPortAndTheLogVolumeIsFoundByItsMount() {
    var check =
        Sources.of(PULSAR)
            .env("PULSAR_PREFIX_dataLogDir", "/pulsar/data-log")
            .server(server ->
                server
                    .getVolumeMounts()
                    .add(
                        new VolumeMountBuilder()
                            .withName("journal")
                            .withMountPath("/pulsar/data-log")
                            .build()))
            .edit(set -> {
              var claims = set.getSpec().getVolumeClaimTemplates();
              claims.add(
                  claims
                      .getFirst()
                      .edit()
                      .editMetadata()
                      .withName("journal")
                      .endMetadata()
                      .build());
              set.getSpec()
                  .getTemplate()
                  .getSpec()
                  .getContainers()
                  .addFirst(
                      new ContainerBuilder().withName("exporter").withImage("exporter").build());
            })
            .check();

    assertThat(spec(check).storage().log()).isNotNull();
    assertThat(listed(check)).contains("containers exporter");
  }

  @Test
  void fieldsOfThePravegaResourceAreCarriedOverOrListed() {
    var check =
        Sources.of(PRAVEGA)
            .pravegaResource(
                "{metadata: {name: zk}, spec: {persistence: {reclaimPolicy: Delete}, domainName: example.com, clientService: {annotations: {a: b}}}}")
            .check();

    assertThat(spec(check).clientService().annotations()).containsEntry("a", "b");
    assertThat(listed(check)).contains("reclaimPolicy Delete", "spec.domainName");
  }
}
