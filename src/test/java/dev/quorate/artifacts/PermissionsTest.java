package dev.quorate.artifacts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.testing.GeneratedBlock;
import dev.quorate.testing.GoldenFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.StringJoiner;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that every shipped role grants exactly what {@link Permissions} lists. */
class PermissionsTest {
  private static final Path PAGE = Path.of("docs/reference/rbac.md");
  private static final String HEADER =
      "# Generated from dev.quorate.artifacts.Permissions. To refresh it:\n# %s\n"
          .formatted(GoldenFile.refreshCommand(PermissionsTest.class));

  @Test
  void clusterRoleMatchesThePermissions() throws IOException {
    GoldenFile.at("deploy/cluster-wide/cluster-role.yaml")
        .assertUpToDate(
            HEADER + RoleYaml.role("ClusterRole", "quorate", "", Permissions.CLUSTERS), getClass());
  }

  @Test
  void namespacedRoleMatchesThePermissions() throws IOException {
    GoldenFile.at("deploy/namespaced/parts/role.yaml")
        .assertUpToDate(
            HEADER + RoleYaml.role("Role", "quorate", "quorate-system", Permissions.CLUSTERS),
            getClass());
  }

  @Test
  void leaseRoleMatchesThePermissions() throws IOException {
    GoldenFile.at("deploy/base/lease-role.yaml")
        .assertUpToDate(
            HEADER + RoleYaml.role("Role", "quorate-lease", "quorate-system", Permissions.LEASE),
            getClass());
  }

  @Test
  void optionalFeatureRolesMatchThePermissions() throws IOException {
    assertGranted(
        Permissions.CERT_MANAGER, "cert-manager.yaml/cluster-wide", "namespaced/cert-manager/role");
    assertGranted(Permissions.LASTING_POD_NAMES, "lasting-pod-names/cluster-wide");
    assertGranted(Permissions.PRAVEGA_API, "pravega-api/cluster-wide");
    assertGranted(Permissions.OPENSHIFT, "openshift/cluster-wide", "namespaced/openshift/role");
  }

  private static void assertGranted(List<Permission> permissions, String... files)
      throws IOException {
    for (String file : files) {
      assertThat(Files.readString(Path.of("deploy", file + ".yaml")))
          .contains("rules:\n" + RoleYaml.rules(permissions).indent(2) + "---");
    }
  }

  @Test
  void chartRolesMatchThePermissions() throws IOException {
    String lease =
        rulesWithCondition(
            ".Values.leaderElection.enabled",
            Permissions.LEASE,
            permission -> permission.resource().equals("leases"));
    String templates =
        """
        {{- /*
        Generated from dev.quorate.artifacts.Permissions. To refresh it:
        %s
        */ -}}
        {{- define "quorate.permissions.clusters" -}}
        %s{{- if .Values.certManager.enabled }}
        %s{{- end }}
        {{- if .Values.zookeeper.lastingPodNames }}
        %s{{- end }}
        {{- if (.Values.pravegaApi).enabled }}
        %s{{- end }}
        {{- if include "quorate.isOpenShift" . }}
        %s{{- end }}
        {{- end }}

        {{- define "quorate.permissions.lease" -}}
        %s{{- end }}
        """
            .formatted(
                GoldenFile.refreshCommand(getClass()),
                rulesWithCondition(
                    ".Values.diagnosis.memberLogs",
                    Permissions.CLUSTERS,
                    permission -> permission.resource().equals("pods/log")),
                RoleYaml.rules(Permissions.CERT_MANAGER),
                RoleYaml.rules(Permissions.LASTING_POD_NAMES),
                RoleYaml.rules(Permissions.PRAVEGA_API),
                RoleYaml.rules(Permissions.OPENSHIFT),
                lease.replace("[quorate]", "[{{ include \"quorate.fullname\" . }}]"));
    GoldenFile.at("helm/quorate/templates/_permissions.tpl").assertUpToDate(templates, getClass());
  }

  private static String rulesWithCondition(
      String value, List<Permission> permissions, Predicate<Permission> isOptional) {
    var optional = RoleYaml.rules(permissions.stream().filter(isOptional).toList());
    var all = RoleYaml.rules(permissions);
    assertThat(all).contains(optional);
    return all.replace(optional, "{{- if %s }}\n%s{{- end }}\n".formatted(value, optional));
  }

  @Test
  void rbacPageExplainsEveryPermission() throws IOException {
    var table = new StringJoiner("\n");
    table.add("| API group | Resource | Verbs | Purpose |");
    table.add("|---|---|---|---|");
    Stream.of(
            Permissions.CLUSTERS,
            Permissions.CERT_MANAGER,
            Permissions.LASTING_POD_NAMES,
            Permissions.PRAVEGA_API,
            Permissions.OPENSHIFT,
            Permissions.LEASE)
        .flatMap(PermissionsTest::rows)
        .forEach(table::add);
    new GeneratedBlock(PAGE, "permissions").assertUpToDate(table.toString(), getClass());
  }

  @Test
  void nothingIsGrantedThatCouldLoseDataOrRaisePrivileges() {
    assertThat(Permissions.CLUSTERS)
        .noneMatch(p -> p.verbs().contains("*") || p.resource().contains("*"))
        .noneMatch(p -> p.verbs().contains("deletecollection"))
        .noneMatch(p -> p.resource().equals("pods/exec"))
        .noneMatch(p -> p.group().equals("rbac.authorization.k8s.io"));
  }

  /** Resources with the same API group, verbs and purpose share a row. */
  private static Stream<String> rows(List<Permission> permissions) {
    return permissions.stream()
        .collect(
            Collectors.groupingBy(
                p -> List.of(p.group(), p.verbs(), p.justification()),
                LinkedHashMap::new,
                Collectors.toList()))
        .values()
        .stream()
        .map(PermissionsTest::row);
  }

  private static String row(List<Permission> alike) {
    var first = alike.getFirst();
    var resources =
        alike.stream()
            .map(p ->
                "`"
                    + p.resource()
                    + "`"
                    + (p.names().isEmpty() ? "" : " named " + String.join(", ", p.names())))
            .collect(Collectors.joining(", "));
    return "| %s | %s | %s | %s |"
        .formatted(
            first.group().isEmpty() ? "core" : first.group(),
            resources,
            String.join(" ", first.verbs()),
            first.justification());
  }
}
