package dev.quorate.e2e;

import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Namespace;

/** A namespace for one end-to-end test, which enforces the restricted Pod Security level. */
public final class TestNamespace implements AutoCloseable {
  private final RealCluster cluster;
  private final String name;

  private TestNamespace(RealCluster cluster, String name) {
    this.cluster = cluster;
    this.name = name;
  }

  /** Creates the namespace, after deleting any that an earlier run has left. */
  public static TestNamespace recreate(RealCluster cluster, String name) {
    var namespace = new TestNamespace(cluster, name);
    namespace.close();
    cluster
        .client()
        .resource(
            Yaml.parse(
                Namespace.class,
                "{metadata: {name: '%s', labels: {pod-security.kubernetes.io/enforce: restricted}}}",
                name))
        .create();
    cluster.await(
        "default service account",
        name,
        () ->
            cluster.client().serviceAccounts().inNamespace(name).withName("default").get() != null);
    return namespace;
  }

  String name() {
    return name;
  }

  @Override
  public void close() {
    var namespace = cluster.client().namespaces().withName(name);
    namespace.delete();
    cluster.await("namespace is gone", name, () -> namespace.get() == null);
  }
}
