package dev.quorate.cli.adopt.steps;

import static org.assertj.core.api.Assertions.assertThat;

import dev.quorate.cli.ApiServerFixture;
import dev.quorate.cli.CliRunner;
import dev.quorate.cli.cluster.ApiConnection;
import dev.quorate.cli.cluster.ClusterOptions;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.ConfigMap;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StepsTest {
  /** The operator and {@code adopt start} both remove a label from the PVCs of a Pravega source. */
  @Test
  void editSurvivesTheConcurrentRemovalOfTheSameField(@TempDir Path folder) throws IOException {
    try (var served = new ApiServerFixture()) {
      var context =
          CliRunner.silentContext(Map.of("KUBECONFIG", served.kubeconfig(folder).toString()));
      var manifest = "metadata: {name: a, namespace: default, labels: {app: zk, uid: x}}";
      var object = served.client().resource(Yaml.parse(ConfigMap.class, manifest)).create();
      var stored = served.client().configMaps().inNamespace("default").withName("a");

      try (var api = ApiConnection.open(new ClusterOptions(), context)) {
        new Steps(api, context, false, Duration.ZERO)
            .edit(
                object,
                live -> {
                  stored.accept(other -> other.getMetadata().getLabels().remove("uid"));
                  live.getMetadata().setLabels(Map.of("app", "edited"));
                });
      }

      assertThat(stored.require().getMetadata().getLabels()).isEqualTo(Map.of("app", "edited"));
    }
  }
}
