package dev.quorate.ensemble.observe;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.model.kubernetes.Labels;
import dev.quorate.model.quorum.AccessRulesStage;
import dev.quorate.model.spec.AuthSettings;
import dev.quorate.testing.ApiServerTestBase;
import dev.quorate.testing.Ensembles;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;

class ClusterObjectReaderTest extends ApiServerTestBase {
  /** Its record of a quorum would keep the new ensemble from ever bootstrapping. */
  @Test
  void newEnsembleDoesNotSeeADeletedPvcThatIsStillCached() {
    var names = Ensembles.of(3).inNamespace("default").build().names();
    var deleted = Yaml.parse(PersistentVolumeClaim.class, "{metadata: {name: data-zk-0}}");
    var request =
        new ObservationRequest(
            false,
            0,
            0,
            false,
            false,
            Optional.empty(),
            false,
            Set.of(),
            List.of(),
            AuthSettings.NONE);

    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      var objects =
          new ClusterObjectReader(executor)
              .withMissingObjects(new LiveObjects("zk", List.of(deleted)), names, request, client);

      assertThat(objects.all(PersistentVolumeClaim.class)).isEmpty();
    }
  }

  @Test
  void podWithoutLabelsIsFoundUnlessItIsNotAMember() {
    var names = Ensembles.of(3).inNamespace("default").build().names();
    var set = createStatefulSet("zk");
    var revision = "annotations: {%s: abc}".formatted(Labels.REVISION);
    createPod("name: zk-0, " + revision);
    createPod("name: zk-1, " + revision + ", " + ownedBy(set));
    createPod("name: zk-2, " + revision + ", " + ownedBy(createStatefulSet("other")));
    createPod("name: zk-3");

    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      var objects =
          new ClusterObjectReader(executor)
              .withUncachedPods(new LiveObjects("zk", List.of(set)), names, client);

      assertThat(objects.all(Pod.class))
          .extracting(pod -> pod.getMetadata().getName())
          .containsExactly("zk-0", "zk-1");
    }
  }

  @Test
  void rollbackSecretIsFetchedOnlyWhileTheAccessRulesOrTlsWaitForIt() {
    var names = Ensembles.of(3).adopted().inNamespace("default").build().names();
    var secret = Yaml.parse(Secret.class, "{metadata: {name: zk-rollback, namespace: default}}");
    client.resource(secret).create();

    try (var executor = Executors.newVirtualThreadPerTaskExecutor()) {
      for (var stage : AccessRulesStage.values()) {
        var yaml =
            "{metadata: {name: zk-membership}, data: {access-rules: %s}}".formatted(stage.text());
        var known = new LiveObjects("zk", List.of(Yaml.parse(ConfigMap.class, yaml)));

        var reader = new ClusterObjectReader(executor);

        assertThat(reader.withRollbackSecret(known, names, false, client).all(Secret.class))
            .hasSize(stage == AccessRulesStage.WANTED ? 1 : 0);
        assertThat(reader.withRollbackSecret(known, names, true, client).all(Secret.class))
            .hasSize(1);
      }
    }
  }

  private StatefulSet createStatefulSet(String name) {
    var yaml =
        """
        metadata: {name: %s, labels: {%s: zk}}
        spec:
          replicas: 4
          selector: {matchLabels: {app: main}}
          template: {metadata: {labels: {app: main}}, spec: {containers: [{name: main, image: main}]}}
        """;
    return client.resource(Yaml.parse(StatefulSet.class, yaml, name, Labels.CLUSTER)).create();
  }

  private static String ownedBy(StatefulSet set) {
    return "ownerReferences: [{apiVersion: apps/v1, kind: StatefulSet, name: %s, uid: '%s', controller: true}]"
        .formatted(set.getMetadata().getName(), set.getMetadata().getUid());
  }

  private void createPod(String metadata) {
    client
        .resource(
            Yaml.parse(
                Pod.class,
                "{metadata: {%s}, spec: {containers: [{name: main, image: main}]}}",
                metadata))
        .create();
  }
}
