package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.local.controllers.Directories;
import dev.quorate.local.kubelet.ProcessSupervisor;
import dev.quorate.testing.Eventually;
import io.fabric8.kubernetes.api.model.authentication.TokenRequestBuilder;
import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ThreadLocalRandom;

/**
 * Runs etcd, kube-apiserver and kube-controller-manager as child processes that exit with this JVM.
 * The control plane has RBAC, the default admission plugins and an audit log, but no scheduler and
 * no node. Each instance has its own loopback address, so that no other process can occupy its
 * ports.
 */
public final class ControlPlane implements AutoCloseable {
  private static final int ETCD_PORT = 2379;
  private static final int PEER_PORT = 2380;
  private static final int CONTROLLERS_PORT = 10257;
  private static final Path FOLDERS = Path.of("target", "apiserver");

  /** The Kubernetes minor version that {@code dev/install/control-plane} builds. */
  static final String KUBERNETES_VERSION =
      Objects.requireNonNullElse(System.getenv("QUORATE_KUBERNETES"), "1.34");

  /** Disables the controllers that need a real node or real disks. The test does their work. */
  private static final String CONTROLLERS =
      "*,-node-lifecycle-controller,-pod-garbage-collector-controller"
          + ",-persistentvolume-binder-controller,-persistentvolume-attach-detach-controller";

  private final ProcessSupervisor processSupervisor = new ProcessSupervisor();
  private final String address = randomLoopbackAddress();
  // Pod addresses are derived from this port, so that two clusters can run on one machine.
  private final int apiPort = ThreadLocalRandom.current().nextInt(16_384, 32_768);
  private final List<ProcessHandle> processes = new ArrayList<>();
  private final ControlPlaneFiles files;
  private final Path kubeconfig;
  private final ControlPlaneBinaries controlPlaneBinaries;
  private KubernetesClient client;

  private ControlPlane(ControlPlaneBinaries controlPlaneBinaries, Path folder) throws IOException {
    this.controlPlaneBinaries = controlPlaneBinaries;
    files = ControlPlaneFiles.createIn(folder);
    kubeconfig =
        files.writeKubeconfig(ControlPlaneFiles.ADMIN_TOKEN, ControlPlaneFiles.ADMIN_TOKEN, url());
  }

  /** Starts a control plane in its own folder and returns when pods can be created. */
  public static ControlPlane start() {
    var controlPlaneBinaries = ControlPlaneBinaries.ensureBuilt();
    try {
      var folder = Files.createTempDirectory(Files.createDirectories(FOLDERS), "control-plane-");
      var controlPlane = new ControlPlane(controlPlaneBinaries, folder.toAbsolutePath());
      try {
        controlPlane.launchAll();
      } catch (IOException | RuntimeException e) {
        controlPlane.processSupervisor.close();
        throw e;
      }
      return controlPlane;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void launchAll() throws IOException {
    launch("etcd", etcdCommand(controlPlaneBinaries.etcd()));
    var server = launch("kube-apiserver", apiServerCommand(controlPlaneBinaries.apiServer()));
    awaitWhileAlive("certificate", server, () -> Files.exists(files.certificate()));
    client = new KubernetesClientBuilder().withConfig(config()).build();
    awaitWhileAlive("API server", server, () -> "ok".equals(client.raw("/readyz")));
    var manager =
        launch(
            "kube-controller-manager",
            controllerManagerCommand(controlPlaneBinaries.controllerManager()));
    awaitWhileAlive(
        "controllers", manager, () -> client.serviceAccounts().withName("default").get() != null);
  }

  private void awaitWhileAlive(String component, Process process, Callable<Boolean> reached) {
    var description = component + ", see " + files.folder();
    Eventually.holds(description, () -> !process.isAlive() || reached.call());
    assertThat(process.isAlive()).as(description).isTrue();
  }

  private static String randomLoopbackAddress() {
    var random = ThreadLocalRandom.current();
    return "127.%d.%d.%d"
        .formatted(random.nextInt(32, 250), random.nextInt(1, 250), random.nextInt(1, 250));
  }

  private List<String> etcdCommand(String program) {
    var clients = "http://%s:%d".formatted(address, ETCD_PORT);
    var peers = "http://%s:%d".formatted(address, PEER_PORT);
    return List.of(
        program,
        "--data-dir=" + files.etcdData(),
        "--listen-client-urls=" + clients,
        "--advertise-client-urls=" + clients,
        "--listen-peer-urls=" + peers,
        "--initial-advertise-peer-urls=" + peers,
        "--initial-cluster=default=" + peers,
        "--unsafe-no-fsync",
        "--log-level=warn");
  }

  private List<String> apiServerCommand(String program) {
    var command = new ArrayList<>(apiServerOptions());
    command.addFirst(program);
    if (!KUBERNETES_VERSION.matches("1\\.3[0-3]")) {
      // Allows a sidecar injector without a webhook server. The feature is beta in 1.34.
      command.add("--feature-gates=MutatingAdmissionPolicy=true");
      command.add("--runtime-config=admissionregistration.k8s.io/v1beta1=true");
    }
    return command;
  }

  private List<String> apiServerOptions() {
    return List.of(
        "--etcd-servers=http://%s:%d".formatted(address, ETCD_PORT),
        "--bind-address=" + address,
        "--advertise-address=" + address,
        // Other machines cannot reach this address, so it must not be published as an endpoint.
        "--endpoint-reconciler-type=none",
        "--secure-port=" + apiPort,
        "--cert-dir=" + files.certificatesFolder(),
        "--token-auth-file=" + files.tokens(),
        "--authorization-mode=RBAC",
        // As on OpenShift, setting an owner reference requires permissions on the owner.
        "--enable-admission-plugins=OwnerReferencesPermissionEnforcement",
        "--service-cluster-ip-range=10.96.0.0/16",
        "--service-account-issuer=https://kubernetes.default.svc",
        "--service-account-key-file=" + files.verificationKey(),
        "--service-account-signing-key-file=" + files.signingKey(),
        "--audit-policy-file=" + files.auditPolicy(),
        "--audit-log-path=" + files.auditLog(),
        "--profiling=false");
  }

  private List<String> controllerManagerCommand(String program) throws IOException {
    return List.of(
        program,
        "--kubeconfig="
            + files.writeKubeconfig(
                ControlPlaneFiles.CONTROLLERS_TOKEN, ControlPlaneFiles.CONTROLLERS_TOKEN, url()),
        "--controllers=" + CONTROLLERS,
        "--service-account-private-key-file=" + files.signingKey(),
        "--root-ca-file=" + files.certificate(),
        "--leader-elect=false",
        "--bind-address=" + address,
        "--secure-port=" + CONTROLLERS_PORT,
        "--cert-dir=" + files.certificatesFolder(),
        "--kube-api-qps=500",
        "--kube-api-burst=1000");
  }

  private Process launch(String name, List<String> command) throws IOException {
    var process =
        processSupervisor.start(
            new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(files.log(name).toFile()));
    processes.add(process.toHandle());
    return process;
  }

  /** Returns the URL of the API server. */
  public String url() {
    return "https://%s:%d".formatted(address, apiPort);
  }

  /** Returns the client configuration for a user with all permissions. */
  public Config config() {
    return new ConfigBuilder(Config.empty())
        .withMasterUrl(url())
        .withCaCertFile(files.certificate().toString())
        .withOauthToken(ControlPlaneFiles.ADMIN_TOKEN)
        .withNamespace("default")
        .withRequestRetryBackoffLimit(0)
        .build();
  }

  /** Writes a kubeconfig for a service account. Its token is valid for one hour. */
  public Path kubeconfigOf(String namespace, String serviceAccount) {
    var request = new TokenRequestBuilder().withNewSpec().withExpirationSeconds(3600L).endSpec();
    var token =
        client
            .serviceAccounts()
            .inNamespace(namespace)
            .withName(serviceAccount)
            .tokenRequest(request.build())
            .getStatus()
            .getToken();
    try {
      return files.writeKubeconfig(serviceAccount, token, url());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the folder for the files of everything that runs on this control plane. */
  public Path folder() {
    return files.folder();
  }

  /** Returns the administrator's kubeconfig, for kubectl and other programs. */
  public Path kubeconfig() {
    return kubeconfig;
  }

  /** Returns the Helm program that was built with the control plane. */
  public Path helm() {
    return controlPlaneBinaries.helm();
  }

  /**
   * Returns a client with all permissions and the namespace {@code default}. It is closed with the
   * control plane.
   */
  public KubernetesClient client() {
    return client;
  }

  List<ProcessHandle> processes() {
    return List.copyOf(processes);
  }

  /** Returns the audit log, which omits the requests of the control plane itself. */
  public AuditLog audit() {
    return new AuditLog(files.auditLog());
  }

  /** Kills the processes immediately and keeps their logs. */
  @Override
  public void close() {
    client.close();
    processSupervisor.close();
    Eventually.holds("all have ended", () -> processes.stream().noneMatch(ProcessHandle::isAlive));
    try {
      Directories.delete(files.etcdData());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
