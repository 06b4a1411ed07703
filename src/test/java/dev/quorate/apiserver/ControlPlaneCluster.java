package dev.quorate.apiserver;

import dev.quorate.Main;
import dev.quorate.artifacts.HelmCommand;
import dev.quorate.local.controllers.ClusterInformers;
import dev.quorate.local.controllers.PersistentVolumeController;
import dev.quorate.local.controllers.PodScheduler;
import dev.quorate.local.controllers.PvcController;
import dev.quorate.local.controllers.VolumeDirectories;
import dev.quorate.local.kubelet.Kubelet;
import dev.quorate.local.kubelet.KubeletSettings;
import dev.quorate.local.kubelet.LocalOperatorImage;
import dev.quorate.local.kubelet.ProcessSupervisor;
import dev.quorate.local.kubelet.ZooKeeperImages;
import dev.quorate.local.process.SpaceFreePaths;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Kubectl;
import dev.quorate.testing.OperatorJvm;
import dev.quorate.testing.OperatorMetrics;
import dev.quorate.testing.SlowMachineSettings;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A real control plane with a simulated node, which is the only part that cannot run here. Pods are
 * ZooKeeper processes on this machine. StatefulSets, PDBs, endpoints and garbage collection are
 * handled by the real Kubernetes controllers. The operator is installed as with {@code kubectl
 * apply -k deploy}, and runs outside the cluster with its service account's token.
 */
final class ControlPlaneCluster implements AutoCloseable {
  private static final String POD = "quorate-0";
  static final String OPERATOR_NAMESPACE = "quorate-system";
  static final String OPERATOR = "quorate";

  private final ControlPlane controlPlane = ControlPlane.start();
  private final ProcessSupervisor processSupervisor = new ProcessSupervisor();
  private final KubernetesClient nodeClient;
  private final ClusterInformers informers;
  private final List<AutoCloseable> nodeComponents = new ArrayList<>();
  private final List<OperatorJvm> operators = new ArrayList<>();

  private ControlPlaneCluster() {
    nodeClient = new KubernetesClientBuilder().withConfig(controlPlane.config()).build();
    informers = new ClusterInformers(nodeClient);
    var work = SpaceFreePaths.withoutWhitespace(controlPlane.folder().resolve("node"));
    var volumes = new VolumeDirectories(work.resolve("volumes"));
    var imageRegistry = new ZooKeeperImages().orElse(new LocalOperatorImage(work.resolve("image")));
    var dependencies = new Kubelet.Dependencies(volumes, imageRegistry, processSupervisor);
    nodeComponents.add(
        new Kubelet(nodeClient, informers, dependencies, KubeletSettings.defaults(work)));
    nodeComponents.add(new PvcController(nodeClient, informers, volumes));
    nodeComponents.add(new PersistentVolumeController(nodeClient, informers, volumes));
    nodeComponents.add(new PodScheduler(nodeClient, informers));
  }

  /**
   * Starts the control plane and the node, and installs the operator's manifests without starting
   * the operator.
   */
  static ControlPlaneCluster start() {
    var cluster = new ControlPlaneCluster();
    try {
      cluster.install();
    } catch (RuntimeException | AssertionError e) {
      cluster.close();
      throw e;
    }
    return cluster;
  }

  private void install() {
    kubectl("apply", "--server-side", "-k", "deploy");
    // Tests delete PVCs, StatefulSets and ensembles. ProtectedControlPlane keeps the policies.
    kubectl("delete", "-k", "deploy/protection");
    // The operator image is not built here. The operator runs as a local process instead.
    controlPlane
        .client()
        .apps()
        .deployments()
        .inNamespace(OPERATOR_NAMESPACE)
        .withName(OPERATOR)
        .scale(0);
    // The API server serves a CRD only after it has compiled the validation rules.
    Eventually.holds(
        "all kinds are served",
        () -> {
          var served = controlPlane.client().getApiResources("zookeeper.quorate.dev/v1beta1");
          return served != null
              && served.getResources().stream()
                      .filter(kind -> !kind.getName().contains("/"))
                      .count()
                  == controlPlane
                      .client()
                      .apiextensions()
                      .v1()
                      .customResourceDefinitions()
                      .list()
                      .getItems()
                      .stream()
                      .filter(kind -> kind.getSpec().getGroup().equals(Labels.GROUP))
                      .count();
        });
  }

  /** Creates the pod from which the operator reads its own image. */
  void createOperatorPod() {
    var deployment =
        client().apps().deployments().inNamespace(OPERATOR_NAMESPACE).withName(OPERATOR).get();
    var pod =
        new PodBuilder()
            .withNewMetadata()
            .withName(POD)
            .withNamespace(OPERATOR_NAMESPACE)
            .endMetadata()
            .withSpec(deployment.getSpec().getTemplate().getSpec())
            .build();
    client().resource(pod).create();
  }

  /** Starts the operator as its service account, with a diagnosis interval of one second. */
  OperatorJvm startOperator() {
    return startOperator(Duration.ofSeconds(1));
  }

  /**
   * Starts the operator with the given diagnosis interval. The diagnosis may write its results long
   * after their cause.
   */
  OperatorJvm startOperator(Duration diagnosisInterval) {
    return startOperator(diagnosisInterval, Map.of());
  }

  OperatorJvm startOperator(Duration diagnosisInterval, Map<String, String> settings) {
    var kubeconfig = controlPlane.kubeconfigOf(OPERATOR_NAMESPACE, OPERATOR);
    Map<String, String> environment = new TreeMap<>(SlowMachineSettings.OPERATOR_ENV);
    environment.put("KUBECONFIG", kubeconfig.toString());
    environment.put("POD_NAME", POD);
    environment.put("QUORATE_LEASE_NAMESPACE", OPERATOR_NAMESPACE);
    environment.put("QUORATE_RESYNC", "1s");
    environment.put("QUORATE_DIAGNOSIS_INTERVAL", diagnosisInterval.toSeconds() + "s");
    environment.put("QUORATE_HTTP_HOST", "127.0.0.1");
    environment.put("QUORATE_HTTP_PORT", "0");
    environment.putAll(settings);
    var log = controlPlane.folder().resolve("operator-%d.log".formatted(operators.size()));
    operators.add(OperatorJvm.start(Main.class, environment, log));
    return operators.getLast();
  }

  /**
   * Starts a program that exits with the cluster. Its output goes to a log file with the given
   * name.
   */
  Process startProcess(String name, ProcessBuilder program) throws IOException {
    var log = controlPlane.folder().resolve(name + ".log");
    return processSupervisor.start(program.redirectErrorStream(true).redirectOutput(log.toFile()));
  }

  /** Returns the kubeconfig of a user with all permissions. */
  Path kubeconfig() {
    return controlPlane.kubeconfig();
  }

  /** Returns a client with all permissions. */
  KubernetesClient client() {
    return controlPlane.client();
  }

  /** Returns the operator's requests so far, in the order in which they were answered. */
  List<AuditLog.Request> operatorRequests() {
    return controlPlane
        .audit()
        .requests("system:serviceaccount:%s:%s".formatted(OPERATOR_NAMESPACE, OPERATOR));
  }

  /** Runs kubectl with all permissions and returns its output. Fails if the exit code is not 0. */
  String kubectl(String... arguments) {
    return new Kubectl(controlPlane.kubeconfig()).runOrFail("", arguments);
  }

  /** Returns helm, with all permissions. */
  HelmCommand helm() {
    return new HelmCommand(
        controlPlane.helm(), controlPlane.kubeconfig(), controlPlane.folder().resolve("helm"));
  }

  /** Runs kubectl and returns its result, even if it fails. */
  Kubectl.Output tryKubectl(String... arguments) {
    return new Kubectl(controlPlane.kubeconfig()).run(arguments);
  }

  /** Runs kubectl with the given standard input. Fails if the exit code is not 0. */
  String kubectlWithInput(String input, String... arguments) {
    return new Kubectl(controlPlane.kubeconfig()).runOrFail(input, arguments);
  }

  /** Runs {@code kubectl edit} with a sed script as the editor. */
  void kubectlEdit(String object, String script) {
    var editor = Map.of("KUBE_EDITOR", "sed -i -e '" + script + "'");
    new Kubectl(controlPlane.kubeconfig(), editor).runOrFail("", "edit", object);
  }

  /** Returns the metrics of the most recently started operator. */
  OperatorMetrics operatorMetrics() {
    return OperatorMetrics.of(operators.getLast()).orElseThrow();
  }

  /** Returns the output of the most recently started operator. */
  String operatorLog() {
    return operators.isEmpty() ? "" : operators.getLast().output();
  }

  @Override
  public void close() {
    operators.forEach(OperatorJvm::close);
    try {
      for (var part : nodeComponents) {
        part.close();
      }
    } catch (Exception e) {
      throw new IllegalStateException(e);
    } finally {
      processSupervisor.close();
      informers.close();
      nodeClient.close();
      controlPlane.close();
    }
  }
}
