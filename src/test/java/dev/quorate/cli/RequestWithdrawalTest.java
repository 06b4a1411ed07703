package dev.quorate.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.api.ZookeeperRestore;
import dev.quorate.ensemble.request.Request;
import dev.quorate.ensemble.request.RequestHistory;
import dev.quorate.local.api.request.ApiRequest;
import dev.quorate.local.api.rest.FaultInjector.Fault;
import dev.quorate.local.process.ProcessWaiter;
import dev.quorate.model.job.TaskJson;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.kubernetes.ResourceKeys;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.RequiresPosix;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.function.Predicate;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A command that does not exit with 0 leaves no request behind that could start later (invariant
 * I14). No operator runs, so a request starts only if the test says so.
 */
@Tag("slow")
class RequestWithdrawalTest {
  private static final String CLUSTER_SPEC =
      "{storage: {data: {size: 1Gi}}, restoreFrom: {storage: {claimName: backups}}}";

  @AutoClose private final ApiServerFixture served = new ApiServerFixture();
  private final KubernetesClient client = served.client();
  private CliRunner cli;

  enum Command {
    RESTORE("restore", "zk", "--backup", "good", "--yes"),
    SUBTREE("restore", "zk", "--path", "/app", "--until", "2026-01-01T00:00:00Z", "--yes"),
    REPLACE("replace", "zk", "--member", "zk-0", "--yes", "--wait");

    private final String line;

    Command(String... arguments) {
      line = String.join(" ", arguments);
    }

    String[] with(String... options) {
      var arguments = new ArrayList<>(List.of(line.split(" ", -1)));
      arguments.addAll(List.of(options));
      return arguments.toArray(String[]::new);
    }
  }

  @BeforeEach
  void createEnsemble(@TempDir Path folder) throws IOException {
    cli = CliRunner.using(served.withCrds().kubeconfig(folder));
    client
        .resource(Files.readString(Path.of("crds/zookeeperrestores.zookeeper.quorate.dev.yaml")))
        .create();
    var storage = "storage: {claimName: backups}";
    put("ZookeeperCluster", "zk", CLUSTER_SPEC, "{}");
    var spec = "{clusterRef: {name: zk}, %s%%s}".formatted(storage);
    put("ZookeeperBackup", "good", spec.formatted(""), "{taken: '2026-01-01T00:00:00Z'}");
    put(
        "ZookeeperBackupSchedule",
        "log",
        spec.formatted(", schedule: '@daily', continuous: true"),
        "{}");
    client
        .resource(
            """
            apiVersion: v1
            kind: Pod
            metadata:
              name: zk-0
              namespace: default
              labels: {app.kubernetes.io/managed-by: quorate, zookeeper.quorate.dev/cluster: zk, zookeeper.quorate.dev/role: voter}
            spec: {containers: [{name: zookeeper, image: zookeeper}]}
            """)
        .create();
  }

  private void put(String kind, String name, String spec, String status) {
    var yaml =
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: %s
        metadata: {name: %s, namespace: default}
        spec: %s
        status: %s
        """
            .formatted(kind, name, spec, status);
    HasMetadata existing = client.resource(yaml).get();
    HasMetadata desired = client.resource(yaml).item();
    desired.setMetadata(
        (existing == null ? client.resource(yaml).create() : existing).getMetadata());
    client.resource(desired).updateStatus();
  }

  private static Map<String, String> annotations(HasMetadata object) {
    return Objects.requireNonNullElse(object.getMetadata().getAnnotations(), Map.of());
  }

  private Map<String, String> clusterAnnotations() {
    return annotations(
        client.resources(ZookeeperCluster.class).inNamespace("default").withName("zk").get());
  }

  private List<ZookeeperRestore> restores() {
    return client.resources(ZookeeperRestore.class).inNamespace("default").list().getItems();
  }

  private boolean isRequested() {
    var pod = client.pods().inNamespace("default").withName("zk-0").get();
    return clusterAnnotations().containsKey(Labels.RESTORE)
        || restores().stream().anyMatch(restore -> !restore.isMarkedForDeletion())
        || "true".equals(annotations(pod).get(Labels.REPLACE));
  }

  private static String status(String type, String value, String reason) {
    return "{observedGeneration: 1, conditions: [{type: %s, status: '%s', reason: %s, message: cause, lastTransitionTime: '2026-01-01T00:00:00Z'}]}"
        .formatted(type, value, reason);
  }

  @ParameterizedTest
  @EnumSource
  void timeoutWithdrawsTheRequest(Command command) {
    var result = cli.run(command.with("--timeout", "0s"));

    assertThat(isRequested()).isFalse();
    assertThat(result.exitCode()).isNotZero();
    assertThat(result.err()).contains("withdrawn");
  }

  @ParameterizedTest
  @EnumSource
  void interruptWithdrawsTheRequest(Command command) throws Exception {
    var task = new FutureTask<>(() -> cli.run(command.with()));
    var thread = Thread.ofPlatform().start(task);
    Eventually.holds("the request", this::isRequested);

    thread.interrupt();

    var result = task.get();
    assertThat(isRequested()).isFalse();
    assertThat(result.err()).contains("withdrawn");
  }

  /** The JVM runs no finally block after a signal, so this test needs a separate process. */
  @ParameterizedTest
  @ValueSource(strings = {"restore zk --path /app --until 1m", "changes zk /app --since 1m"})
  @RequiresPosix
  void signalDeletesTheResourceOfAPreview(String arguments, @TempDir Path folder)
      throws IOException {
    var command =
        new ArrayList<>(
            List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
    command.addAll(
        List.of(
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"),
            Main.class.getName()));
    command.addAll(List.of(arguments.split(" ", -1)));
    command.add("--kubeconfig=" + served.kubeconfig(folder));
    var process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve("output").toFile())
            .start();
    try {
      Eventually.holds("the request", this::isRequested);
    } finally {
      process.destroy();
      ProcessWaiter.awaitExit(process);
    }

    assertThat(isRequested()).isFalse();
  }

  @Test
  void replacementOfAMemberWithoutAPodLeavesNoRequest() throws Exception {
    var task = new FutureTask<>(() -> cli.run(Command.REPLACE.with()));
    var thread = Thread.ofPlatform().start(task);
    Eventually.holds("the request", this::isRequested);
    var pod = client.pods().inNamespace("default").withName("zk-0");
    pod.withGracePeriod(0).delete();
    Eventually.holds("the deletion", () -> pod.get() == null);

    thread.interrupt();

    assertThat(task.get().err()).contains("no request to withdraw").doesNotContain("may still run");
  }

  @Test
  void subtreeRestoreThatCannotFinishIsWithdrawn() throws Exception {
    var task = new FutureTask<>(() -> cli.run(Command.SUBTREE.with("--replace")));
    Thread.ofPlatform().start(task);
    Eventually.holds("the request", this::isRequested);
    var restore = restores().getFirst();

    put(
        "ZookeeperRestore",
        restore.getMetadata().getName(),
        client.getKubernetesSerialization().asJson(restore.getSpec()),
        status("Stalled", "True", "PodRefused"));

    var result = task.get();
    assertThat(isRequested()).isFalse();
    assertThat(result.err()).contains("cannot finish", "withdrawn");
  }

  @Test
  void repeatedSubtreeRestoreCreatesNoSecondRequest() {
    assertThat(cli.run(Command.SUBTREE.with("--no-wait")).exitCode()).isZero();
    var repeated = cli.run(Command.SUBTREE.with("--no-wait"));
    assertThat(repeated.exitCode()).isZero();
    assertThat(repeated.out()).contains("already exists").doesNotContain("Created");
    var overlapping =
        cli.run("restore", "zk", "--path", "/app/a", "--until", "1m", "--yes", "--no-wait");

    assertThat(restores()).hasSize(1);
    var cancel = "kubectl delete zkrestore " + restores().getFirst().getMetadata().getName();
    assertThat(overlapping.err()).contains(cancel);
    assertThat(cli.run("status", "zk").out()).contains(cancel);
    assertThat(cli.run("doctor", "zk").out()).contains(cancel);
  }

  @Test
  void repeatedCommandFollowsTheRestoreThatIsRunning() {
    var first = Map.of(Labels.RESTORE, "good first");
    startRecovering(first);

    assertThat(cli.run(Command.RESTORE.with()).exitCode()).isZero();
    assertThat(clusterAnnotations()).isEqualTo(first);
  }

  @Test
  void repeatedCommandFollowsTheRecoveryThatIsRunning() {
    var first = Map.of(Labels.RECOVER_FROM, "zk-0 first");
    startRecovering(first);

    var result = cli.run("recover", "zk", "--yes");

    assertThat(result.exitCode()).as(result.err()).isZero();
    assertThat(clusterAnnotations()).isEqualTo(first);
  }

  /** With ephemeral storage, the command waits for the operator, and then restarts containers. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void interruptedRecoveryIsWithdrawnUnlessItHasStarted(boolean hasStarted) throws Exception {
    client.resources(ZookeeperCluster.class).inNamespace("default").withName("zk").delete();
    put("ZookeeperCluster", "zk", "{storage: {type: Ephemeral, acknowledgeDataLoss: true}}", "{}");
    var task = new FutureTask<>(() -> cli.run("recover", "zk", "--from", "zk-0", "--yes"));
    var thread = Thread.ofPlatform().start(task);
    Eventually.holds("the request", () -> clusterAnnotations().containsKey(Labels.RECOVER_FROM));
    if (hasStarted) {
      client
          .resource(
              """
              apiVersion: v1
              kind: ConfigMap
              metadata: {name: zk-membership, namespace: default}
              data: {history: '%s'}
              """
                  .formatted(clusterAnnotations().get(Labels.RECOVER_FROM)))
          .create();
    }

    thread.interrupt();

    assertThat(task.get().err()).contains(hasStarted ? "has started" : "was withdrawn");
    assertThat(clusterAnnotations().containsKey(Labels.RECOVER_FROM)).isEqualTo(hasStarted);
  }

  private void startRecovering(Map<String, String> request) {
    client
        .resources(ZookeeperCluster.class)
        .inNamespace("default")
        .withName("zk")
        .accept(zk -> zk.getMetadata().setAnnotations(request));
    put("ZookeeperCluster", "zk", CLUSTER_SPEC, status("Ready", "False", "Recovering"));
  }

  private void after(Predicate<ApiRequest> request, Runnable action) {
    served.server().faultInjector().inject(request, new Fault.ApplyThen(action), 1);
  }

  private void afterPatchOf(String resource, Runnable action) {
    after(request -> request.verb().equals("patch") && request.resource().equals(resource), action);
  }

  private void putConfigMap(String name, String key, String value) {
    client
        .resource(
            new ConfigMapBuilder()
                .withNewMetadata()
                .withNamespace("default")
                .withName(name)
                .endMetadata()
                .addToData(key, value)
                .build())
        .forceConflicts()
        .serverSideApply();
  }

  private void recordRequest(Request.Kind kind, String value, Request.State state) {
    var request = new Request(kind, value, state, Instant.EPOCH);
    putConfigMap(
        "zk-requests",
        "requests.json",
        TaskJson.write(new RequestHistory("uid", List.of(request))));
  }

  private void beginHistory(String request) {
    putConfigMap("zk-membership", "history", "restore " + request);
  }

  /**
   * A ResourceQuota rejects the first pod, so neither a pod nor the Ready reason shows the start.
   */
  @Test
  void restoreThatHasBegunItsHistoryIsNotWithdrawn() {
    startRecovering(Map.of(Labels.RECOVER_FROM, "zk-0 first"));
    afterPatchOf("zookeeperclusters", () -> beginHistory(clusterAnnotations().get(Labels.RESTORE)));

    var result = cli.run(Command.RESTORE.with("--timeout", "0s"));

    assertThat(result.err()).isEmpty();
    assertThat(result.out()).contains("started the restore");
    assertThat(isRequested()).isTrue();
  }

  /** The operator has checked the annotation before its removal, and writes after it. */
  @ParameterizedTest
  @CsvSource({"true, had already started", "false, will not start later"})
  void withdrawalWaitsForAnOperatorThatMayBeStartingTheRestore(boolean starts, String outcome) {
    afterPatchOf(
        "zookeeperclusters",
        () -> {
          var value = clusterAnnotations().get(Labels.RESTORE);
          recordRequest(Request.Kind.RESTORE, value, Request.State.HELD);
          afterPatchOf(
              "zookeeperclusters",
              () ->
                  after(
                      request -> "zk-membership".equals(request.name()),
                      () -> {
                        if (starts) {
                          beginHistory(value);
                        } else {
                          recordRequest(Request.Kind.RESTORE, value, Request.State.CANCELED);
                        }
                      }));
        });

    assertThat(cli.run(Command.RESTORE.with("--timeout", "0s")).err()).contains(outcome);
    assertThat(isRequested()).isFalse();
  }

  @ParameterizedTest
  @EnumSource(names = {"RESTORE", "REPLACE"})
  void withdrawalThatCannotBeConfirmedIsNotReportedAsDone(Command command) {
    served
        .server()
        .faultInjector()
        .inject(
            request -> request.resource().equals("configmaps"),
            new Fault.Reject(403, "Forbidden", "no"));

    var result = cli.run(command.with("--timeout", "0s"));

    assertThat(isRequested()).isFalse();
    assertThat(result.err()).contains("may have started").doesNotContain("withdrawn");
  }

  @Test
  void restoreOfStoppedMembersPromisesNoTrial() {
    client
        .resource(
            """
            apiVersion: apps/v1
            kind: StatefulSet
            metadata:
              name: zk
              namespace: default
              labels: {app.kubernetes.io/managed-by: quorate, zookeeper.quorate.dev/cluster: zk}
            spec:
              replicas: 0
              selector: {matchLabels: {app: zk}}
              template: {metadata: {labels: {app: zk}}, spec: {containers: [{name: zookeeper, image: zookeeper}]}}
            """)
        .create();

    var result = cli.run(Command.RESTORE.with("--timeout", "0s"));

    assertThat(result.out() + result.err())
        .contains("No trial pod")
        .doesNotContain("A trial pod", "The trial pod");
  }

  private Resource<HasMetadata> pvc() {
    return client.resource(
        """
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: data-zk-0, namespace: default}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """);
  }

  private void deletePvc() {
    pvc().patch(PatchContext.of(PatchType.JSON_MERGE), "{\"metadata\":{\"finalizers\":null}}");
    pvc().delete();
  }

  @Test
  void replacementThatHasItsNewPvcIsNotReportedAsWithdrawn() {
    pvc().create();
    afterPatchOf(
        "pods",
        () -> {
          deletePvc();
          pvc().create();
        });

    assertThat(cli.run(Command.REPLACE.with("--timeout", "0s")).err())
        .contains("already deleted")
        .doesNotContain("withdrawn");
  }

  @Test
  void withdrawalWaitsForAnOperatorThatMayBeDeletingThePvcs() {
    pvc().create();
    recordRequest(Request.Kind.REPLACEMENT, "zk-0", Request.State.STARTED);
    after(
        request -> "zk-requests".equals(request.name()),
        () -> {
          deletePvc();
          client.configMaps().inNamespace("default").withName("zk-requests").delete();
        });

    assertThat(cli.run(Command.REPLACE.with("--timeout", "0s")).err())
        .contains("already deleted")
        .doesNotContain("withdrawn");
  }

  @Test
  void subtreeRestoreWhosePodStartsDuringTheWithdrawalIsReportedAsIncomplete() {
    var pod =
        Yaml.parse(
            Pod.class,
            "{metadata: {name: subtree, namespace: default, finalizers: [example.com/terminating], labels: {%s: zk}}, spec: {containers: [{name: %s, image: quorate}]}}",
            Labels.BACKUP_OF,
            ResourceKeys.BACKUP_CONTAINER);
    after(
        request -> request.verb().equals("create"),
        () -> pod.addOwnerReference(restores().getFirst()));
    after(
        request -> request.verb().equals("delete"),
        () -> {
          client.resource(pod).create();
          client
              .resource(pod)
              .subresource("status")
              .patch(
                  PatchContext.of(PatchType.JSON_MERGE),
                  "{\"status\":{\"containerStatuses\":[{\"name\":\"%s\",\"state\":{\"running\":{}}}]}}"
                      .formatted(ResourceKeys.BACKUP_CONTAINER));
        });

    assertThat(cli.run(Command.SUBTREE.with("--timeout", "0s")).err())
        .contains("may be incomplete");
  }
}
