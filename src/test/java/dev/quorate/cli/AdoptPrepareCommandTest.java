package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.adopt.source.SourcePreparation;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.RequiresPosix;
import dev.quorate.testing.SourceKind;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatus;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that {@code adopt prepare} judges the running servers of the source {@code old}. */
@Tag("slow")
@RequiresPosix
class AdoptPrepareCommandTest {
  private static final String STATIC = "4lw.commands.whitelist=*\n";
  private static final List<String> PODS = List.of("old-0", "old-1", "old-2");

  private final List<String> restarted = new CopyOnWriteArrayList<>();
  @AutoClose private ApiServerFixture served;
  private KubernetesClient client;
  private FakeServers servers;
  private CliRunner cli;

  @BeforeEach
  void createSource(@TempDir Path folder) throws IOException {
    served = new ApiServerFixture().withCrds();
    client = served.client();
    servers = new FakeServers(served);
    servers.setZooCfg(STATIC);
    cli = CliRunner.using(served.kubeconfig(folder), Clock.systemUTC(), servers);
    client
        .resourceList(SourceKind.OFFICIAL_IMAGE.manifests("default", "old"))
        .inNamespace("default")
        .create();
    for (String pod : PODS) {
      client
          .resource(
              "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data-%s, finalizers: [example.com/in-use]}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}"
                  .formatted(pod))
          .inNamespace("default")
          .create();
      start(pod, "old");
    }
    imitateStatefulSetController();
  }

  private void imitateStatefulSetController() {
    var faults = served.server().faultInjector();
    faults.inject(
        request ->
            request.verb().matches("create|patch|update")
                && request.resource().equals("statefulsets")
                && request.subresource().isEmpty(),
        new Fault.ApplyThen(() -> {
          var source = source();
          source.setStatus(
              Yaml.parse(
                  StatefulSetStatus.class,
                  "{replicas: 3, observedGeneration: %d, updateRevision: new}",
                  source.getMetadata().getGeneration()));
          client.resource(source).updateStatus();
        }));
    for (String pod : PODS) {
      faults.inject(
          request -> request.verb().equals("delete") && request.name().equals(pod),
          new Fault.ApplyThen(() -> {
            restarted.add(pod);
            start(pod, "new");
          }));
    }
  }

  private void start(String pod, String revision) {
    servers.start(
        pod,
        Map.of("controller-revision-hash", revision),
        pod.equals("old-2") ? "leader" : "follower");
  }

  private StatefulSet source() {
    return client.apps().statefulSets().inNamespace("default").withName("old").require();
  }

  private CliRunner.Output prepare() {
    return cli.run("adopt", "prepare", "old", "--timeout", "15s");
  }

  private static void assertManualSteps(CliRunner.Output output) {
    assertThat(output.err()).as(output.out()).contains(SourcePreparation.MANUAL_STEPS);
    assertThat(output.out()).doesNotContain("is prepared");
    assertThat(output.exitCode()).isOne();
  }

  @Test
  void restartWithoutEffectIsTheLastUntilTheServerHasTheSettings() {
    for (int attempt = 0; attempt < 2; attempt++) {
      assertManualSteps(prepare());
      assertThat(restarted).containsExactly("old-0");
      assertThat(source().getSpec().getUpdateStrategy().getType()).isEqualTo("OnDelete");
    }

    servers.setZooCfg(STATIC + "reconfigEnabled=true\n");
    cli.run("adopt", "prepare", "old", "--timeout", "0s");

    assertThat(restarted).containsExactly("old-0", "old-1");
  }

  @Test
  void serversDecideTheResultIfTheirSettingsCannotBeRead() {
    servers.setZooCfg("");
    cli.run("adopt", "prepare", "old", "--timeout", "0s");
    cli.run("adopt", "prepare", "old", "--timeout", "0s");
    client.pods().inNamespace("default").withName("old-2").delete();

    assertManualSteps(prepare());
    assertThat(restarted).isEqualTo(PODS);
  }

  @Test
  void preparedTemplateIsNoSuccessWhileTheServersAreNotPrepared() {
    client
        .resource(source())
        .accept(set ->
            set.getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .setEnv(
                    List.of(
                        new EnvVar("ZOO_CFG_EXTRA", "reconfigEnabled=true", null),
                        new EnvVar("ZOO_4LW_COMMANDS_WHITELIST", "*", null))));

    assertManualSteps(prepare());
    assertThat(restarted).isEmpty();
  }

  @Test
  void sourceWithItsOwnStartScriptIsNotRestartedAndCanBePreparedByHand() {
    replaceSource(startScriptSource());

    assertManualSteps(prepare());
    servers.reportDynamicConfiguration();
    servers.answerAs("old-1", "out-of-quorum");
    assertThat(prepare().err()).contains("It is unknown", "old-1 cannot be read");

    servers.answerAs("old-1", "follower");
    assertThat(prepare().out()).contains("old is prepared");
    assertThat(restarted).isEmpty();
  }

  @Test
  void rollbackDoesNotRestoreServersWithoutDynamicReconfiguration(@TempDir Path folder)
      throws IOException {
    replaceSource(startScriptSource());
    client
        .pods()
        .inNamespace("default")
        .withName("old-0")
        .accept(pod -> pod.getMetadata().getAnnotations().put(Labels.REVISION, "a"));
    var file = Files.writeString(folder.resolve("old.yaml"), startScriptSource());

    var output =
        cli.run("adopt", "rollback", "old", "--from-file", file.toString(), "--timeout", "0s");

    assertThat(output.err()).contains("Nothing was changed", "reconfigEnabled=true");
    assertThat(restarted).isEmpty();
  }

  private static String startScriptSource() {
    return SourceKind.OFFICIAL_IMAGE.manifest("start-script", "default", "old");
  }

  @Test
  void podWhosePvcIsBeingDeletedIsNotRestarted() {
    client.persistentVolumeClaims().inNamespace("default").withName("data-old-0").delete();

    var output = cli.run("adopt", "prepare", "old", "--timeout", "0s");

    assertThat(restarted).isEmpty();
    assertThat(output.err()).contains("PVC data-old-0");
  }

  private void replaceSource(String manifests) {
    client.resource(source()).delete();
    client.services().inNamespace("default").delete();
    client.resourceList(manifests).inNamespace("default").create();
  }

  private void useShortNames() {
    replaceSource(SourceKind.OFFICIAL_IMAGE.manifest("short-names", "default", "old"));
    servers.reportStaticConfiguration("old-%d.old-headless");
  }

  private String variable(String name) {
    return source().getSpec().getTemplate().getSpec().getContainers().getFirst().getEnv().stream()
        .filter(variable -> variable.getName().equals(name))
        .map(EnvVar::getValue)
        .findFirst()
        .orElse("");
  }

  @Test
  void shortNamesAreQualifiedInTheSameRestart() {
    useShortNames();

    cli.run("adopt", "prepare", "old", "--timeout", "0s");

    assertThat(variable("ZOO_SERVERS")).contains("server.3=old-2.old-headless.default:2888:3888");
    assertThat(variable("ZOO_CFG_EXTRA")).contains("reconfigEnabled=true");
  }

  /** A restarted server would otherwise take the versioned list from its peers. */
  @Test
  void preparedSourceGetsQualifiedNamesWithoutDynamicReconfigurationAlsoWhenResumed() {
    useShortNames();
    servers.reportDynamicConfiguration();
    client
        .resource(source())
        .accept(set ->
            set.getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .getEnv()
                .add(new EnvVar("ZOO_CFG_EXTRA", "enforceQuota=true reconfigEnabled=true", null)));
    assertThat(cli.run("adopt", "prepare", "old", "--dry-run").out())
        .contains("second rolling restart");

    cli.run("adopt", "prepare", "old", "--timeout", "0s");
    cli.run("adopt", "prepare", "old", "--timeout", "0s");

    assertThat(restarted).containsExactly("old-0", "old-1");
    assertThat(variable("ZOO_SERVERS")).contains("old-0.old-headless.default:");
    assertThat(variable("ZOO_CFG_EXTRA")).isEqualTo("enforceQuota=true");
  }

  @Test
  void shortNamesThatTheCommandCannotChangeAreRefused() {
    replaceSource(SourceKind.BITNAMI.manifest("bitnami", "default", "old"));
    servers.reportStaticConfiguration("old-%d.old-headless");

    var output = cli.run("adopt", "prepare", "old", "--timeout", "0s");

    assertThat(output.err()).contains("Nothing was changed", "fully qualified");
    assertThat(restarted).isEmpty();
  }

  @Test
  void deploymentLeadsToTheOfflineMethod() {
    replaceSource(
        """
        apiVersion: apps/v1
        kind: Deployment
        metadata: {name: old}
        spec:
          selector: {matchLabels: {app: old}}
          template: {metadata: {labels: {app: old}}, spec: {containers: [{name: zookeeper, image: zookeeper}]}}
        """);
    servers.start("old-7c9d-x2k", Map.of("app", "old"), "leader");
    servers.setZooCfg("dataDir=/data\ndataLogDir=/datalog\n");

    var check = cli.run("adopt", "check", "old");

    assertThat(check.out().replaceAll("\\s+", " "))
        .containsSubsequence(
            "must be migrated offline",
            "source? No.",
            "Deployment",
            "old-7c9d-x2k:/datalog",
            "adopt import");
    assertThat(check.exitCode()).isOne();
    assertThat(cli.run("adopt", "start", "old").err())
        .containsSubsequence("Nothing was changed", "source? No.", "migrate-offline");
    assertThat(prepare().err())
        .contains("Nothing was changed", "adopt check")
        .doesNotContain("restart the");
  }

  @Test
  void mistypedNameIsReportedWithoutPermissionToReadDeployments() {
    var forbidden = new Fault.Reject(403, "Forbidden", "no");
    try (var _ =
        served
            .server()
            .faultInjector()
            .inject(r -> r.resource().equals("deployments"), forbidden)) {
      assertThat(cli.run("adopt", "check", "odl").err()).contains("There is no StatefulSet odl");
    }
  }
}
