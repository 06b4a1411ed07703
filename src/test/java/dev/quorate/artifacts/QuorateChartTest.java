package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.runtime.metrics.Metric;
import dev.quorate.testing.GoldenFile;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategy;
import io.fabric8.kubernetes.api.model.rbac.ClusterRole;
import io.fabric8.kubernetes.api.model.rbac.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that the chart installs the same operator, with the same permissions, as {@code deploy/}
 * does.
 */
@Tag("slow")
class QuorateChartTest {
  private static final List<String> CRD_FILES =
      List.of(
          "zookeeperclusters.zookeeper.quorate.dev.yaml",
          "zookeeperusers.zookeeper.quorate.dev.yaml",
          "zookeeperznodes.zookeeper.quorate.dev.yaml",
          "zookeeperbackups.zookeeper.quorate.dev.yaml",
          "zookeeperbackupschedules.zookeeper.quorate.dev.yaml",
          "zookeeperrestores.zookeeper.quorate.dev.yaml");
  private static final List<String> POLICIES =
      List.of("zookeeper-config.yaml", "zookeeper-annotations.yaml");
  private static final Pattern METRIC = Pattern.compile("quorate_\\w+");

  @TempDir Path folder;

  @Test
  void chartRendersTheSameCrdsAsKustomize() throws IOException {
    assertCrdsCopied("helm/quorate/files/");

    var shipped = crds(Kustomize.build(Path.of("deploy")));
    var rendered = crds(render("{}"));
    assertThat(specs(rendered)).hasSize(CRD_FILES.size()).isEqualTo(specs(shipped));
    assertKeptOnUninstall(rendered);
  }

  @Test
  void crdChartRendersTheSameCrds() throws IOException {
    assertCrdsCopied("helm/quorate-crds/files/");

    var kept = crds(renderCrdChart("{}"));
    assertThat(specs(kept)).isEqualTo(specs(crds(render("{}"))));
    assertKeptOnUninstall(kept);
    assertThat(crds(renderCrdChart("keep: false")))
        .allSatisfy(crd -> assertThat(crd.getMetadata().getAnnotations()).isEmpty());
  }

  private void assertCrdsCopied(String folder) throws IOException {
    for (var crdFile : CRD_FILES) {
      GoldenFile.at(folder + crdFile)
          .assertUpToDate(Files.readString(Path.of("crds", crdFile)), getClass());
    }
    GoldenFile.at(folder + "roles.yaml")
        .assertUpToDate(Files.readString(Path.of("crds/roles.yaml")), getClass());
  }

  private static void assertKeptOnUninstall(List<CustomResourceDefinition> crds) {
    assertThat(crds)
        .allSatisfy(crd ->
            assertThat(crd.getMetadata().getAnnotations())
                .containsEntry("helm.sh/resource-policy", "keep")
                .containsEntry("kustomize.toolkit.fluxcd.io/prune", "disabled"));
  }

  private static List<CustomResourceDefinition> crds(List<HasMetadata> objects) {
    return objects.stream()
        .filter(CustomResourceDefinition.class::isInstance)
        .map(CustomResourceDefinition.class::cast)
        .toList();
  }

  private static Map<String, Object> specs(List<CustomResourceDefinition> crds) {
    return crds.stream()
        .collect(Collectors.toMap(crd -> crd.getMetadata().getName(), crd -> crd.getSpec()));
  }

  @Test
  void chartsOfferTheSameWarningPoliciesAsKustomize() throws IOException {
    for (var file : POLICIES) {
      var policy = Files.readString(Path.of("deploy/warnings", file));
      GoldenFile.at("helm/quorate/files/" + file).assertUpToDate(policy, getClass());
      GoldenFile.at("helm/quorate-crds/files/" + file).assertUpToDate(policy, getClass());
    }

    var file =
        Files.writeString(
            folder.resolve("values.yaml"), "{warnings: true, protection: {enabled: false}}");
    assertThat(Chart.CRDS.render("quorate-crds", "default", file))
        .filteredOn(object -> object.getKind().contains("Policy"))
        .extracting(object -> object.getKind() + " " + object.getMetadata().getName())
        .containsExactlyInAnyOrder(
            "ValidatingAdmissionPolicy quorate-crds-config",
            "ValidatingAdmissionPolicyBinding quorate-crds-config",
            "ValidatingAdmissionPolicy quorate-crds-annotations",
            "ValidatingAdmissionPolicyBinding quorate-crds-annotations");
    assertThat(render("crds: {protection: {enabled: false}}"))
        .extracting(HasMetadata::getKind)
        .noneMatch(k -> k.contains("Policy"));
  }

  private List<HasMetadata> renderCrdChart(String values) throws IOException {
    var file = Files.writeString(folder.resolve("values.yaml"), values);
    return Chart.CRDS.render("quorate-crds", "default", file);
  }

  /** The operator reads its own image from its pod, for backups. */
  @Test
  void operatorMayReadItsPodWithoutLeaderElection() throws IOException {
    var role = findFirst(Role.class, render("{replicas: 1, leaderElection: {enabled: false}}"));

    assertThat(role.getRules())
        .singleElement()
        .matches(rule -> rule.getResources().equals(List.of("pods")))
        .matches(rule -> rule.getVerbs().equals(List.of("get")));
  }

  @Test
  void chartGrantsTheSamePermissionsAsKustomize() throws IOException {
    var shipped = Kustomize.build(Path.of("deploy"));
    var rendered = render("{}");

    assertThat(clusterRoleRules(rendered)).isEqualTo(clusterRoleRules(shipped));
    assertThat(findFirst(Role.class, rendered).getRules())
        .isEqualTo(findFirst(Role.class, shipped).getRules());
  }

  @Test
  void namespacedChartGrantsTheSamePermissionsAsKustomize() throws IOException {
    var shipped = Kustomize.build(Path.of("deploy/namespaced"));
    var rendered = render("{watch: {namespaces: [team-a]}, crds: {enabled: false}}");

    assertThat(rules("team-a", rendered)).isEqualTo(rules("quorate-system", shipped));
    assertThat(rendered).extracting(HasMetadata::getKind).doesNotContain("ClusterRole");
  }

  /**
   * Without these roles, users of a namespace could neither use the custom resources nor install an
   * operator for them.
   */
  @Test
  void aggregatedUserRolesAreInstalledWithTheCrds() throws IOException {
    var suffixes = Set.of("-view", "-edit", "-admin");
    var watching = "{watch: {namespaces: [team-a]}, rbac: {aggregateClusterRoles: %s}}";

    assertThat(clusterRoles(Kustomize.build(Path.of("crds"))))
        .isEqualTo(roleNames("quorate", suffixes));
    assertThat(clusterRoles(renderCrdChart("{}"))).isEqualTo(roleNames("quorate-crds", suffixes));
    assertThat(clusterRoles(render(watching.formatted(true))))
        .isEqualTo(roleNames("quorate", suffixes));
    assertThat(clusterRoles(render(watching.formatted(false)))).isEmpty();
  }

  private static Set<String> roleNames(String release, Set<String> roles) {
    return roles.stream().map(release::concat).collect(Collectors.toSet());
  }

  private static Set<String> clusterRoles(List<HasMetadata> objects) {
    return objects.stream()
        .filter(ClusterRole.class::isInstance)
        .map(role -> role.getMetadata().getName())
        .collect(Collectors.toSet());
  }

  private static Object clusterRoleRules(List<HasMetadata> objects) {
    return objects.stream()
        .filter(o -> o instanceof ClusterRole r && r.getMetadata().getName().equals("quorate"))
        .map(o -> ((ClusterRole) o).getRules())
        .findFirst()
        .orElseThrow();
  }

  private static Object rules(String namespace, List<HasMetadata> objects) {
    return objects.stream()
        .filter(Role.class::isInstance)
        .map(Role.class::cast)
        .filter(r -> r.getMetadata().getNamespace().equals(namespace))
        .filter(r -> r.getMetadata().getName().equals("quorate"))
        .findFirst()
        .orElseThrow()
        .getRules();
  }

  /** OpenShift rejects UIDs outside the namespace's range. */
  @Test
  void runAsUserIsUnsetOnOpenShift() throws IOException {
    assertThat(runAsUser("{}")).isEqualTo(65532);
    assertThat(runAsUser("openshift: true")).isNull();
    assertThat(runAsUser("{openshift: true, podSecurityContext: {runAsUser: 7}}")).isEqualTo(7);
  }

  private Long runAsUser(String values) throws IOException {
    return pod(render(values)).getSecurityContext().getRunAsUser();
  }

  /**
   * The pod in {@code deploy/} leaves the user to the image or the Kubernetes cluster, because
   * plain manifests cannot detect OpenShift.
   */
  @Test
  void chartRendersTheSamePodAsKustomize() throws IOException {
    var shipped = pod(Kustomize.build(Path.of("deploy")));
    var rendered = pod(render("openshift: true"));

    PodSecurity.assertRestricted(rendered);
    // The chart sets every variable, while deploy/ relies on the operator's defaults.
    var environment = rendered.getContainers().getFirst().getEnv();
    rendered.getContainers().getFirst().setEnv(shipped.getContainers().getFirst().getEnv());
    // The chart's selector contains the release name.
    rendered.setTopologySpreadConstraints(shipped.getTopologySpreadConstraints());
    assertThat(rendered).isEqualTo(shipped);
    assertThat(environment).hasSizeGreaterThan(10);
  }

  @Test
  void placementWithoutSelectorSelectsTheOperatorPods() throws IOException {
    var objects =
        render(
            """
            topologySpreadConstraints:
              - {maxSkew: 1, topologyKey: zone}
              - {maxSkew: 1, topologyKey: rack, labelSelector: {}}
            affinity:
              podAntiAffinity:
                requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: node}]
                preferredDuringSchedulingIgnoredDuringExecution: [{podAffinityTerm: {topologyKey: row}}]
            """);
    var spread = pod(objects).getTopologySpreadConstraints();
    var antiAffinity = pod(objects).getAffinity().getPodAntiAffinity();
    var required = antiAffinity.getRequiredDuringSchedulingIgnoredDuringExecution().getFirst();
    var preferred = antiAffinity.getPreferredDuringSchedulingIgnoredDuringExecution().getFirst();

    assertThat(findFirst(Deployment.class, objects).getSpec().getSelector())
        .isEqualTo(spread.getFirst().getLabelSelector())
        .isEqualTo(required.getLabelSelector())
        .isEqualTo(preferred.getPodAffinityTerm().getLabelSelector())
        .isNotEqualTo(spread.getLast().getLabelSelector());
  }

  @Test
  void chartDefaultsEqualTheOperatorDefaults() throws IOException {
    var chart = environment(render("{}"));
    var deploy = environment(Kustomize.build(Path.of("deploy")));

    assertThat(OperatorEnvironment.parse(chart)).isEqualTo(OperatorEnvironment.parse(deploy));
  }

  @ParameterizedTest
  @ValueSource(strings = {"defaults", "namespaced", "everything", "minimal"})
  void operatorAcceptsTheRenderedEnvironment(String values) throws IOException {
    var objects = Chart.QUORATE.render("quorate", "quorate-system", values(values));

    var environment = new TreeMap<>(environment(objects));
    OperatorEnvironment.parse(environment);
    if (!values.equals("minimal")) {
      ManifestReferences.assertComplete(objects);
    }
  }

  @Test
  void watchedNamespacesArePassedToTheOperator() throws IOException {
    var config = OperatorEnvironment.parse(environment(render("watch: {namespaces: [a, b]}")));

    assertThat(config.namespaces()).containsExactlyInAnyOrder("a", "b");
  }

  @Test
  void imagesByVersionArePassedToTheOperator() throws IOException {
    var values =
        "zookeeper: {imageRepository: mirror/zk, images: {3.9.5: mirror/a@sha256:1, 3.8.6: b}}";
    var images = OperatorEnvironment.parse(environment(render(values))).images();

    assertThat(images.repository()).isEqualTo("mirror/zk");
    assertThat(images.byVersion())
        .containsExactlyInAnyOrderEntriesOf(Map.of("3.9.5", "mirror/a@sha256:1", "3.8.6", "b"));
  }

  @Test
  void webhookTokenIsMountedWhereTheOperatorReadsIt() throws IOException {
    var objects =
        render(
            "notify: {url: 'https://hooks.example.com/q', tokenSecret: {name: hooks, key: bearer}}");
    var notifications =
        OperatorEnvironment.parse(environment(objects)).notifications().orElseThrow();
    var file = notifications.tokenFile().orElseThrow();
    var mount =
        pod(objects).getContainers().getFirst().getVolumeMounts().stream()
            .filter(m -> Path.of(m.getMountPath()).equals(file.getParent()))
            .findFirst()
            .orElseThrow();
    var secret =
        pod(objects).getVolumes().stream()
            .filter(v -> v.getName().equals(mount.getName()))
            .findFirst()
            .orElseThrow()
            .getSecret();

    assertThat(notifications.address()).hasToString("https://hooks.example.com");
    assertThat(mount.getReadOnly()).isEqualTo(true);
    // A file that is mounted with subPath is not updated when the Secret changes.
    assertThat(mount.getSubPath()).isNull();
    assertThat(secret.getSecretName()).isEqualTo("hooks");
    assertThat(secret.getItems())
        .singleElement()
        .matches(item -> item.getKey().equals("bearer"))
        .matches(item -> file.endsWith(item.getPath()));
  }

  @Test
  void registryIsPrependedToTheRepository() throws IOException {
    var pod = pod(render("image: {registry: registry.example.com, repository: a/b, tag: '1'}"));

    assertThat(pod.getContainers().getFirst().getImage()).isEqualTo("registry.example.com/a/b:1");
  }

  /** Two releases in one namespace must not share a lease. */
  @Test
  void roleGrantsTheLeaseThatTheOperatorUses() throws IOException {
    var objects = render("fullnameOverride: other");

    assertThat(findFirst(Role.class, objects).getRules().getLast().getResourceNames())
        .containsExactly(OperatorEnvironment.parse(environment(objects)).lease().name());
  }

  /** Otherwise two operators would be active while a new pod replaces the old one. */
  @Test
  void strategyIsRecreateWithoutLeaderElection() throws IOException {
    var withoutLease = "replicas: 1\nleaderElection: {enabled: false}\n";

    assertThat(strategy(withoutLease).getType()).isEqualTo("Recreate");
    assertThat(strategy(withoutLease + "strategy: {type: RollingUpdate}").getType())
        .isEqualTo("RollingUpdate");
    assertThat(strategy("{}")).isNull();
  }

  @Test
  void defaultsCanBeRemovedWithNull() throws IOException {
    var objects = render("{podSecurityContext: null, affinity: null, watch: {namespaces: null}}");

    var pod = findFirst(Deployment.class, objects).getSpec().getTemplate().getSpec();
    assertThat(pod.getSecurityContext().getRunAsUser()).isNull();
  }

  private DeploymentStrategy strategy(String values) throws IOException {
    return findFirst(Deployment.class, render(values)).getSpec().getStrategy();
  }

  @ParameterizedTest
  @ValueSource(strings = {"alerts.yaml", "problems.yaml", "records.yaml"})
  void alertsUseOnlyExistingMetrics(String file) throws IOException {
    var mentioned = METRIC.matcher(Files.readString(Path.of("helm/quorate/files", file)));
    var known = Arrays.stream(Metric.values()).map(Metric::family).collect(Collectors.toSet());

    assertThat(mentioned.results().map(r -> r.group())).isNotEmpty().isSubsetOf(known);
  }

  @ParameterizedTest
  @ValueSource(strings = {"quorate", "quorate-crds", "zookeeper-cluster"})
  void chartsHaveTheVersionOfTheBuild(String chart) throws IOException {
    assertThat(Files.readAllLines(Path.of("helm", chart, "Chart.yaml")))
        .contains("version: " + ProjectVersion.read());
  }

  private static Path values(String name) {
    return Path.of("src/test/resources/helm/quorate", name, "in-values.yaml");
  }

  private List<HasMetadata> render(String values) throws IOException {
    var file = Files.writeString(folder.resolve("values.yaml"), values);
    return Chart.QUORATE.render("quorate", "quorate-system", file);
  }

  private static Map<String, String> environment(List<HasMetadata> objects) {
    return OperatorEnvironment.of(pod(objects).getContainers().getFirst(), "quorate-system");
  }

  private static PodSpec pod(List<HasMetadata> objects) {
    return findFirst(Deployment.class, objects).getSpec().getTemplate().getSpec();
  }

  private static <T extends HasMetadata> T findFirst(Class<T> type, List<HasMetadata> objects) {
    return objects.stream().filter(type::isInstance).map(type::cast).findFirst().orElseThrow();
  }
}
