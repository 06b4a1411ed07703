package dev.quorate.e2e.install;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.apiserver.ControlPlaneBinaries;
import dev.quorate.artifacts.HelmCommand;
import dev.quorate.e2e.EnsembleOnCluster;
import dev.quorate.e2e.InstalledOperator;
import dev.quorate.e2e.RealCluster;
import dev.quorate.e2e.TestNamespace;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Upgrades the Helm releases of 13c0a85f, which store and name {@code v1alpha1}. {@code
 * dev/install/released-images} builds that operator.
 */
@Tag("node")
class ApiVersionUpgradeE2E {
  private static final String NAMESPACE = "e2e-api-version";
  private static final String SYSTEM = InstalledOperator.NAMESPACE;
  private static final Path RELEASED = Path.of("src/test/resources/released/13c0a85f");
  private static final String VALUES =
      """
      --set=spec.replicas=1,spec.version=3.9.7,spec.jvm.heap=96Mi,spec.storage.data.size=1Gi,\
      spec.storage.retention.whenDeleted=Delete,users.shop.type=Password,znodes.shop.owner=shop\
      """;

  @Test
  void releasesUpgradeAndProtectionAndGarbageCollectionStillWork(@TempDir Path home) {
    try (var cluster = RealCluster.connect();
        var _ = TestNamespace.recreate(cluster, NAMESPACE)) {
      var helm =
          new HelmCommand(ControlPlaneBinaries.ensureBuilt().helm(), cluster.kubeconfig(), home);
      var zk = new EnsembleOnCluster(cluster, NAMESPACE, "zk");
      InstalledOperator.awaitEndOfUninstallation(cluster);
      helm.succeed(
          "install",
          "quorate",
          RELEASED + "/quorate.tgz",
          "-n",
          SYSTEM,
          "--create-namespace",
          "--set=image.tag=13c0a85f",
          "--wait");
      helm.succeed("install", "zk", RELEASED + "/zookeeper-cluster.tgz", "-n", NAMESPACE, VALUES);
      cluster.kubectlIn(
          NAMESPACE,
          "wait",
          "--for=condition=Ready",
          "--timeout=5m",
          "zkc,zkuser,zkznode",
          "--all");
      assertThat(ownerVersions(cluster)).containsOnly("zookeeper.quorate.dev/v1alpha1");
      var uid = zk.resource().get().getMetadata().getUid();
      var pods = zk.podFingerprints();

      helm.succeed("upgrade", "quorate", "helm/quorate", "-n", SYSTEM, "--reset-values", "--wait");
      helm.succeed(
          "upgrade", "zk", "helm/zookeeper-cluster", "-n", NAMESPACE, "--reset-then-reuse-values");
      cluster.await(
          NAMESPACE,
          () -> assertThat(ownerVersions(cluster)).containsOnly("zookeeper.quorate.dev/v1beta1"));
      zk.awaitReady();
      assertThat(zk.resource().get().getMetadata().getUid()).isEqualTo(uid);
      assertThat(zk.podFingerprints()).isEqualTo(pods);

      for (var object : new String[] {"zkc/zk", "pvc/data-zk-0", "statefulset/zk"}) {
        assertThat(
                cluster
                    .tryKubectl("", "-n", NAMESPACE, "delete", object, "--dry-run=server")
                    .text())
            .as(object)
            .contains("denied request");
      }
      assertThat(helm.fail("uninstall", "zk", "-n", NAMESPACE)).contains("nothing was deleted");

      cluster.kubectlIn(
          NAMESPACE, "annotate", "zkc/zk", "zookeeper.quorate.dev/allow-deletion=true");
      // The policies see the annotation a moment later.
      cluster.await(NAMESPACE, () -> helm.succeed("uninstall", "zk", "-n", NAMESPACE));
      cluster.await(NAMESPACE, () -> assertThat(zk.pvcNames()).isEmpty());
      helm.succeed("uninstall", "quorate", "-n", SYSTEM);
      cluster.deleteCrds();
    }
  }

  /** Returns the API version in every owner reference to a resource of the operator. */
  private static List<String> ownerVersions(RealCluster cluster) {
    var versions =
        cluster.kubectlIn(
            NAMESPACE,
            "get",
            "statefulset,service,configmap,secret,serviceaccount,pdb,pvc",
            "-o=jsonpath={.items[*].metadata.ownerReferences[*].apiVersion}");
    return Stream.of(versions.split("\\s+"))
        .filter(version -> version.contains("quorate"))
        .toList();
  }
}
