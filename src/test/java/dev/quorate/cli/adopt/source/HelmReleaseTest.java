package dev.quorate.cli.adopt.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.quorate.testing.Yaml;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests the change to Helm's record. The end-to-end tests run Helm on the result. */
class HelmReleaseTest {
  private static final String SERVICE =
      "---\n# Source: a/service.yaml\nkind: Service\nmetadata:\n  name: \"zk\"\n";
  private static final String OTHERS =
      """
      ---
      # Source: a/empty.yaml
      ---
      kind: ConfigMap
      metadata: {name: zk}
      data:
        text: |
          ---
          kind: Service
          metadata: {name: zk}
      """;

  private final Secret secret =
      Yaml.parse(Secret.class, "{metadata: {name: record}, data: {release: AAAA}}");
  private final List<Service> kept = List.of(Yaml.parse(Service.class, "metadata: {name: zk}"));

  @Test
  void onlyTheGivenObjectsLeaveTheManifest() {
    var content =
        JsonNodeFactory.instance
            .objectNode()
            .put("version", 3)
            .put("manifest", OTHERS + SERVICE + OTHERS);

    var changed = HelmRelease.decode(new HelmRelease(secret, content).without(kept).orElseThrow());

    assertThat(changed.content()).isEqualTo(content.deepCopy().put("manifest", OTHERS + OTHERS));
    assertThat(changed.without(kept)).isEmpty();
  }

  @Test
  void damagedRecordIsNamed() {
    assertThatThrownBy(() -> HelmRelease.decode(secret)).hasMessageContaining("Secret record");
  }
}
