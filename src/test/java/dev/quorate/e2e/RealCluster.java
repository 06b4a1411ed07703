package dev.quorate.e2e;

import dev.quorate.testing.Eventually;
import dev.quorate.testing.Kubectl;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/** The Kubernetes cluster that {@code KUBECONFIG} points to, accessed as its administrator. */
public final class RealCluster implements AutoCloseable {
  private final KubernetesClient client;
  private final Kubectl kubectl;

  private final Path kubeconfig;

  private final String operatorNamespace;

  private RealCluster(Path kubeconfig, String operatorNamespace) {
    this.client =
        new KubernetesClientBuilder()
            .withConfig(Config.fromKubeconfig(kubeconfig.toFile()))
            .build();
    this.operatorNamespace = operatorNamespace;
    // Tests install CRDs with different versions, so they must not share kubectl's discovery cache.
    var cache = Path.of("target", "kubectl-cache", UUID.randomUUID().toString()).toAbsolutePath();
    this.kubectl = new Kubectl(kubeconfig, Map.of("KUBECACHEDIR", cache.toString()));
    this.kubeconfig = kubeconfig;
  }

  public static RealCluster connect() {
    var kubeconfig =
        Optional.ofNullable(System.getenv("KUBECONFIG"))
            .orElseThrow(() ->
                new IllegalStateException(
                    "KUBECONFIG is not set: name the cluster that the operator may be installed in"));
    return new RealCluster(Path.of(kubeconfig), InstalledOperator.NAMESPACE);
  }

  /**
   * Returns another connection, whose default namespace has an operator of its own.
   *
   * @param file where to write the kubeconfig of that connection
   */
  public RealCluster forNamespace(String namespace, Path file) throws IOException {
    Files.writeString(file, kubectl("config", "view", "--flatten", "--minify"));
    new Kubectl(file).runOrFail("", "config", "set-context", "--current", "--namespace", namespace);
    return new RealCluster(file, namespace + "-operator");
  }

  public String operatorNamespace() {
    return operatorNamespace;
  }

  public Path kubeconfig() {
    return kubeconfig;
  }

  /**
   * Deletes the CRDs, which no uninstall method removes. The API server enforces a deleted
   * protection policy for a moment longer, so this waits until it accepts the request.
   */
  public void deleteCrds() {
    await(
        InstalledOperator.NAMESPACE,
        () ->
            kubectl(
                "delete",
                "crd",
                "zookeeperclusters.zookeeper.quorate.dev",
                "zookeeperusers.zookeeper.quorate.dev",
                "zookeeperznodes.zookeeper.quorate.dev",
                "zookeeperbackups.zookeeper.quorate.dev",
                "zookeeperbackupschedules.zookeeper.quorate.dev",
                "zookeeperrestores.zookeeper.quorate.dev",
                "--ignore-not-found"));
  }

  /** Returns the address at which pods reach processes that run directly on the node. */
  public String nodeAddress() {
    return client.nodes().list().getItems().getFirst().getStatus().getAddresses().stream()
        .filter(address -> address.getType().equals("InternalIP"))
        .findFirst()
        .orElseThrow()
        .getAddress();
  }

  public KubernetesClient client() {
    return client;
  }

  /** Runs kubectl. Fails if the exit code is not 0. */
  public String kubectl(String... arguments) {
    return kubectl.runOrFail("", arguments);
  }

  /** Runs kubectl in a namespace. Fails if the exit code is not 0. */
  public String kubectlIn(String namespace, String... arguments) {
    return kubectl(
        Stream.concat(Stream.of("-n", namespace), Stream.of(arguments)).toArray(String[]::new));
  }

  /** Runs kubectl with the given standard input. Fails if the exit code is not 0. */
  public String kubectlWithInput(String input, String... arguments) {
    return kubectl.runOrFail(input, arguments);
  }

  /** Runs kubectl and returns its result, even if it fails. */
  public Kubectl.Output tryKubectl(String input, String... arguments) {
    return kubectl.runWithInput(input, arguments);
  }

  /** Marks the nodes as unschedulable. Their existing pods keep running. */
  public void cordon(List<String> nodes) {
    nodes.forEach(node -> kubectl("cordon", node));
  }

  /** Marks the nodes as schedulable again. */
  public void uncordon(List<String> nodes) {
    nodes.forEach(node -> kubectl("uncordon", node));
  }

  public boolean isCordoned(String node) {
    return Boolean.TRUE.equals(client.nodes().withName(node).get().getSpec().getUnschedulable());
  }

  /**
   * Waits until the condition is true. The failure message includes diagnostics of the namespace.
   */
  public void await(String description, String namespace, Callable<Boolean> condition) {
    Eventually.holds(description, condition, () -> diagnostics(namespace));
  }

  /**
   * Waits until all assertions pass in the same poll. The failure message includes the last failure
   * and diagnostics of the namespace.
   */
  public void await(String namespace, ThrowingRunnable assertions) {
    Eventually.passes(assertions, () -> diagnostics(namespace));
  }

  public String diagnostics(String namespace) {
    return String.join(
        "\n",
        tryKubectl("", "-n", namespace, "get", "zkc,pods,pvc", "-o", "wide").text(),
        tryKubectl("", "-n", namespace, "describe", "zkc").text(),
        tryKubectl("", "-n", namespace, "get", "events").text(),
        tryKubectl(
                "",
                "-n",
                namespace,
                "logs",
                "-l",
                "app.kubernetes.io/name=zookeeper",
                "--tail=25",
                "--prefix")
            .text(),
        tryKubectl(
                "",
                "-n",
                operatorNamespace,
                "logs",
                "-l",
                "app.kubernetes.io/name=quorate",
                "--tail=40",
                "--prefix")
            .text());
  }

  @Override
  public void close() {
    client.close();
  }
}
