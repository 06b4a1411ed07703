package dev.quorate.apiserver;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.apiserver.AuditLog.Request;
import dev.quorate.model.kubernetes.Labels;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Manifests;
import io.fabric8.kubernetes.api.model.rbac.PolicyRule;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Exercises everything that the operator can do with only the RBAC permissions in {@code deploy/}.
 * No permission may be missing, and none may be unused.
 */
@Tag("apiserver")
class OperatorRbacApiServerIT {
  /** The records of the users are retained with the PVCs. */
  private static final Set<String> RETAINED =
      Set.of("data-zk-0", "data-zk-observer-0", "zk-issued-users", "zk-revoked-users");

  private static final String MISSING_IMAGE = "docker.io/library/zookeeper:3.9.5-missing";

  /**
   * Permissions that are needed only by an admission plugin, after a concurrent change of a {@code
   * ZookeeperZnode}, for a restart with a full quota, or when a scheduled backup is due.
   */
  private static final Set<String> RARELY_USED =
      Set.of(
          "update zookeeper.quorate.dev/zookeeperclusters/finalizers",
          "update zookeeper.quorate.dev/zookeeperusers/finalizers",
          "update zookeeper.quorate.dev/zookeeperznodes/finalizers",
          "update zookeeper.quorate.dev/zookeeperbackups/finalizers",
          "update zookeeper.quorate.dev/zookeeperbackupschedules/finalizers",
          "update zookeeper.quorate.dev/zookeeperrestores/finalizers",
          "list /resourcequotas",
          "create zookeeper.quorate.dev/zookeeperbackups",
          "delete zookeeper.quorate.dev/zookeeperbackups",
          "patch zookeeper.quorate.dev/zookeeperbackupschedules/status",
          "get zookeeper.quorate.dev/zookeeperznodes");

  @Test
  void shippedPermissionsAreSufficientAndAllUsed() {
    try (var cluster = ControlPlaneCluster.start()) {
      cluster.createOperatorPod();
      cluster.startOperator();
      exerciseAllFeatures(new ControlPlaneEnsemble(cluster, "zk"));

      assertThat(cluster.operatorRequests())
          .filteredOn(r -> r.statusCode() == 401 || r.statusCode() == 403)
          .isEmpty();
      var used =
          cluster.operatorRequests().stream()
              .flatMap(OperatorRbacApiServerIT::permissions)
              .collect(Collectors.toCollection(TreeSet::new));
      used.addAll(RARELY_USED);
      assertThat(used).isEqualTo(grantedPermissions(cluster));
    }
  }

  private static void exerciseAllFeatures(ControlPlaneEnsemble zk) {
    zk.apply(1, "image: " + MISSING_IMAGE);
    zk.await("the pod hangs", () -> zk.eventReasons().contains("ImageUnavailable"));
    zk.apply(1, "paused: false");
    zk.awaitReady();
    long restarts = evictions(zk);
    zk.apply(1, "config: {tickTime: \"1900\"}");
    zk.await("a restart", () -> evictions(zk) > restarts);
    zk.apply(1, "paused: false");
    zk.await("one configuration", () -> configMapCount(zk) == 1);
    // The operator reads the log of an unavailable member to find the cause.
    zk.apply(1, "image: " + MISSING_IMAGE);
    zk.await("a log is read", () -> isUsed(zk, "get /pods/log"));
    zk.apply(1, "paused: false");
    zk.awaitReady();
    // Recording the same event a second time increments the count of the first one.
    for (int i = 0; i < 2; i++) {
      zk.apply(1, "paused: true");
      zk.await("paused", () -> zk.condition("Paused").startsWith("True"));
      zk.apply(1, "paused: false");
      zk.await("resumed", () -> zk.condition("Paused").startsWith("False"));
    }
    zk.await("a counted event", () -> isUsed(zk, "patch events.k8s.io/events", "patch /events"));
    zk.apply(1, "clientService: {perMember: {type: NodePort, host: nodes.example.com}}");
    zk.await("an address outside", () -> objectNames(zk).contains("zk-outside-0"));
    zk.apply(1, "paused: false");
    zk.await("none any more", () -> isUsed(zk, "delete /services"));
    provokePodRejection(zk);
    zk.apply(1, "observers: {replicas: 1}");
    zk.awaitReady();
    zk.annotatePod("zk-observer-0", Labels.REPLACE, "true");
    zk.await("another volume", () -> isUsed(zk, "delete /persistentvolumeclaims"));
    zk.awaitReady();
    zk.apply(Manifests.ensemble("zk", 1).replace("1Gi", "2Gi"));
    zk.await("the set is replaced", () -> isUsed(zk, "delete apps/statefulsets"));
    zk.awaitReady();
    // A resource that leaves data in the ensemble gets a finalizer.
    zk.apply(Manifests.user("default", "app", "Password, whenDeleted: Revoke"));
    zk.apply(Manifests.znode("default", "app", "owner: app\n  quota: {nodes: 9}"));
    zk.apply(Manifests.backup("default", "first"));
    zk.apply(
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperRestore
        metadata: {name: root, namespace: default}
        spec: {clusterRef: {name: zk}, path: /, until: "2026-01-01T00:00:00Z", storage: {claimName: backups}}
        """);
    zk.await("a restore", () -> isUsed(zk, "patch zookeeper.quorate.dev/zookeeperrestores/status"));
    zk.await("its pod", () -> isUsed(zk, "create /pods"));
    zk.await("a finalizer", () -> isUsed(zk, "patch zookeeper.quorate.dev/zookeeperznodes"));
    zk.await("a user", () -> isUsed(zk, "patch zookeeper.quorate.dev/zookeeperusers/status"));
    zk.cluster().kubectl("delete", "zkznode/app", "zkuser/app");
    zk.apply(
        Manifests.ensemble(
                "zk",
                1,
                "tls: {clients: Accepted}\n  networkPolicy: {clients: [{podSelector: {}}]}")
            .replace("1Gi", "2Gi"));
    zk.await("a certificate", () -> isUsed(zk, "patch /secrets"));
    zk.await("a policy", () -> isUsed(zk, "create networking.k8s.io/networkpolicies"));
    zk.apply(Manifests.ensemble("zk", 1).replace("1Gi", "2Gi"));
    zk.await("none", () -> isUsed(zk, "delete networking.k8s.io/networkpolicies"));
    zk.resource().delete();
    // Objects that a last reconciliation writes during the deletion are garbage collected too.
    Eventually.passes(() -> assertThat(objectNames(zk)).isEqualTo(RETAINED));
  }

  private static Set<String> objectNames(ControlPlaneEnsemble zk) {
    return zk.objects().map(o -> o.getMetadata().getName()).collect(Collectors.toSet());
  }

  /** The reason why the pod is missing appears only in an event. */
  private static void provokePodRejection(ControlPlaneEnsemble zk) {
    var cluster = zk.cluster();
    cluster.kubectl("create", "quota", "none", "--hard=pods=0");
    zk.await("the quota counts", () -> cluster.kubectl("describe", "quota/none").contains("pods"));
    cluster.kubectl("delete", "pod/zk-0", "--wait=false");
    zk.await("the PodRefused event", () -> zk.eventReasons().contains("PodRefused"));
    cluster.kubectl("delete", "quota/none");
    // Otherwise, the StatefulSet controller would retry only after a backoff.
    cluster.kubectl("annotate", "statefulset/zk", "example.com/try=again");
    zk.awaitReady();
  }

  private static long evictions(ControlPlaneEnsemble zk) {
    return zk.cluster().operatorRequests().stream()
        .flatMap(OperatorRbacApiServerIT::permissions)
        .filter("create /pods/eviction"::equals)
        .count();
  }

  private static boolean isUsed(ControlPlaneEnsemble zk, String... permissions) {
    return zk.cluster().operatorRequests().stream()
        .flatMap(OperatorRbacApiServerIT::permissions)
        .anyMatch(Set.of(permissions)::contains);
  }

  private static long configMapCount(ControlPlaneEnsemble zk) {
    return zk.objects().filter(o -> o.getMetadata().getName().startsWith("zk-config-")).count();
  }

  /**
   * Returns the permissions that a request needs. An apply needs patch, and also create if the
   * object did not exist.
   */
  private static Stream<String> permissions(Request request) {
    if (request.resource().isEmpty()) {
      return Stream.of();
    }
    var object = " " + request.group() + "/" + request.resource();
    return request.verb().equals("patch") && request.statusCode() == 201
        ? Stream.of("patch" + object, "create" + object)
        : Stream.of(request.verb() + object);
  }

  private static Set<String> grantedPermissions(ControlPlaneCluster cluster) {
    var rbac = cluster.client().rbac();
    return Stream.of(
            rbac.clusterRoles().withName("quorate").get().getRules(),
            rbac.roles().inNamespace("quorate-system").withName("quorate-lease").get().getRules())
        .flatMap(List::stream)
        .flatMap(OperatorRbacApiServerIT::permissions)
        .collect(Collectors.toCollection(TreeSet::new));
  }

  private static Stream<String> permissions(PolicyRule rule) {
    return rule.getVerbs().stream()
        .flatMap(verb ->
            rule.getResources().stream()
                .map(resource -> verb + " " + rule.getApiGroups().getFirst() + "/" + resource));
  }
}
