package dev.quorate.e2e;

import io.fabric8.kubernetes.api.model.Secret;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.Function;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryNTimes;

/**
 * The environment of an end-to-end test: an operator that watches all namespaces, and a dedicated
 * namespace for the ensemble {@code zk}.
 */
public final class TestEnvironment implements AutoCloseable {
  private final RealCluster cluster;
  private final InstalledOperator operator;
  private final TestNamespace namespace;
  private final EnsembleOnCluster zk;

  private TestEnvironment(
      RealCluster cluster, Function<RealCluster, InstalledOperator> installation, String name) {
    this.cluster = cluster;
    this.operator = installation.apply(cluster);
    this.namespace = TestNamespace.recreate(cluster, name);
    this.zk = new EnsembleOnCluster(cluster, name, "zk");
  }

  public static TestEnvironment inNamespace(String namespace) {
    return new TestEnvironment(RealCluster.connect(), InstalledOperator::installCurrent, namespace);
  }

  /** Installs the operator from the given manifest instead of the current one. */
  public static TestEnvironment withOperatorFrom(Path manifest, String namespace) {
    return new TestEnvironment(
        RealCluster.connect(),
        cluster -> InstalledOperator.installFrom(cluster, manifest),
        namespace);
  }

  public RealCluster cluster() {
    return cluster;
  }

  public InstalledOperator operator() {
    return operator;
  }

  /** Returns the ensemble, which does not exist until a manifest is applied. */
  public EnsembleOnCluster zk() {
    return zk;
  }

  /**
   * Returns a client for a Service in this namespace. It retries long enough to survive restarts.
   */
  public CuratorFramework newClient(String service) {
    var client =
        CuratorFrameworkFactory.newClient(
            "%s.%s.svc.cluster.local:2181".formatted(service, namespace.name()),
            new RetryNTimes(240, 500));
    client.start();
    return client;
  }

  /** Returns the Secret that applications need for TLS. */
  public Secret clientTlsSecret() {
    return cluster.client().secrets().inNamespace(namespace.name()).withName("zk-client-tls").get();
  }

  /** Returns the {@code ZookeeperCluster} of an example in {@code deploy/examples}. */
  public static String exampleManifest(String useCase) throws IOException {
    return Files.readString(Path.of("deploy", "examples", useCase, "cluster.yaml"));
  }

  /** Returns the quickstart example with less JIT compilation, to save CPU on a small machine. */
  public static String threeMemberManifest() throws IOException {
    return exampleManifest("quickstart")
        .replace("  jvm:\n", "  jvm:\n    options: [\"-XX:TieredStopAtLevel=1\"]\n");
  }

  @Override
  public void close() {
    namespace.close();
    operator.uninstall();
    cluster.deleteCrds();
    cluster.close();
  }
}
