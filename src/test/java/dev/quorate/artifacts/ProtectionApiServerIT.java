package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.apiserver.ControlPlane;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.Kubectl;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that the admission policies in {@code deploy/protection} reject accidental deletions. */
@Tag("apiserver")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class ProtectionApiServerIT {
  private static final String ALLOW = "zookeeper.quorate.dev/allow-deletion=true";
  private static final String FLUX = "system:serviceaccount:flux-system:kustomize-controller";
  private static final String ARGO_CD =
      "system:serviceaccount:argocd:argocd-application-controller";

  private ControlPlane controlPlane;
  private Kubectl kubectl;

  @BeforeAll
  void install() {
    controlPlane = ControlPlane.start();
    kubectl = new Kubectl(controlPlane.kubeconfig());
    kubectl.runOrFail("", "apply", "--server-side", "-k", "crds");
    kubectl.runOrFail("", "wait", "--for=condition=Established", "crd", "--all");
    kubectl.runOrFail("", "apply", "-k", "deploy/protection");
    kubectl.runOrFail(
        "",
        "create",
        "clusterrolebinding",
        "gitops",
        "--clusterrole=cluster-admin",
        "--user=" + FLUX,
        "--user=" + ARGO_CD);
    createEnsemble("shop", true);
    createEnsemble("fresh", false);
  }

  @AfterAll
  void stop() {
    controlPlane.close();
  }

  /** Creates the objects of an ensemble. For a formed one, waits until the policies see it. */
  private void createEnsemble(String namespace, boolean formed) {
    kubectl.runOrFail("", "create", "namespace", namespace);
    var pvc =
        """
        ---
        apiVersion: v1
        kind: PersistentVolumeClaim
        metadata: {name: %s}
        spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
        """;
    var labels = ", labels: {zookeeper.quorate.dev/cluster: zk}";
    var objects =
        """
        apiVersion: zookeeper.quorate.dev/v1beta1
        kind: ZookeeperCluster
        metadata: {name: zk}
        spec: {storage: {data: {size: 1Gi}}}
        ---
        apiVersion: apps/v1
        kind: StatefulSet
        metadata: {name: zk%s}
        spec:
          replicas: 0
          selector: {matchLabels: {a: b}}
          template: {metadata: {labels: {a: b}}, spec: {containers: [{name: a, image: a}]}}
        """
                .formatted(labels)
            + pvc.formatted("data-zk-0" + labels)
            + pvc.formatted("data-zk-3, annotations: {zookeeper.quorate.dev/left: '5'}" + labels)
            + pvc.formatted("uploads");
    Eventually.passes(() -> kubectl.runOrFail(objects, "apply", "-n", namespace, "-f", "-"));
    if (formed) {
      var status = "{\"status\":{\"formed\":{\"configVersion\":\"100000000\"}}}";
      patchStatus(namespace, status);
      Eventually.passes(() ->
          assertThat(delete("namespace " + namespace + " --dry-run=server").text())
              .contains(ALLOW));
    }
  }

  private Kubectl.Output delete(String arguments) {
    return kubectl.run(("delete --wait=false " + arguments).split(" "));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "zkc zk -n shop",
        "zkc --all -A",
        "zk zk -n shop --force --grace-period=0",
        "zkc zk -n shop --cascade=orphan",
        "pvc data-zk-0 -n shop",
        "pvc -l zookeeper.quorate.dev/cluster=zk -n shop",
        "statefulset zk -n shop",
        "all --all -n shop",
        "namespace shop",
        "zkc zk -n shop --as " + FLUX,
        "pvc data-zk-0 -n shop --as " + FLUX,
        "namespace shop --as " + FLUX,
        "zkc zk -n shop --as " + ARGO_CD,
        "namespace shop --as " + ARGO_CD,
        "-k crds"
      })
  void deletionIsRejectedWithTheCommandThatAllowsIt(String arguments) {
    var output = delete(arguments + " --dry-run=server");
    assertThat(output.text()).contains("first run: kubectl annotate", ALLOW);
    assertThat(output.exitCode()).isEqualTo(1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-k crds", "-k deploy", "-f deploy/install.yaml"})
  void allCrdsAreProtected(String arguments) {
    var lines = delete(arguments + " --ignore-not-found --dry-run=server").text().lines().toList();

    assertThat(lines).filteredOn(line -> line.contains("kubectl annotate crd")).hasSize(6);
    assertThat(lines).noneMatch(line -> line.matches("customresourcedefinition.* deleted.*"));
  }

  /** The manual applies {@code deploy/protection} client-side, and {@code deploy} server-side. */
  @Test
  void installationTakesOverSeparatelyAppliedPolicies() {
    var output = kubectl.run("apply", "--server-side", "-k", "deploy");

    assertThat(output.exitCode()).as(output.text()).isZero();
    assertThat(kubectl.runOrFail("", "diff", "--server-side", "-k", "deploy")).isEmpty();
  }

  /** kapp and kpt send deletions with a UID precondition. */
  @Test
  void uidPreconditionDoesNotBypassTheProtection() {
    var uid = kubectl.runOrFail("", "get", "zkc/zk", "-n", "shop", "-o=jsonpath={.metadata.uid}");
    var options = "{\"dryRun\":[\"All\"],\"preconditions\":{\"uid\":\"%s\"}}".formatted(uid);
    var path = "/apis/zookeeper.quorate.dev/v1beta1/namespaces/shop/zookeeperclusters/zk";

    assertThat(kubectl.runWithInput(options, "delete", "--raw", path, "-f", "-").text())
        .contains(ALLOW);
  }

  @Test
  void collectionDeletionIsRejected() {
    assertThat(
            kubectl
                .run(
                    "delete",
                    "--raw",
                    "/apis/zookeeper.quorate.dev/v1beta1/namespaces/shop/zookeeperclusters")
                .text())
        .contains(ALLOW);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "pvc uploads data-zk-3 -n shop",
        "statefulset zk -n shop --cascade=orphan",
        "zkc,pvc,statefulset --all -n fresh",
        "namespace fresh",
        "zkc zk -n fresh --as " + FLUX,
        "namespace fresh --as " + ARGO_CD
      })
  void unprotectedDeletionIsAllowed(String arguments) {
    var output = delete(arguments + " --dry-run=server");
    assertThat(output.exitCode()).as(output.text()).isZero();
  }

  /** With {@code force: true}, Flux answers an invalid edit by deleting the resource. */
  @ParameterizedTest
  @ValueSource(strings = {"annotate", "label"})
  void fluxMayNotDeleteWhatItMayNotPrune(String verb) {
    createEnsemble(verb, false);
    kubectl.runOrFail("", verb, "zkc/zk", "-n", verb, "kustomize.toolkit.fluxcd.io/prune=Disabled");
    var arguments = "zkc zk -n " + verb + " --as " + FLUX;

    assertThat(delete(arguments).text()).contains("force: true", ALLOW);
    kubectl.runOrFail("", "annotate", "zkc/zk", "-n", verb, ALLOW);
    assertThat(delete(arguments).exitCode()).isZero();
  }

  @ParameterizedTest
  @CsvSource({"one, zkc zk -n one", "two, pvc data-zk-0 -n two", "three, namespace three"})
  void commandInTheRejectionAllowsTheDeletion(String namespace, String arguments) {
    createEnsemble(namespace, true);

    var command = delete(arguments).text().strip().replaceFirst("(?s).*first run: kubectl ", "");
    kubectl.runOrFail("", command.split(" "));

    assertThat(delete(arguments).exitCode()).isZero();
  }

  @Test
  void allowedNamespaceDeletionUnprotectsItsObjects() {
    createEnsemble("old", true);
    kubectl.runOrFail("", "annotate", "namespace", "old", ALLOW);
    kubectl.runOrFail("", "delete", "namespace", "old", "--wait=false");

    Eventually.passes(() -> assertThat(delete("zkc,statefulset --all -n old").exitCode()).isZero());
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kept      | Retain | null     | null                 | true
          deleted   | Delete | null     | ["voter","observer"] | true
          mixed     | Retain | "Delete" | ["observer"]         | true
          voters    | Retain | "Delete" | ["voter","observer"] | false
          observers | Delete | "Retain" | ["voter","observer"] | false
          inherited | Retain | null     | ["observer"]         | false
          """)
  void deletionWaitsUntilRetainIsInEffect(
      String namespace, String voters, String observers, String inEffect, boolean isAllowed) {
    createEnsembleThatDeletesPvcs(namespace, inEffect);
    var spec =
        """
        {"spec": {
          "storage": {"retention": {"whenDeleted": "%s"}},
          "observers": {"storage": {"data": {"size": "1Gi"}, "retention": {"whenDeleted": %s}}}}}
        """
            .formatted(voters, observers);
    kubectl.runOrFail("", "patch", "zkc/zk", "-n", namespace, "--type=merge", "-p", spec);

    for (String option : List.of("--cascade=background", "--cascade=foreground", "--as=" + FLUX)) {
      var output = delete("zkc zk --dry-run=server -n %s %s".formatted(namespace, option));
      assertThat(output.exitCode() == 0).as(output.text()).isEqualTo(isAllowed);
    }
  }

  @Test
  void pendingRetainHasAWayOutAlsoAfterThePoliciesWereReinstalled() {
    kubectl.runOrFail("", "delete", "-k", "deploy/protection");
    Eventually.passes(
        () -> assertThat(delete("zkc zk -n shop --dry-run=server").exitCode()).isZero());
    kubectl.runOrFail("", "apply", "-k", "deploy/protection");
    createEnsembleThatDeletesPvcs("pending", "[\"voter\"]");

    var rejection = delete("zkc zk -n pending").text().strip();

    assertThat(rejection).contains("Retain is not in effect");
    var command = rejection.replaceFirst("(?s).*run: kubectl delete ", "");
    assertThat(delete(command).exitCode()).isZero();
  }

  @Test
  void pendingRetainDoesNotBlockATerminatingNamespace() {
    createEnsembleThatDeletesPvcs("closing", "[\"voter\"]");
    Eventually.passes(() -> kubectl.runOrFail("", "delete", "namespace/closing", "--wait=false"));

    Eventually.passes(() -> assertThat(delete("zkc --all -n closing").exitCode()).isZero());
  }

  private void patchStatus(String namespace, String patch) {
    kubectl.runOrFail(
        "",
        "patch",
        "zkc/zk",
        "-n",
        namespace,
        "--subresource=status",
        "--type=merge",
        "-p",
        patch);
  }

  /** The spec has the default, Retain, and the annotation allows the deletion. */
  private void createEnsembleThatDeletesPvcs(String namespace, String roles) {
    createEnsemble(namespace, true);
    kubectl.runOrFail("", "annotate", "zkc/zk", "-n", namespace, ALLOW);
    var status = "{\"status\":{\"deletesPvcsOf\":%s}}".formatted(roles);
    patchStatus(namespace, status);
  }

  @Test
  void migratedServiceIsProtectedEvenFromFlux() {
    kubectl.runOrFail(
        """
        apiVersion: v1
        kind: Service
        metadata: {name: old, labels: {zookeeper.quorate.dev/migrated-to: zk}}
        spec: {ports: [{port: 2181}]}
        """,
        "create",
        "-f",
        "-");
    kubectl.runOrFail("", "annotate", "service", "old", "updates=allowed");

    var rejection = delete("service old --as " + FLUX).text().strip();
    assertThat(rejection).contains("migrated to Quorate");
    kubectl.runOrFail("", rejection.replaceFirst("(?s).*first run: kubectl ", "").split(" "));

    assertThat(delete("service old").exitCode()).isZero();
  }
}
