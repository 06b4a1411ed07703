package dev.quorate.e2e.security;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.CliRunner;
import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.TestEnvironment;
import dev.quorate.e2e.TestNamespace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests a team's whole workflow: two resources in its namespace, and a client that mounts the
 * Secret and needs no other configuration.
 */
@Tag("node")
class UsersE2E {
  private static final String ENSEMBLE_NAMESPACE = "e2e-users";
  private static final String TEAM_NAMESPACE = "e2e-team";

  private RealCluster cluster;

  @Test
  void teamGetsPathThatOtherUsersCannotRead() {
    try (var env = TestEnvironment.inNamespace(ENSEMBLE_NAMESPACE);
        var _ = TestNamespace.recreate(env.cluster(), TEAM_NAMESPACE)) {
      cluster = env.cluster();
      env.zk()
          .apply(
              """
              apiVersion: zookeeper.quorate.dev/v1beta1
              kind: ZookeeperCluster
              metadata: {name: zk}
              spec:
                replicas: 1
                jvm: {heap: 96Mi}
                storage: {data: {size: 1Gi}}
                tls: {clients: Required}
                applications: {namespaces: [e2e-team]}
              """);
      for (var name : new String[] {"orders", "payments"}) {
        apply(userAndZnodeManifests(name));
        cluster.kubectl(
            "wait",
            "--for=condition=Ready",
            "zkuser/" + name,
            "-n",
            TEAM_NAMESPACE,
            "--timeout=180s");
      }
      cluster.kubectl(
          "wait", "--for=condition=Ready", "zkznode/orders", "-n", TEAM_NAMESPACE, "--timeout=60s");

      assertThat(runClientPod("writes", "orders", "$ZOOKEEPER", "create /first 1"))
          .isEqualTo("Succeeded");
      assertThat(runClientPod("reads", "orders", "$ZOOKEEPER", "get /first"))
          .isEqualTo("Succeeded");
      assertThat(runClientPod("steals", "payments", "${ZOOKEEPER%%/*}", "get /e2e-team/orders"))
          .isEqualTo("Failed");
      assertThat(cluster.kubectl("logs", "steals", "-n", TEAM_NAMESPACE))
          .contains("Insufficient permission");
      var shell =
          CliRunner.using(cluster.kubeconfig())
              .run(
                  "shell",
                  "zk",
                  "-n",
                  ENSEMBLE_NAMESPACE,
                  "--superuser",
                  "getAcl",
                  "/e2e-team/orders");
      assertThat(shell.exitCode()).as(shell.err()).isZero();
      assertThat(cluster.kubectl("get", "zkuser,zkznode", "-n", TEAM_NAMESPACE))
          .contains("/e2e-team/orders", "orders-zookeeper", "ZnodeReady", "UserReady");
    }
  }

  @Test
  void nestedZnodesThatAreAppliedWithTheirEnsembleBecomeReady() throws Exception {
    try (var env = TestEnvironment.inNamespace(ENSEMBLE_NAMESPACE)) {
      for (int depth = 5; depth > 0; depth--) {
        env.zk()
            .apply(
                """
                apiVersion: zookeeper.quorate.dev/v1beta1
                kind: ZookeeperZnode
                metadata: {name: depth-%d}
                spec: {clusterRef: {name: zk}, path: %s}
                """
                    .formatted(depth, "/nested".repeat(depth)));
      }
      env.zk().apply(TestEnvironment.threeMemberManifest());

      cluster = env.cluster();
      cluster.await(
          ENSEMBLE_NAMESPACE,
          () ->
              assertThat(cluster.kubectlIn(ENSEMBLE_NAMESPACE, "get", "zkznode").lines())
                  .filteredOn(line -> line.contains("ZnodeReady"))
                  .hasSize(5));
    }
  }

  private void apply(String yaml) {
    cluster.kubectlWithInput(yaml, "apply", "-n", TEAM_NAMESPACE, "-f", "-");
  }

  /** Runs a client pod with the user's Secret and returns the pod's final phase. */
  private String runClientPod(String pod, String user, String server, String command) {
    apply(clientPodManifest(pod, user, server, command));
    var client = cluster.client().pods().inNamespace(TEAM_NAMESPACE).withName(pod);
    cluster.await(
        pod + " ends",
        TEAM_NAMESPACE,
        () -> client.get().getStatus().getPhase().matches("Succeeded|Failed"));
    return client.get().getStatus().getPhase();
  }

  private static String userAndZnodeManifests(String name) {
    return """
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperUser
    metadata: {name: %1$s}
    spec: {clusterRef: {name: zk, namespace: e2e-users}, type: Certificate}
    ---
    apiVersion: zookeeper.quorate.dev/v1beta1
    kind: ZookeeperZnode
    metadata: {name: %1$s}
    spec: {clusterRef: {name: zk, namespace: e2e-users}, owner: %1$s}
    """
        .formatted(name);
  }

  /** The pod does not start until the Secret exists, so the test need not wait for it. */
  private static String clientPodManifest(String pod, String user, String server, String command) {
    return """
    apiVersion: v1
    kind: Pod
    metadata: {name: %s}
    spec:
      restartPolicy: Never
      securityContext: {runAsNonRoot: true, runAsUser: 1000, fsGroup: 1000, seccompProfile: {type: RuntimeDefault}}
      containers:
        - name: client
          image: docker.io/library/zookeeper:3.9.7
          command: [bash, -c, 'zkCli.sh -server "%s" -client-configuration /zookeeper-tls/client.properties %s']
          env: [{name: ZOOKEEPER, valueFrom: {secretKeyRef: {name: %s-zookeeper, key: ZOOKEEPER}}}]
          volumeMounts: [{name: tls, mountPath: /zookeeper-tls, readOnly: true}]
          securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
      volumes: [{name: tls, secret: {secretName: %s-zookeeper, defaultMode: 0440}}]
    """
        .formatted(pod, server, command, user, user);
  }
}
