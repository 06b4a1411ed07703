package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.MigrationGoal;
import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperClusterStatus;
import dev.quorate.cli.command.ExitCode;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.Role;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.RequiresPosix;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests when the {@code adopt} commands refuse a step, with a source {@code old} and no operator.
 */
@Tag("slow")
class AdoptStepCommandsTest {
  private static final Path OBJECTS =
      Path.of("src/test/resources/migration/source-and-cluster.yaml");

  @AutoClose private ApiServerFixture served;
  private KubernetesClient client;
  private String objects;
  private FakeServers servers;
  private CliRunner cli;

  @BeforeEach
  void createObjects(@TempDir Path folder) throws IOException {
    served = new ApiServerFixture().withCrds();
    client = served.client();
    objects = Files.readString(OBJECTS);
    client.resourceList(objects).inNamespace("default").create();
    servers = new FakeServers(served);
    cli = CliRunner.using(served.kubeconfig(folder), Clock.systemUTC(), servers);
  }

  private ZookeeperCluster cluster() {
    return client.resources(ZookeeperCluster.class).inNamespace("default").withName("zk").get();
  }

  private StatefulSet source() {
    return client.apps().statefulSets().inNamespace("default").withName("old").get();
  }

  private Service service() {
    return client.services().inNamespace("default").withName("old").get();
  }

  private void scaleSource(int replicas) {
    client.resource(source()).accept(statefulSet -> statefulSet.getSpec().setReplicas(replicas));
  }

  private void report(String type, String status, String reason) {
    var cluster = cluster();
    cluster.setStatus(
        Yaml.parse(
            ZookeeperClusterStatus.class,
            "{observedGeneration: %d, conditions: [{type: %s, status: '%s', reason: %s, message: text, lastTransitionTime: '2026-01-01T00:00:00Z'}]}",
            cluster.getMetadata().getGeneration(),
            type,
            status,
            reason));
    client.resource(cluster).updateStatus();
  }

  @Test
  void finishWaitsForTheCutoverAndForTheOldPods() {
    report("Ready", "False", "FollowingSource");
    assertThat(cli.run("adopt", "finish", "zk").err())
        .contains("Nothing was changed", "adopt cutover zk");

    report("Ready", "True", "EnsembleReady");
    assertThat(cli.run("adopt", "finish", "zk").err()).contains("the source still has pods");
    assertThat(cluster().getSpec().migrateFrom()).isNotNull();
  }

  @Test
  void finishDetachesTheServicesAndResumesAfterTheSourceIsDeleted() {
    startMembers(3);
    scaleSource(0);
    report("Ready", "True", "EnsembleReady");
    var before = service();
    assertThat(cli.run("adopt", "finish", "old", "--dry-run").out())
        .contains("Detach Service old ", "Argo CD", "old:2182");
    assertThat(service()).isEqualTo(before);

    var spec = cluster().getSpec();
    assertThat(cli.run("adopt", "finish", "old").exitCode()).isZero();
    // This is the state after an interruption just before the placeholder is created.
    client.resource(source()).delete();
    client.resource(cluster()).accept(cluster -> cluster.setSpec(spec));
    report("Ready", "True", "EnsembleReady");
    assertThat(cli.run("adopt", "finish", "old").exitCode()).isZero();

    assertThat(service().getMetadata().getUid()).isEqualTo(before.getMetadata().getUid());
    assertThat(service().getMetadata().getLabels())
        .containsOnlyKeys("zookeeper.quorate.dev/migrated-to");
    assertThat(service().getMetadata().getAnnotations())
        .doesNotContainKey("meta.helm.sh/release-name")
        .containsKey("argocd.argoproj.io/sync-options");
    assertThat(source().getSpec().getSelector().getMatchLabels()).doesNotContainKey("app");
    assertThat(cluster().getSpec().migrateFrom()).isNull();
    assertThat(cli.run("adopt", "rollback", "zk").err()).contains("is finished");
  }

  @Test
  void rollbackIsRefusedAfterTheLastServerHasStopped() {
    scaleSource(0);

    assertThat(cli.run("adopt", "rollback", "zk").err()).contains("cannot be rolled back");
  }

  @Test
  void rollbackStartsEvenIfTheNewEnsembleIsStalled() {
    report("Stalled", "True", "ImageUnavailable");

    assertThat(cli.run("adopt", "rollback", "zk", "--timeout", "0s").out())
        .contains("Route the source's Services to its own pods");
  }

  /** Only the command starts source servers, so a rollback cannot complete by surprise. */
  @Test
  void rollbackThatEndsEarlyStartsNoServerAndNamesTheCommandThatCancelsIt() {
    scaleSource(1);
    report("Ready", "False", "MoveHeld");

    for (int attempt = 0; attempt < 2; attempt++) {
      var result = cli.run("adopt", "rollback", "zk", "--timeout", "0s");

      assertThat(result.exitCode()).isEqualTo(ExitCode.PROBLEMS);
      assertThat(result.out()).contains("To cancel it: kubectl zk adopt cutover zk");
      assertThat(source().getSpec().getReplicas()).isOne();
      report("Paused", "True", "Paused");
    }
  }

  private void setGoal(String goal) {
    client
        .resource(cluster())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\":{\"migrateFrom\":{\"until\":\"%s\"}}}".formatted(goal));
  }

  /** Like the operator, answers a spec with a status that has this entry in {@code blocked}. */
  private void reportRequest(String goal, String sourceServer) {
    setGoal(goal);
    var cluster = cluster();
    cluster.setStatus(
        Yaml.parse(
            ZookeeperClusterStatus.class,
            "{observedGeneration: %d, blocked: [{sourceServer: %s}], conditions: [{type: Ready, status: 'False', reason: MoveHeld, message: any wording, lastTransitionTime: '2026-01-01T00:00:00Z'}]}",
            cluster.getMetadata().getGeneration(),
            sourceServer));
    client.resource(cluster).updateStatus();
  }

  @Test
  void rollbackStartsTheServerThatTheStatusNames() {
    scaleSource(1);
    reportRequest("Following", "{action: Start, host: old-1.old-headless.default}");

    cli.run("adopt", "rollback", "zk", "--timeout", "0s");

    assertThat(source().getSpec().getReplicas()).isEqualTo(2);
  }

  @Test
  void rollbackToExternalServersSaysThatTheUserStartsThem() {
    client.resource(source()).delete();

    assertThat(cli.run("adopt", "rollback", "zk", "--timeout", "0s").out())
        .contains("you must start its stopped servers", "only when this command names it")
        .doesNotContain("no further source server starts");
  }

  @Test
  void commandStopsWhenGitReversesTheDirection() {
    var rollback =
        CompletableFuture.supplyAsync(
            () -> cli.run("adopt", "rollback", "zk"), Thread::startVirtualThread);
    Eventually.holds(
        "the rollback is requested",
        () -> cluster().getSpec().migrateFrom().until() == MigrationGoal.FOLLOWING);

    setGoal("Moved");

    assertThat(rollback.join().err()).contains("has changed spec.migrateFrom.until");
  }

  @Test
  void keepLastNeverStopsTheLastServer() {
    scaleSource(1);
    startMembers(1);
    reportRequest("Moved", "{action: Stop, host: old-0.old-headless.default}");

    var output =
        cli.run("adopt", "cutover", "zk", "--keep-last", "--services-only", "--timeout", "0s");

    assertThat(output.out()).as(output.err()).contains("One source server is left");
    assertThat(source().getSpec().getReplicas()).isOne();
  }

  private void startMembers(int count) {
    for (int n = 0; n < count; n++) {
      startMember(n);
    }
    client
        .resource(
            "apiVersion: v1\nkind: Service\nmetadata: {name: zk-client}\nspec: {ports: [{name: client, port: 2181}]}")
        .inNamespace("default")
        .create();
  }

  private void startMember(int n) {
    servers.start("zk-" + n, Labels.memberLabels("zk", Role.VOTER), n == 0 ? "leader" : "follower");
  }

  private void requestFirstStop(int members) {
    startMembers(members);
    for (int n = 0; n < 3; n++) {
      servers.start("old-" + n, Map.of(), "follower");
    }
    reportRequest("Moved", "{action: Stop, host: old-2.old-headless.default}");
  }

  private CliRunner.Output cutover() {
    return cli.run("adopt", "cutover", "zk", "--services-only", "--timeout", "0s");
  }

  @Test
  void cutoverStopsNoServerUntilEveryMemberServesInAQuorum() {
    requestFirstStop(2);
    assertThat(cutover().out()).contains("zk-2 is not serving");

    startMember(2);
    servers.answerAs("zk-2", "read-only");
    assertThat(cutover().out()).contains("zk-2 is not serving");
    assertThat(source().getSpec().getReplicas()).isEqualTo(3);

    servers.answerAs("zk-2", "follower");
    cutover();
    assertThat(source().getSpec().getReplicas()).isEqualTo(2);
  }

  @Test
  void rollbackDoesNotRouteClientsToASourceThatIsNotServing() {
    requestFirstStop(3);
    cutover();
    scaleSource(1);
    servers.answerAs("old-0", "out-of-quorum");
    var redirected = service();

    var output = cli.run("adopt", "rollback", "zk", "--timeout", "0s");

    assertThat(service()).isEqualTo(redirected);
    assertThat(cluster().getSpec().migrateFrom().until()).isEqualTo(MigrationGoal.MOVED);
    assertThat(output.err()).contains("Nothing was changed", "adopt cutover zk");

    servers.answerAs("old-0", "follower");
    cli.run("adopt", "rollback", "zk", "--timeout", "0s");
    assertThat(service().getSpec().getSelector()).containsOnlyKeys("app");
  }

  @Test
  void rollbackAfterTheClusterWasDeletedNamesTheCommandThatRestoresTheServices() {
    requestFirstStop(3);
    cutover();
    client.resource(cluster()).delete();

    assertThat(cli.run("adopt", "rollback", "old").err())
        .contains("adopt redirect old -n default --undo");
    cli.run("adopt", "redirect", "old", "--undo");
    assertThat(service().getSpec().getSelector()).containsOnlyKeys("app");
  }

  @Test
  void cutoverDoesNotRedirectPodNamesToADifferentPort() {
    client
        .resource(source())
        .accept(set ->
            set.getSpec()
                .getTemplate()
                .getSpec()
                .getContainers()
                .getFirst()
                .setEnv(List.of(new EnvVar("ZOO_PORT_NUMBER", "2182", null))));
    requestFirstStop(3);

    var output = cli.run("adopt", "cutover", "zk", "--timeout", "0s");

    assertThat(source().getSpec().getReplicas()).isEqualTo(3);
    assertThat(output.err()).contains("port 2182", "--services-only");
    cutover();
    assertThat(source().getSpec().getReplicas()).isEqualTo(2);
  }

  @Test
  void sourceWithAbsoluteHostNamesIsNotTakenForAnExternalOne() {
    client.resource(cluster()).delete();
    client
        .resource(
            objects
                .substring(0, objects.indexOf("---"))
                .replace(".default:", ".default.svc.cluster.local.:"))
        .inNamespace("default")
        .create();
    var cluster = cluster();
    cluster.setStatus(
        Yaml.parse(
            ZookeeperClusterStatus.class,
            "{endpoint: 'zk-client.default.svc.cluster.local:2181'}"));
    client.resource(cluster).updateStatus();

    assertThat(cli.run("adopt", "rollback", "zk", "--dry-run").out())
        .contains("Route the source's Services to its own pods");
  }

  /** The user may have applied the manifest without the check, or changed the source later. */
  @Test
  void cutoverDoesNotScaleASourceThatWouldLoseItsPvcs() {
    requestFirstStop(3);
    client
        .resource(source())
        .patch(
            PatchContext.of(PatchType.JSON_MERGE),
            "{\"spec\":{\"persistentVolumeClaimRetentionPolicy\":{\"whenScaled\":\"Delete\"}}}");

    assertThat(cutover().err()).contains("whenScaled");
    assertThat(source().getSpec().getReplicas()).isEqualTo(3);
  }

  /** Members that have started on the PVCs of an earlier ensemble are Ready without the data. */
  @Test
  void cutoverLeavesASourceAloneThatTheMembersNeverJoined() {
    requestFirstStop(3);
    report("Ready", "True", "EnsembleReady");
    servers.answerAs("old-1", "leader");
    var before = service();

    assertThat(cutover().err()).contains("old-1", "separate ensemble");
    assertThat(source().getSpec().getReplicas()).isEqualTo(3);
    assertThat(service()).isEqualTo(before);

    servers.answerAs("old-1", "loading");
    assertThat(cutover().out()).contains("old-1");
    assertThat(source().getSpec().getReplicas()).isEqualTo(3);

    servers.answerAs("old-1", "out-of-quorum");
    cutover();
    assertThat(source().getSpec().getReplicas()).isEqualTo(2);
  }

  @Test
  void commandsDoNotReportAnEarlierStageOfACompletedCutover() {
    client.resource(source()).delete();
    setGoal("Moved");
    report("Ready", "True", "EnsembleReady");

    assertThat(cli.run("adopt", "cutover", "zk", "--keep-last").out())
        .contains("have replaced the source");
    assertThat(cli.run("adopt", "start", "old", "--to", "zk").out())
        .doesNotContain("follow the source")
        .contains("adopt cutover zk");
  }

  private HasMetadata createOldPvc() {
    return client
        .resource(
            "apiVersion: v1\nkind: PersistentVolumeClaim\nmetadata: {name: data-old-0, namespace: default, finalizers: [example.com/stays]}\nspec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}")
        .create();
  }

  private CliRunner.Output finishAndDeleteVolumes() {
    return cli.run("adopt", "finish", "zk", "--delete-old-volumes", "--timeout", "0s");
  }

  /** The status stays Ready while the operator is down. */
  @Test
  void oldVolumesAreDeletedOnlyWhileTheMembersServeAndNoPodUsesThem() {
    scaleSource(0);
    report("Ready", "True", "EnsembleReady");
    var pvc = createOldPvc();
    startMembers(3);
    servers.answerAs("zk-1", "out-of-quorum");
    assertThat(finishAndDeleteVolumes().out()).contains("zk-1 is not serving");

    servers.answerAs("zk-1", "follower");
    servers.start("old-0", Map.of(), "out-of-quorum");
    assertThat(finishAndDeleteVolumes().out()).contains("old-0 still uses PVC data-old-0");
    assertThat(client.resource(pvc).get().isMarkedForDeletion()).isFalse();

    client.pods().inNamespace("default").withName("old-0").delete();
    var output = finishAndDeleteVolumes();
    assertThat(client.resource(pvc).get().isMarkedForDeletion()).isTrue();
    assertThat(output.out()).contains("PVC data-old-0 is being deleted");
    assertThat(output.exitCode()).isOne();
  }

  /** Without spec.migrateFrom, no later command could detach the source's Services. */
  @Test
  void finishDoesNotTakeAnUnreadableSourceForAnExternalOne() {
    report("Ready", "True", "EnsembleReady");
    served
        .server()
        .faultInjector()
        .inject(
            request -> request.resource().equals("statefulsets"),
            new Fault.Reject(403, "Forbidden", "forbidden"));

    var output = cli.run("adopt", "finish", "zk");

    assertThat(cluster().getSpec().migrateFrom()).isNotNull();
    assertThat(output.err()).contains("Nothing was changed", "StatefulSet old");
  }

  /** This is the state after an interrupted rollback with --from-file. */
  @Test
  void rollbackKeepsTheCredentialsThatAMemberStillUses() {
    client.resource(cluster()).delete();
    client
        .resource(
            Yaml.parse(
                Pod.class,
                "{metadata: {name: old-0, namespace: default, annotations: {%s: a}}, spec: {containers: [{name: a, image: a}]}}",
                Labels.REVISION))
        .create();
    var copy =
        client
            .resource(
                "apiVersion: v1\nkind: Secret\nmetadata: {name: old-previous-tls, namespace: default, labels: {zookeeper.quorate.dev/copied-for: old}}")
            .create();

    var output = cli.run("adopt", "rollback", "old");

    assertThat(client.resource(copy).get()).isNotNull();
    assertThat(output.err()).contains("--from-file");
  }

  @Test
  void startDoesNotContinueTheMigrationOfAnotherSource() {
    assertThat(cli.run("adopt", "start", "other", "--to", "zk").err())
        .contains("does not migrate from other");
  }

  @Test
  void prepareRestartsNothingWithoutAQuorum() {
    var before = source();

    var output = cli.run("adopt", "prepare", "old");

    assertThat(output.exitCode()).isOne();
    assertThat(output.err()).contains("Nothing was changed", "restore the quorum");
    assertThat(source()).isEqualTo(before);
  }

  /** The user has followed the operator's status instead of running the cutover command. */
  @Test
  void finishLeavesNoServiceThatSelectsTheOldPods() {
    startMembers(3);
    scaleSource(0);
    report("Ready", "True", "EnsembleReady");

    assertThat(cli.run("adopt", "finish", "zk").exitCode()).isZero();

    assertThat(service().getSpec().getSelector()).isEqualTo(Labels.roleSelector("zk", Role.VOTER));
  }

  private Service governingService() {
    return client.services().inNamespace("default").withName("old-headless").get();
  }

  /** Pravega's pods are ready only as voters, and get a vote only if their names resolve. */
  @Test
  void rollbackPublishesTheNamesOfUnreadySourcePods() {
    scaleSource(1);
    reportRequest("Following", "{action: Start, host: old-1.old-headless.default}");

    cli.run("adopt", "rollback", "zk", "--timeout", "0s");

    assertThat(governingService().getSpec().getPublishNotReadyAddresses()).isTrue();
  }

  @Test
  void cutoverStopsNoServerWhileClientsCanUseTheAddressOfTheGoverningService() {
    client.resource(governingService()).delete();
    client
        .resource(
            Yaml.parse(
                Service.class,
                "{metadata: {name: old-headless, namespace: default}, spec: {selector: {app: old}, ports: [{name: a, port: 2888}, {name: b, port: 2181}]}}"))
        .create();
    requestFirstStop(3);

    var output = cutover();

    assertThat(source().getSpec().getReplicas()).isEqualTo(3);
    assertThat(output.err()).contains("Service old-headless", "not headless");

    client.resource(governingService()).accept(live -> live.getSpec().getPorts().removeLast());
    cutover();
    assertThat(source().getSpec().getReplicas()).isEqualTo(2);
  }

  /** The pods of HelmForge's chart start only when the names of all servers resolve. */
  @Test
  void rollbackKeepsTheNameOfEachStoppedPodUntilItStarts() {
    requestFirstStop(3);
    scaleSource(1);
    cli.run("adopt", "redirect", "old", "--to", "zk");
    var slices = client.discovery().v1().endpointSlices().inNamespace("default");

    reportRequest("Following", "{action: Start, host: old-1.old-headless.default}");
    cli.run("adopt", "rollback", "zk", "--timeout", "0s");
    assertThat(slices.list().getItems())
        .flatMap(slice -> slice.getEndpoints())
        .map(endpoint -> endpoint.getHostname())
        .containsExactly("old-2");

    reportRequest("Following", "{action: Start, host: old-2.old-headless.default}");
    cli.run("adopt", "rollback", "zk", "--timeout", "0s");
    assertThat(slices.list().getItems()).isEmpty();
  }

  /** A start script or a Secret can enable SASL and TLS without a trace in the pod template. */
  @Test
  @RequiresPosix
  void startRefusesASourceWhoseSettingsCannotBeRead() {
    requestFirstStop(0);

    assertThat(cli.run("adopt", "start", "old", "--to", "new").err())
        .contains("Nothing was changed", "may use SASL or TLS");

    servers.setZooCfg("dataDir=/data");
    assertThat(cli.run("adopt", "start", "old", "--to", "new").err()).doesNotContain("SASL");
  }
}
