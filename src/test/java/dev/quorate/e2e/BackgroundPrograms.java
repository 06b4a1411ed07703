package dev.quorate.e2e;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Runs the programs of other projects next to the test, which needs no images. Each has a log in
 * {@code target/e2e-logs}.
 */
public final class BackgroundPrograms implements AutoCloseable {
  private final Map<String, Process> processes = new LinkedHashMap<>();

  public void start(String name, Map<String, String> environment, String... command)
      throws IOException {
    var program =
        new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(log(name).toFile());
    program.environment().putAll(environment);
    processes.put(name, program.start());
  }

  public Path log(String name) throws IOException {
    return Files.createDirectories(Path.of("target", "e2e-logs")).resolve(name + ".log");
  }

  /** Kills a program with all its child processes, as the loss of its machine would. */
  public void kill(String name) {
    var process = processes.remove(name);
    var children = process.descendants().toList();
    process.destroyForcibly().onExit().join();
    children.forEach(ProcessHandle::destroyForcibly);
  }

  /**
   * Returns a kubeconfig for a new ServiceAccount with all permissions. Deletion protection knows
   * the GitOps controllers by the names of their accounts.
   */
  public static Path kubeconfigFor(
      RealCluster cluster, String namespace, String account, Path folder) throws IOException {
    cluster.kubectlIn(namespace, "create", "serviceaccount", account);
    cluster.kubectl("delete", "clusterrolebinding", account, "--ignore-not-found");
    cluster.kubectl(
        "create",
        "clusterrolebinding",
        account,
        "--clusterrole=cluster-admin",
        "--serviceaccount=%s:%s".formatted(namespace, account));
    var kubeconfig = Files.copy(cluster.kubeconfig(), folder.resolve(account + ".kubeconfig"));
    var token = cluster.kubectlIn(namespace, "create", "token", account).strip();
    cluster.kubectl(
        "--kubeconfig=" + kubeconfig, "config", "set-credentials", account, "--token=" + token);
    cluster.kubectl(
        "--kubeconfig=" + kubeconfig,
        "config",
        "set-context",
        "--current",
        "--user=" + account,
        "--namespace=" + namespace);
    return kubeconfig;
  }

  @Override
  public void close() {
    List.copyOf(processes.keySet()).forEach(this::kill);
  }
}
