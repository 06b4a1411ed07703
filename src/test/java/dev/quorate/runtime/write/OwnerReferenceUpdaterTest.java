package dev.quorate.runtime.write;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.api.ZookeeperCluster;
import dev.quorate.local.api.ApiServer;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

class OwnerReferenceUpdaterTest {
  private static final OwnerReference OUTDATED = reference("v1alpha1", "owner");

  @AutoClose private final ApiServer server = ApiServer.start();

  @AutoClose
  private final KubernetesClient client =
      new KubernetesClientBuilder().withConfig(server.config()).build();

  private final ObjectWriter writer = new ObjectWriter(client);

  @Test
  void onlyTheReferenceToTheOwnerIsRewritten() {
    var other = reference("v1alpha1", "other");
    var dependent = create(OUTDATED, other);

    update(dependent);

    assertThat(client.resource(dependent).require().getMetadata().getOwnerReferences())
        .containsExactly(reference("v1beta1", "owner"), other);
  }

  @Test
  void orphanedObjectDoesNotGetItsOwnerBackFromAStaleCache() {
    var cached = create(OUTDATED);
    writer.removeOwnerReferences(cached);

    update(cached);

    assertThat(client.resource(cached).require().getMetadata().getOwnerReferences()).isEmpty();
  }

  private void update(ConfigMap dependent) {
    var owner = new ZookeeperCluster();
    owner.setMetadata(new ObjectMetaBuilder().withUid("owner").build());
    new OwnerReferenceUpdater(writer, owner).update(dependent);
  }

  private ConfigMap create(OwnerReference... owners) {
    var metadata = new ObjectMetaBuilder().withName("dependent").withOwnerReferences(owners);
    return client.resource(new ConfigMapBuilder().withMetadata(metadata.build()).build()).create();
  }

  private static OwnerReference reference(String version, String uid) {
    return new OwnerReferenceBuilder()
        .withApiVersion("zookeeper.quorate.dev/" + version)
        .withKind("ZookeeperCluster")
        .withName(uid)
        .withUid(uid)
        .build();
  }
}
