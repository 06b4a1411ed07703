package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.AdminServerAddress;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.FieldsV1;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntry;
import io.fabric8.kubernetes.api.model.ManagedFieldsEntryBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class InformerCacheTrimmerTest {
  private static final Map<String, Object> FIELDS =
      Map.of("f:data", Map.of(".", Map.of(), "f:servers", Map.of()));

  @Test
  void keepsOnlyTheOperatorsManagedFields() {
    var object =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName("zk-membership")
            .withResourceVersion("7")
            .withManagedFields(
                managedFieldsEntry(Labels.MANAGER, null),
                managedFieldsEntry("kubectl", null),
                managedFieldsEntry(Labels.MANAGER, "status"))
            .endMetadata()
            .addToData("servers", "server.1=…")
            .build();

    var trimmed = new InformerCacheTrimmer().trim(object);

    assertThat(trimmed.getMetadata().getManagedFields())
        .containsExactly(managedFieldsEntry(Labels.MANAGER, null))
        .allMatch(entry -> entry.getFieldsV1().getAdditionalProperties().equals(FIELDS));
    assertThat(trimmed.getData()).containsKey("servers");
    assertThat(trimmed.getMetadata().getResourceVersion()).isEqualTo("7");
  }

  @Test
  void equalManagedFieldsShareOneInstance() {
    var trimmer = new InformerCacheTrimmer();

    assertThat(data(trimmer.trim(withManagedFields())))
        .isSameAs(data(trimmer.trim(withManagedFields())));
  }

  private static ConfigMap withManagedFields() {
    return new ConfigMapBuilder()
        .withNewMetadata()
        .withManagedFields(managedFieldsEntry(Labels.MANAGER, null))
        .endMetadata()
        .build();
  }

  private static Object data(ConfigMap configMap) {
    var record = configMap.getMetadata().getManagedFields().getFirst().getFieldsV1();
    return record.getAdditionalProperties().get("f:data");
  }

  @Test
  void secretKeepsTheChangeTimesOfAllManagers() {
    var edited = managedFieldsEntry("kubectl-edit", null);
    edited.setTime("2026-07-01T12:00:00Z");
    var secret =
        new SecretBuilder().withNewMetadata().withManagedFields(edited).endMetadata().build();

    assertThat(new InformerCacheTrimmer().trim(secret).getMetadata().getManagedFields())
        .containsExactly(new ManagedFieldsEntryBuilder().withTime("2026-07-01T12:00:00Z").build());
  }

  @Test
  void trimmedPodYieldsTheSameFacts() {
    assertThat(
            PodReader.read(
                new InformerCacheTrimmer().trim(pod()),
                Optional.empty(),
                new VoterHostAliases(Map.of()),
                Optional.empty()))
        .isEqualTo(
            PodReader.read(
                pod(), Optional.empty(), new VoterHostAliases(Map.of()), Optional.empty()));
    assertThat(new InformerCacheTrimmer().trim(pod()).getSpec().getContainers())
        .containsExactly(
            Yaml.parse(
                Container.class,
                "{name: zookeeper, env: [{name: '%s'}], resources: {limits: {cpu: '2'}}}",
                AdminServerAddress.ENV_VAR));
  }

  private static Pod pod() {
    var pod =
        Yaml.parse(
            Pod.class,
            """
            metadata:
              name: zk-0
              uid: '1'
              creationTimestamp: '2026-07-01T12:00:00Z'
              resourceVersion: '7'
              annotations: {%s: 5d7c9b41aa}
            spec:
              nodeName: node-1
              containers:
              - {name: zookeeper, image: 'zookeeper:3.9.5', env: [{name: %s}], resources: {limits: {cpu: '2'}}}
              - {name: sidecar}
              volumes: [{name: data}, {name: config, configMap: {name: zk-config-5d7c9b41aa}}]
            status:
              phase: Running
              podIP: 10.0.0.1
              containerStatuses: [{name: zookeeper, ready: true, state: {running: {startedAt: '2026-07-01T12:00:00Z'}}}]
            """,
            Labels.REVISION,
            AdminServerAddress.ENV_VAR);
    pod.getMetadata().setManagedFields(List.of(managedFieldsEntry("kubelet", "status")));
    return pod;
  }

  private static ManagedFieldsEntry managedFieldsEntry(String manager, String subresource) {
    var fields = new FieldsV1();
    fields.setAdditionalProperties(FIELDS);
    return new ManagedFieldsEntryBuilder()
        .withManager(manager)
        .withOperation("Apply")
        .withSubresource(subresource)
        .withFieldsV1(fields)
        .build();
  }
}
