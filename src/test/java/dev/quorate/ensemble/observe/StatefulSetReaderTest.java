package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.ensemble.state.ObservedPodTemplate;
import dev.quorate.ensemble.state.StatefulSetFacts;
import dev.quorate.model.kubernetes.ResourceNames;
import dev.quorate.model.quorum.Role;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSetStatusBuilder;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class StatefulSetReaderTest {
  private static final ResourceNames NAMES = new ResourceNames("ns", "zk", "cluster.local");

  private static final StatefulSet STATEFUL_SET =
      Serialization.unmarshal(
          """
          apiVersion: apps/v1
          kind: StatefulSet
          metadata: {name: zk, uid: u, resourceVersion: "7", ownerReferences: []}
          spec:
            replicas: 3
            template:
              metadata: {annotations: {zookeeper.quorate.dev/revision: bcdfghjklm}}
              spec:
                containers: []
                volumes:
                  - {name: tmp, emptyDir: {}}
                  - {name: membership, configMap: {name: zk-membership}}
                  - {name: config, configMap: {name: zk-config-old}}
          """,
          StatefulSet.class);

  private static HasMetadata configMap(String name) {
    return Yaml.parse(
        ConfigMap.class, "{metadata: {name: '%s'}, data: {zoo.cfg: '%s'}}", name, "of=" + name);
  }

  private static ObservedPodTemplate template(HasMetadata... others) {
    var objects = new ArrayList<>(List.of(others));
    objects.add(STATEFUL_SET);
    return StatefulSetReader.read(NAMES, new LiveObjects("zk", objects))
        .get(Role.VOTER)
        .template()
        .orElseThrow();
  }

  @Test
  void templateIncludesTheFilesOfItsConfigMap() {
    var template = template(configMap("zk-config-new"), configMap("zk-config-old"));

    assertThat(template.revision()).contains("bcdfghjklm");
    assertThat(template.configFiles()).containsExactly(Map.entry("zoo.cfg", "of=zk-config-old"));
  }

  @Test
  void missingConfigMapYieldsNoFiles() {
    assertThat(template(configMap("zk-config-new")).configFiles()).isEmpty();
  }

  /** Every reconciliation reads the template, so this must be cheap. */
  @Test
  void cachedTemplateIsNotCopied() {
    assertThat(template().pod()).isSameAs(STATEFUL_SET.getSpec().getTemplate());
    assertThat(
            StatefulSetReader.read(NAMES, new LiveObjects("zk", List.of(STATEFUL_SET)))
                .get(Role.VOTER))
        .extracting(StatefulSetFacts::replicas)
        .isEqualTo(3);
  }

  @Test
  void statefulSetIsObservedOnlyWhenItsStatusHasTheCurrentGeneration() {
    var set = STATEFUL_SET.toBuilder().editMetadata().withGeneration(2L).endMetadata().build();
    assertThat(read(set).version().observed()).isFalse();

    set.setStatus(new StatefulSetStatusBuilder().withObservedGeneration(1L).build());
    assertThat(read(set).version().observed()).isFalse();

    set.getStatus().setObservedGeneration(2L);
    assertThat(read(set).version().observed()).isTrue();
  }

  private static StatefulSetFacts read(StatefulSet set) {
    return StatefulSetReader.read(NAMES, new LiveObjects("zk", List.of(set))).get(Role.VOTER);
  }
}
