package dev.quorate.local.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.quorate.apiserver.SharedControlPlane;
import dev.quorate.local.api.store.Json;
import dev.quorate.testing.Eventually;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/**
 * Tests resources that were stored under an older CRD whose {@code spec} schema was less strict.
 */
@ResourceLock(SharedControlPlane.LOCK)
class CrdUpgradeConformanceTest {
  private static final Path CRD_FILE = Path.of("crds/zookeeperclusters.zookeeper.quorate.dev.yaml");

  /** A separate API group, because other tests use the real CRD at the same time. */
  private static final String GROUP = "upgrade.quorate.dev";

  private static final String CRD_PATH =
      "/apis/apiextensions.k8s.io/v1/customresourcedefinitions/zookeeperclusters." + GROUP;
  private static final String CLUSTER_PATH =
      "/apis/" + GROUP + "/v1beta1/namespaces/@/zookeeperclusters/zk";
  private static final String EMPTY_POLICY = "networkPolicy: {}";

  @RegisterExtension static final ApiUnderTest api = new ApiUnderTest();

  @Test
  void storedConfigKeysSurviveACrdUpgradeAndCanBeRemoved() throws IOException {
    ObjectNode current = currentCrd();
    ObjectNode previous = current.deepCopy();
    ObjectNode stringMap = Json.newObject().put("type", "object");
    stringMap.putObject("additionalProperties").put("type", "string").put("maxLength", 1024);
    ((ObjectNode) previous.at("/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties"))
        .set("config", stringMap);
    applyCrd(previous);
    Eventually.passes(() -> applyConfig("{tickTime: \"3000\", cnxTimeout: \"200\"}", 201));

    applyCrd(current);
    Eventually.passes(() -> applyConfig("{tickTime: 3000, cnxTimeout: \"200\"}", 200));
    assertThat(storedConfig()).isEqualTo(Map.of("tickTime", 3000, "cnxTimeout", "200"));

    applyConfig("{tickTime: 3000}", 200);
    assertThat(storedConfig()).isEqualTo(Map.of("tickTime", 3000));
  }

  /** Released CRDs declare some fields of the template, and the current one declares none. */
  @Test
  void storedPodTemplateSurvivesACrdUpgradeAndCanBeChanged() throws IOException {
    ObjectNode current = currentCrd();
    ObjectNode previous = current.deepCopy();
    ((ObjectNode)
            previous.at(
                "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/pod/properties/template"))
        .set(
            "properties",
            Json.parseYaml(
                "spec: {type: object, x-kubernetes-preserve-unknown-fields: true, properties: {hostPID: {type: boolean}}}"));
    applyCrd(previous);
    String template = "{hostPID: false, priorityClassName: high}";
    Eventually.passes(() -> applyTemplate(template, 0, 201));

    applyCrd(current);
    Eventually.passes(
        () -> applyTemplate(TEMPLATE_CLUSTER_PATH + "?dryRun=All", "{hostPID: text}", 0, 200));
    assertThat(storedTemplate()).isEqualTo(Json.parseYaml(template));

    applyTemplate("{priorityClassName: high}", 2, 200);
    assertThat(storedTemplate()).isEqualTo(Json.parseYaml("{priorityClassName: high}"));
  }

  @Test
  void storedEmptyNetworkPolicyStaysValid() throws IOException {
    ObjectNode current = currentCrd();
    ObjectNode previous = current.deepCopy();
    previous
        .withObject(
            "/spec/versions/0/schema/openAPIV3Schema/properties/spec/properties/networkPolicy")
        .remove("x-kubernetes-validations");
    applyCrd(previous);
    Eventually.passes(() -> applyFields("stored", "", EMPTY_POLICY, 201));

    applyCrd(current);
    Eventually.passes(() -> applyFields("new", "?dryRun=All", EMPTY_POLICY, 422));

    applyFields("stored", "", EMPTY_POLICY + ", replicas: 5", 200);
    applyFields("stored", "", "networkPolicy: {clients: [{podSelector: {}}]}", 200);
    applyFields("stored", "", "replicas: 5", 200);
  }

  private static void applyFields(String name, String query, String fields, int expectedStatus) {
    var response =
        api.apply(
            CLUSTER_PATH.replace("/zk", "/" + name) + query,
            "user",
            """
            apiVersion: %s/v1beta1
            kind: ZookeeperCluster
            metadata: {name: %s}
            spec: {%s, storage: {data: {size: 10Gi}}}
            """
                .formatted(GROUP, name, fields));
    assertThat(response.status()).as("%s", response.body()).isEqualTo(expectedStatus);
  }

  private static final String TEMPLATE_CLUSTER_PATH = CLUSTER_PATH.replace("/zk", "/templated");

  private static JsonNode storedTemplate() {
    return api.get(TEMPLATE_CLUSTER_PATH).body().at("/spec/pod/template/spec");
  }

  private static void applyTemplate(String pod, int replicas, int expectedStatus) {
    applyTemplate(TEMPLATE_CLUSTER_PATH, pod, replicas, expectedStatus);
  }

  private static void applyTemplate(String path, String pod, int replicas, int expectedStatus) {
    var response =
        api.apply(
            path,
            "user",
            """
            apiVersion: %s/v1beta1
            kind: ZookeeperCluster
            metadata: {name: templated}
            spec:
              observers: {replicas: %d}
              pod: {template: {spec: %s}}
              storage: {data: {size: 10Gi}}
            """
                .formatted(GROUP, replicas, pod));
    assertThat(response.status()).as("%s", response.body()).isEqualTo(expectedStatus);
  }

  private static ObjectNode currentCrd() throws IOException {
    var text = Files.readString(CRD_FILE).replace("zookeeper.quorate.dev", GROUP);
    return (ObjectNode) Json.parseYaml(text);
  }

  private static void applyCrd(ObjectNode crd) {
    var response = api.apply(CRD_PATH + "?force=true", "test", crd.toString());
    assertThat(response.status()).as("%s", response.body()).isIn(200, 201);
  }

  private static void applyConfig(String config, int expectedStatus) {
    var response =
        api.apply(
            CLUSTER_PATH,
            "user",
            """
            apiVersion: %s/v1beta1
            kind: ZookeeperCluster
            metadata: {name: zk}
            spec: {config: %s, storage: {data: {size: 10Gi}}}
            """
                .formatted(GROUP, config));
    assertThat(response.status()).as("%s", response.body()).isEqualTo(expectedStatus);
  }

  private static Map<?, ?> storedConfig() {
    return new ObjectMapper()
        .convertValue(api.get(CLUSTER_PATH).body().at("/spec/config"), Map.class);
  }
}
