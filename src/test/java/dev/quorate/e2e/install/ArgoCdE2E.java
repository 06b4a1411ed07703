package dev.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.e2e.BackgroundPrograms;
import dev.quorate.e2e.Command;
import dev.quorate.testing.GoPrograms;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;

/**
 * Argo CD's real application controller and repository server sync the operator and an ensemble.
 */
@Tag("argocd")
class ArgoCdE2E extends GitOpsTestBase {
  private static final String ARGOCD = "argocd";
  private static final String STATE =
      "{.status.sync.revision} {.status.sync.status} {.status.health.status}";

  private final Path argocd = GoPrograms.ensureBuilt("neighbour", ARGOCD);

  @Override
  void startTool(Path folder) throws IOException {
    cluster.kubectl("create", "namespace", ARGOCD);
    installCrdsIn(argocd.resolve("crds"));
    apply(
        """
        apiVersion: v1
        kind: ConfigMap
        metadata: {name: argocd-cm, labels: {app.kubernetes.io/part-of: argocd}}
        ---
        apiVersion: v1
        kind: Secret
        metadata: {name: argocd-secret, labels: {app.kubernetes.io/part-of: argocd}}
        stringData: {server.secretkey: not-a-secret}
        ---
        apiVersion: argoproj.io/v1alpha1
        kind: AppProject
        metadata: {name: default}
        spec:
          sourceRepos: ["*"]
          destinations: [{server: "*", namespace: "*"}]
          clusterResourceWhitelist: [{group: "*", kind: "*"}]
        """);
    Files.createSymbolicLink(folder.resolve("deploy"), Path.of("deploy").toAbsolutePath());
    Command.run(
        new ProcessBuilder(
                "bash",
                "-ec",
                fromManual("kubectl create configmap argocd-cm")
                    + fromManual("kubectl patch configmap argocd-cm"))
            .directory(folder.toFile()));
    startServers(folder);
    apply(fromManual("kind: Application"));
    cluster.await(
        NAMESPACE, () -> assertThat(application("quorate", STATE)).endsWith(" Synced Healthy"));
    apply(
        """
        apiVersion: argoproj.io/v1alpha1
        kind: Application
        metadata: {name: zookeeper}
        spec:
          project: default
          source: {repoURL: '%s', targetRevision: main, path: apps/zookeeper}
          destination: {server: 'https://kubernetes.default.svc', namespace: %s}
          syncPolicy: {automated: {prune: true, selfHeal: true}, retry: {limit: 0}}
        """
            .formatted(git.configUrl(), NAMESPACE));
  }

  private void startServers(Path folder) throws IOException {
    var helm =
        Path.of(Command.run("dev/install/helm-4").strip().lines().toList().getLast()).getParent();
    var environment =
        Map.of(
            "KUBECONFIG",
            BackgroundPrograms.kubeconfigFor(
                    cluster, ARGOCD, "argocd-application-controller", folder)
                .toString(),
            "PATH",
            String.join(
                File.pathSeparator, argocd.toString(), helm.toString(), System.getenv("PATH")),
            "TMPDIR",
            folder.toString(),
            "ARGOCD_FAKE_IN_CLUSTER",
            "true",
            "ARGOCD_GPG_ENABLED",
            "false");
    var program = argocd.resolve(ARGOCD).toString();
    programs.start(
        "redis",
        Map.of(),
        argocd.resolve("redis/bin/redis-server").toString(),
        "--bind",
        "127.0.0.1",
        "--save",
        "");
    programs.start(
        "argocd-repo-server",
        environment,
        program,
        "argocd-repo-server",
        "--redis=127.0.0.1:6379",
        "--address=127.0.0.1");
    programs.start(
        "argocd-application-controller",
        environment,
        program,
        "argocd-application-controller",
        "--redis=127.0.0.1:6379",
        "--repo-server=127.0.0.1:8081");
  }

  private void apply(String manifest) {
    cluster.kubectlWithInput(manifest, "apply", "-n", ARGOCD, "-f", "-");
  }

  @Override
  void awaitSuccess(String commit) {
    awaitState(commit + " Synced Healthy");
    assertThat(application("quorate", STATE))
        .as("the operator's Application")
        .endsWith(" Synced Healthy");
  }

  @Override
  String awaitFailure(String commit) {
    awaitState(commit + " Synced Degraded");
    return application("zookeeper", STATE);
  }

  @Override
  String awaitFailedPrune(String commit) {
    refresh();
    var operation = "{.status.operationState.phase} {.status.operationState.syncResult.revision}";
    cluster.await(
        NAMESPACE,
        () -> assertThat(application("zookeeper", operation)).isEqualTo("Failed " + commit));
    return application("zookeeper", "{.status.operationState.syncResult.resources[*].message}");
  }

  private void awaitState(String state) {
    refresh();
    cluster.await(NAMESPACE, () -> assertThat(application("zookeeper", STATE)).isEqualTo(state));
  }

  private void refresh() {
    cluster.kubectlIn(
        ARGOCD,
        "annotate",
        "applications",
        "--all",
        "--overwrite",
        "argocd.argoproj.io/refresh=normal");
  }

  private String application(String name, String path) {
    return cluster.kubectlIn(ARGOCD, "get", "application/" + name, "-o=jsonpath=" + path);
  }

  @Override
  void removeTool() {
    deleteCrdsIn(argocd.resolve("crds"), "applications");
    cluster.kubectl("delete", "namespace", ARGOCD);
  }
}
