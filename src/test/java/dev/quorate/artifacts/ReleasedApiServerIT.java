package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.quorate.apiserver.ControlPlane;
import dev.quorate.cli.CliRunner;
import dev.quorate.testing.Eventually;
import dev.quorate.testing.GoPrograms;
import dev.quorate.testing.Kubectl;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.NamespaceBuilder;
import io.fabric8.kubernetes.client.ConfigBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.dsl.FieldValidateable.Validation;
import io.fabric8.kubernetes.client.dsl.Resource;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Upgrades from each earlier build to the current code, and rolls back to each release, with each
 * installation method and with the resources that the release stored. No pods run here; {@code
 * UpgradeE2E} checks the members.
 */
@Tag("apiserver")
class ReleasedApiServerIT {
  private static final YAMLMapper YAML = new YAMLMapper();
  private static final String SYSTEM = "quorate-system";
  private static final String GROUP = "zookeeper.quorate.dev";
  private static final String CRD = "zookeeperclusters." + GROUP;
  private static final String CHART = "helm/quorate";

  @TempDir private static Path home;
  private static ControlPlane controlPlane;
  private static KubernetesClient client;
  private static Kubectl kubectl;
  private static HelmCommand helm;

  /** Argo CD renders a chart with Helm, and applies the result client-side with kubectl's code. */
  enum InstallMethod {
    HELM,
    KUBECTL,
    FLUX,
    AS_ARGO_CD
  }

  static Stream<Arguments> upgrades() throws IOException {
    return Released.all().stream()
        .flatMap(release ->
            Stream.of(InstallMethod.values()).map(method -> Arguments.of(release, method)));
  }

  @BeforeAll
  static void start() {
    controlPlane = ControlPlane.start();
    // After each CRD change, the API server briefly responds with 429 and Retry-After.
    var config = new ConfigBuilder(controlPlane.config()).withRequestRetryBackoffLimit(10).build();
    client = new KubernetesClientBuilder().withConfig(config).build();
    kubectl = new Kubectl(controlPlane.kubeconfig(), Map.of("KUBECACHEDIR", home.toString()));
    helm = new HelmCommand(controlPlane.helm(), controlPlane.kubeconfig(), home);
  }

  @AfterAll
  static void stop() {
    client.close();
    controlPlane.close();
  }

  @BeforeEach
  void resetCluster() {
    // "kubectl delete --all" fails on Kubernetes 1.30 if there are no such objects.
    client.admissionRegistration().v1().validatingAdmissionPolicyBindings().delete();
    client.admissionRegistration().v1().validatingAdmissionPolicies().delete();
    var crds = client.apiextensions().v1().customResourceDefinitions();
    for (var crd : crds.list().getItems()) {
      var version = crd.getSpec().getVersions().getFirst().getName();
      var all =
          "/apis/%s/%s/namespaces/default/%s"
              .formatted(GROUP, version, crd.getSpec().getNames().getPlural());
      for (JsonNode resource : read(all).path("items")) {
        resource.withObject("/metadata").remove("finalizers");
        untyped(resource).update();
      }
      // Deletes one by one, because CRDs that are deleted as a collection leave their objects in
      // etcd. Retries, because the API server enforces a policy briefly after its deletion.
      Eventually.passes(() -> crds.resource(crd).delete());
    }
    client.secrets().inNamespace("default").delete();
    client.namespaces().withName(SYSTEM).delete();
    Stream.<HasMetadata>concat(
            client.rbac().clusterRoles().list().getItems().stream(),
            client.rbac().clusterRoleBindings().list().getItems().stream())
        .filter(object -> object.getMetadata().getName().startsWith("quorate"))
        .forEach(object -> client.resource(object).delete());
    Eventually.holds(
        "all is gone",
        () ->
            crds.list().getItems().isEmpty() && client.namespaces().withName(SYSTEM).get() == null);
    client
        .resource(new NamespaceBuilder().withNewMetadata().withName(SYSTEM).endMetadata().build())
        .create();
  }

  @ParameterizedTest(name = "{0} {1}")
  @MethodSource("upgrades")
  void upgradeAndRollbackUpdateCrdsAndKeepStoredResources(Released release, InstallMethod method)
      throws Exception {
    install(method, release.chart("quorate"), release.manifests());
    store(release);
    var before = invariantFields(release, "v1alpha1");
    var earlier = operatorPodTemplate();

    install(method, CHART, kubectl.runOrFail("", "kustomize", "deploy"));
    assertCurrentCrds();
    assertThat(operatorPodTemplate()).isNotEqualTo(earlier);
    assertThat(invariantFields(release, "v1alpha1")).isEqualTo(before);
    assertThat(invariantFields(release, "v1beta1")).isEqualTo(before);
    for (ObjectNode example : release.examples()) {
      example.withObject("/metadata").put("name", "example").remove("namespace");
      untyped(example).dryRun().fieldValidation(Validation.STRICT).create();
    }
    applyLabel("v1beta1", "people");

    assertThat(migrate().exitCode()).isZero();
    if (release.isPreRelease()) {
      return;
    }
    if (method == InstallMethod.HELM) {
      helm.succeed("rollback", "quorate", "-n", SYSTEM);
    } else {
      install(method, release.chart("quorate"), release.manifests());
    }
    assertThat(operatorPodTemplate()).isEqualTo(earlier);
    applyLabel("v1alpha1", "others");
    assertThat(invariantFields(release, "v1alpha1")).isEqualTo(before);
  }

  @ParameterizedTest
  @MethodSource("dev.quorate.artifacts.Released#all")
  void clusterChartUpgradeKeepsTheResource(Released release) throws Exception {
    install(InstallMethod.HELM, release.chart("quorate"), "");
    Eventually.passes(() -> read("/apis/%s/v1alpha1/zookeeperclusters".formatted(GROUP)));
    helm.succeed(
        "install", "zk", release.chart("zookeeper-cluster"), "--set", "spec.version=3.9.5");
    // kubectl's discovery cache may name a version that this release does not serve.
    var path = "/apis/%s/v1alpha1/namespaces/default/zookeeperclusters/zk".formatted(GROUP);
    var before = read(path);

    helm.succeed("upgrade", "quorate", CHART, "-n", SYSTEM, "--reset-then-reuse-values");
    helm.succeed("upgrade", "zk", "helm/zookeeper-cluster", "--reset-then-reuse-values");

    var after = read(path);
    assertThat(after.at("/metadata/uid")).isEqualTo(before.at("/metadata/uid"));
    assertThat(after.path("spec")).isEqualTo(before.path("spec"));
  }

  @Test
  void clusterChartRefusesAHelmVersionThatWouldDeleteTheResource() throws Exception {
    var faultyHelm =
        new HelmCommand(GoPrograms.ensureBuilt("helm-4", "4.1.0"), controlPlane.kubeconfig(), home);
    var release = new Released("13c0a85f");
    kubectl.runOrFail("", "apply", "--server-side", "-f", "crds");
    Eventually.passes(() -> read("/apis/%s/v1alpha1/zookeeperclusters".formatted(GROUP)));
    faultyHelm.succeed("install", "zk", release.chart("zookeeper-cluster"));

    var output = faultyHelm.output("upgrade", "zk", "helm/zookeeper-cluster");

    assertThat(kubectl.runOrFail("", "get", "zkc", "-o=name")).contains("/zk");
    assertThat(output).contains("use Helm 3, or Helm 4.1.1 or later");
  }

  /** Simulates a future release that removes the deprecated version. */
  @Test
  void oldCrdVersionCanBeRemovedAfterMigrate() throws Exception {
    assertThat(migrate().err()).contains("No Quorate CRDs are installed");
    var release = new Released("13c0a85f");
    kubectl.runOrFail(release.manifests(), "apply", "-f", "-");
    store(release);
    var before = invariantFields(release, "v1beta1");
    kubectl.runOrFail("", "apply", "-f", "crds");
    var withoutOld = "[{\"op\": \"remove\", \"path\": \"/spec/versions/1\"}]";

    kubectl.runOrFail(FROZEN, "apply", "-f", "-");
    Eventually.holds(
        "the policy refuses",
        () -> kubectl.run("label", "zkc/zk", "a=b", "--dry-run=server").exitCode() != 0);
    var rejected = migrate();
    assertThat(rejected.exitCode()).as(rejected.err()).isOne();
    assertThat(rejected.out())
        .contains(
            "ZookeeperCluster: 0 of 1 rewritten, not all are stored as v1beta1 yet",
            "zk in default: ",
            "frozen");
    assertThat(patchCrd(withoutOld).text()).contains("status.storedVersions");

    kubectl.runOrFail(FROZEN, "delete", "-f", "-");
    Eventually.passes(() ->
        assertThat(migrate().out())
            .contains("ZookeeperCluster: 1 of 1 rewritten, all are stored as v1beta1"));
    assertThat(migrate().out())
        .contains("ZookeeperCluster: 0 of 1 rewritten, all are stored as v1beta1");
    assertThat(patchCrd(withoutOld).exitCode()).isZero();
    awaitNotServed("v1alpha1");
    applyLabel("v1beta1", "people");
    assertThat(invariantFields(release, "v1beta1")).isEqualTo(before);
  }

  private static final String FROZEN =
      """
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicy
      metadata: {name: frozen}
      spec:
        matchConstraints:
          resourceRules:
            - {apiGroups: [zookeeper.quorate.dev], apiVersions: ["*"], operations: [UPDATE], resources: [zookeeperclusters]}
        validations: [{expression: "false"}]
      ---
      apiVersion: admissionregistration.k8s.io/v1
      kind: ValidatingAdmissionPolicyBinding
      metadata: {name: frozen}
      spec: {policyName: frozen, validationActions: [Deny]}
      """;

  private void install(InstallMethod method, String chart, String manifests) throws Exception {
    // Unpublished charts share a version, so only the tag makes their operators differ.
    var tag = "--set=image.tag=" + (chart.equals(CHART) ? "current" : "earlier");
    switch (method) {
      case HELM -> helm.succeed("upgrade", "--install", "quorate", chart, "-n", SYSTEM, tag);
      case KUBECTL -> kubectl.runOrFail(manifests, "apply", "-f", "-");
      case FLUX -> flux(manifests);
      case AS_ARGO_CD -> {
        var folder = Files.createTempDirectory(home, "rendered").toString();
        helm.succeed(
            "template",
            "quorate",
            chart,
            "-n",
            SYSTEM,
            tag,
            "--no-hooks",
            "--kube-version=1.30.0",
            "--output-dir",
            folder);
        kubectl.runOrFail("", "apply", "-n", SYSTEM, "--recursive", "-f", folder);
      }
    }
  }

  private void flux(String manifests) throws Exception {
    var builder =
        new ProcessBuilder(GoPrograms.ensureBuilt("flux-apply").resolve("flux-apply").toString())
            .redirectInput(Files.writeString(home.resolve("manifests.yaml"), manifests).toFile())
            .redirectErrorStream(true);
    builder.environment().put("KUBECONFIG", controlPlane.kubeconfig().toString());
    var process = builder.start();
    var output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(process.waitFor()).as(output).isZero();
  }

  /** Creates the release's resources with their status, finalizers and field managers. */
  private void store(Released release) throws IOException {
    for (ObjectNode resource : release.stored()) {
      Eventually.passes(() -> read(path(resource, "v1alpha1")));
      resource.withObject("/metadata").remove(List.of("uid", "resourceVersion"));
      var created = untyped(resource).create().getMetadata();
      resource.withObject("/metadata").put("resourceVersion", created.getResourceVersion());
      untyped(resource).updateStatus();
    }
  }

  /** Bypasses the current API classes, which could add fields. */
  private static Resource<GenericKubernetesResource> untyped(JsonNode resource) {
    var object =
        client.getKubernetesSerialization().convertValue(resource, GenericKubernetesResource.class);
    var kind =
        new ResourceDefinitionContext.Builder()
            .withGroup(GROUP)
            .withVersion(object.getApiVersion().substring(GROUP.length() + 1))
            .withKind(object.getKind())
            .withPlural(plural(resource))
            .withNamespaced(true)
            .build();
    return client.genericKubernetesResources(kind).inNamespace("default").resource(object);
  }

  private static String plural(JsonNode resource) {
    return resource.path("kind").asText().toLowerCase(Locale.ROOT) + "s";
  }

  /** Returns the fields that an upgrade must not change. */
  private List<JsonNode> invariantFields(Released release, String version) throws IOException {
    return release.stored().stream()
        .map(resource -> read(path(resource, version) + "/" + name(resource)))
        .flatMap(current ->
            Stream.of(
                    "/metadata/uid",
                    "/metadata/generation",
                    "/metadata/finalizers",
                    "/spec",
                    "/status")
                .map(current::at))
        .toList();
  }

  private JsonNode read(String path) {
    var text = client.raw(path);
    assertThat(text).as(path).isNotNull();
    return client.getKubernetesSerialization().unmarshal(text, JsonNode.class);
  }

  private static String path(JsonNode resource, String version) {
    return "/apis/%s/%s/namespaces/default/%s".formatted(GROUP, version, plural(resource));
  }

  private static String name(JsonNode resource) {
    return resource.at("/metadata/name").asText();
  }

  private void assertCurrentCrds() throws IOException {
    try (var files = Files.newDirectoryStream(Path.of("crds"), "*." + GROUP + ".yaml")) {
      for (Path file : files) {
        var shipped = YAML.readTree(file.toFile());
        var served =
            read("/apis/apiextensions.k8s.io/v1/customresourcedefinitions/" + name(shipped));
        assertThat(served.at("/spec/versions").equals(shipped.at("/spec/versions")))
            .as("%s", file)
            .isTrue();
      }
    }
    Eventually.passes(() ->
        assertThat(read("/apis/" + GROUP + "/v1beta1").findValuesAsText("singularName"))
            .filteredOn(name -> !name.isEmpty())
            .hasSize(6));
  }

  private void awaitNotServed(String version) {
    Eventually.holds(
        version + " is not served",
        () -> client.raw("/apis/%s/%s/zookeeperclusters".formatted(GROUP, version)) == null);
  }

  /** Uses server-side apply, which needs the API version of every field manager. */
  private void applyLabel(String version, String manager) {
    var label =
        YAML.createObjectNode()
            .put("apiVersion", GROUP + "/" + version)
            .put("kind", "ZookeeperCluster");
    label.putObject("metadata").put("name", "zk").putObject("labels").put(manager, "here");
    untyped(label).fieldManager(manager).serverSideApply();
  }

  private Kubectl.Output patchCrd(String patch) {
    return kubectl.run("patch", "crd", CRD, "--type=json", "-p", patch);
  }

  private CliRunner.Output migrate() {
    return CliRunner.using(controlPlane.kubeconfig()).run("migrate-storage-version");
  }

  private JsonNode operatorPodTemplate() {
    return read("/apis/apps/v1/namespaces/%s/deployments/quorate".formatted(SYSTEM))
        .at("/spec/template");
  }
}
