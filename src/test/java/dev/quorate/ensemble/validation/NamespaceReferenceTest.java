package dev.quorate.ensemble.validation;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import dev.quorate.ensemble.validation.NamespaceReference.Target;
import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Checks that no API field can refer to a different namespace without going through {@link
 * NamespaceReference}.
 */
class NamespaceReferenceTest {
  private static final Pattern NAMESPACE = Pattern.compile("(?i)namespace");
  private static final Pattern REFERENCE = Pattern.compile(".*(Refs?|References?)");
  private static final Pattern KIND = Pattern.compile("(?m)^    kind: \"?(Zookeeper\\w+)");

  /** The fields, by record, that mention a namespace or are references, and why each is safe. */
  private static final Map<String, String> REVIEWED =
      Map.ofEntries(
          Map.entry("ApplicationsSpec.namespaces", "is the list that the rule reads"),
          Map.entry("BackupPodSpec.serviceAccountName", "is resolved beside the pod"),
          Map.entry("BackupStorageSpec.claimName", "the kubelet resolves it beside the pod"),
          Map.entry("BackupStorageSpec.keySecretName", "the kubelet resolves it beside the pod"),
          Map.entry("BackupStorageSpec.path", "is read with the namespace's own credentials"),
          Map.entry("BackupStorageSpec.pod", "is no reference"),
          Map.entry("CertificateSpec.issuerRef", "cert-manager resolves and authorizes it"),
          Map.entry("CertificateSpec.secretName", "is read in the ensemble's namespace"),
          Map.entry("NetworkPolicySpec.clients", "is written by the ensemble's owner"),
          Map.entry("RestoreCheckSpec.serviceAccountName", "is resolved beside the pod"),
          Map.entry("ZookeeperUserSpec.login", "can be chosen only in the ensemble's namespace"),
          Map.entry("ZookeeperUserSpec.whenDeleted", "is no reference"),
          Map.entry("ProxySpec.secretName", "the kubelet resolves it beside the pod"),
          Map.entry("AzureSpec.secretName", "the kubelet resolves it beside the pod"),
          Map.entry("GcsSpec.secretName", "the kubelet resolves it beside the pod"),
          Map.entry("S3Spec.secretName", "the kubelet resolves it beside the pod"),
          Map.entry("ZookeeperClusterSpec.applications", "contains the list that the rule reads"),
          Map.entry("ZookeeperClusterSpec.networkPolicy", "is written by the ensemble's owner"),
          Map.entry("ZookeeperZnodeSpec.path", "is a path in the ensemble of clusterRef"),
          Map.entry("ZookeeperZnodeSpec.retention", "is no reference"));

  @Test
  void everyFieldThatMayNameANamespaceIsCheckedOrReviewed() throws Exception {
    Set<String> unchecked = new TreeSet<>();
    var kinds = kinds();
    for (var kind : kinds) {
      collect(Class.forName("dev.quorate.api." + kind + "Spec"), kind, "spec", unchecked);
    }

    assertThat(kinds).hasSizeGreaterThanOrEqualTo(5);
    assertThat(unchecked)
        .as("add the field to NamespaceReference and check it there, or explain it in REVIEWED")
        .containsExactlyInAnyOrderElementsOf(REVIEWED.keySet());
  }

  private static Set<String> kinds() throws IOException {
    Set<String> kinds = new TreeSet<>();
    try (var files = Files.newDirectoryStream(Path.of("crds"), "*.quorate.dev.yaml")) {
      for (var file : files) {
        KIND.matcher(Files.readString(file)).results().forEach(kind -> kinds.add(kind.group(1)));
      }
    }
    return kinds;
  }

  private static void collect(Class<?> spec, String kind, String path, Set<String> unchecked) {
    for (var component : spec.getRecordComponents()) {
      var field = path + "." + component.getName();
      if (mayNameANamespace(component) && !isCoveredByRule(kind, field)) {
        unchecked.add(spec.getSimpleName() + "." + component.getName());
      }
      classes(component.getGenericType())
          .filter(Class::isRecord)
          .forEach(nested -> collect(nested, kind, field, unchecked));
    }
  }

  private static boolean mayNameANamespace(RecordComponent component) {
    var description = component.getAccessor().getAnnotation(JsonPropertyDescription.class);
    return REFERENCE.matcher(component.getName()).matches()
        || NAMESPACE.matcher(component.getName()).find()
        || (description != null && NAMESPACE.matcher(description.value()).find())
        || classes(component.getGenericType())
            .filter(type -> !type.isRecord())
            .flatMap(type -> Arrays.stream(type.getDeclaredFields()))
            .anyMatch(field -> field.getName().equals("namespace"));
  }

  private static boolean isCoveredByRule(String kind, String field) {
    return Arrays.stream(NamespaceReference.values())
        .filter(rule -> rule.kind().equals(kind))
        .anyMatch(rule -> rule.field().equals(field) || rule.field().equals(field + ".namespace"));
  }

  private static Stream<Class<?>> classes(Type type) {
    return type instanceof ParameterizedType generic
        ? Arrays.stream(generic.getActualTypeArguments()).flatMap(NamespaceReferenceTest::classes)
        : Stream.of((Class<?>) type);
  }

  @ParameterizedTest
  @EnumSource
  void otherNamespacesMustBeAdmittedAndNeverGetBackups(NamespaceReference reference) {
    var ensemble = new Target("zoo", "zk", "shop"::equals);

    assertThat(reference.findViolation("zoo", ensemble)).isEmpty();
    assertThat(reference.findViolation("bi", ensemble).orElseThrow().message())
        .startsWith(reference.field() + ": ");
    assertThat(reference.findViolation("shop", ensemble).isPresent())
        .isEqualTo(reference.kind().matches("Zookeeper(Backup.*|Restore)"));
  }
}
